package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.StoreConnection;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.Request;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(600)
class StaleReadIT {
    @TempDir
    private Path directory;

    @Test
    @DisplayName("Rule 3: a partitioned node still serves stale reads, with a bound on their staleness")
    void aNodeAloneAnswersStaleReads() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory);
                ClusterStore store = cluster.client()) {
            store.put(bytes("a"), bytes("1"));
            String left = cluster.follower();
            awaitFresh(cluster, left);
            for (String name : new String[] {"n1", "n2", "n3"}) {
                if (!name.equals(left)) {
                    cluster.stop(name);
                }
            }

            ClusterEntry entry = store.getStale(bytes("a"), Duration.ofMinutes(10));

            assertThat(entry.value()).isEqualTo(bytes("1"));
            assertThat(entry.staleness()).isBetween(Duration.ofMillis(1), Duration.ofMinutes(10));
        }
    }

    /** Waits until the node serves reads itself and has applied the write. */
    private static void awaitFresh(TestCluster cluster, String name) throws Exception {
        Request get = Request.newBuilder()
                .setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8("a")).setMaxStalenessMillis(600_000))
                .build();
        try (StoreConnection node = StoreConnection.open(cluster.address(name))) {
            Found found = Found.getDefaultInstance();
            while (!found.hasValue() || found.getStalenessMillis() == 0) {
                found = node.ask(get).get(5, TimeUnit.MINUTES).getFound();
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
