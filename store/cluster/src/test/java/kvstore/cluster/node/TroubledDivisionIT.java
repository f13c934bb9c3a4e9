package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Loses one of four nodes during sharding, while a client writes continuously. */
@LongTest
@Timeout(600)
class TroubledDivisionIT {
    private static final int SOME_GROUPS = 3;
    private static final long ENDS_WITHIN_MILLIS = TimeUnit.MINUTES.toMillis(5);

    @TempDir
    private Path directory;

    private final AtomicBoolean enough = new AtomicBoolean();
    private TestCluster cluster;
    private KvClient client;
    private CompletableFuture<Integer> writer;

    @BeforeEach
    void start() throws Exception {
        cluster = TestCluster.started(4, directory);
        client = cluster.client();
        writer = CompletableFuture.supplyAsync(this::write);
    }

    @AfterEach
    void close() throws IOException {
        enough.set(true);
        client.close();
        cluster.close();
    }

    /** Fails unless every write is acknowledged. */
    private int write() {
        int next = 0;
        for (; !enough.get(); next++) {
            client.putAsync(bytes("w" + next), bytes("" + next)).join();
        }
        return next;
    }

    private void assertThatAllWritesAreThere() throws Exception {
        enough.set(true);
        int written = writer.get();
        assertThat(written).isPositive();
        NumberedKeys.assertPresent(client, "w", "", written);
    }

    @Test
    void nodeStopsOnAFullDiskAndCatchesUpOnceSpaceIsFree() throws Exception {
        FailingDisk disk = new FailingDisk();
        String full = cluster.follower();
        cluster.stop(full);
        cluster.start(full, disk.disk());
        ClusterNode node = cluster.node(full);
        Eventually.isTrue(() -> cluster.isBalanced() || node.status().getGroupsCount() > SOME_GROUPS);

        disk.allow(0);

        assertThatThrownBy(() -> node.hasEnded(ENDS_WITHIN_MILLIS))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("full");
        cluster.stop(full);
        cluster.start(full);
        cluster.balance();
        assertThatAllWritesAreThere();
    }

    @Test
    void aLostNodeIsReplacedByANewOneThatGetsItsShare() throws Exception {
        cluster.balance();
        String lost = cluster.follower();

        cluster.replace(lost);

        cluster.balance();
        assertThat(cluster.node(lost).status().getGroupsCount())
                .as("groups of which the new node has copies, the first one included")
                .isEqualTo(1 + 8 * 3 / 4);
        assertThatAllWritesAreThere();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
