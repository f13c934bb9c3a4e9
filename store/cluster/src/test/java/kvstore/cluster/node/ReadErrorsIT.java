package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.cluster.contacts.TimingOption.REPAIR_BACKOFF;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cluster.hosting.Scrubber;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.KvClient;
import kvstore.net.Update;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** P17: reads fail while a replica applies a committed write, and no other replica can repair it. */
@LongTest
@Timeout(300)
class ReadErrorsIT {
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final byte[] NEW = "new".getBytes(UTF_8);

    private final AtomicInteger errorsLeft = new AtomicInteger();

    /** One error ends before the node verifies its tables; three also fail that verification and its retry. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void singleNodeAppliesTheWriteOnceTheErrorsHavePassed(int errors, @TempDir Path directory) throws Exception {
        try (TestCluster cluster =
                TestCluster.started(1, directory, TestCluster.FAST.with(REPAIR_BACKOFF, Duration.ofMillis(20)))) {
            cluster.set(Scrubber.RATE_SETTING, "0");
            try (KvClient client = cluster.client()) {
                client.put(KEY, KEY);
            }
            cluster.stop("n1");
            cluster.start(
                    "n1", TestCluster.options().withBlockCacheBytes(0).withDisk(new InterceptedReads(this::failRead)));

            try (KvClient client = cluster.client()) {
                client.put(NEW, NEW);
                errorsLeft.set(errors);
                var _ = client.updateAsync(new Update().ifValue(KEY, KEY).put(KEY, NEW));
                Eventually.isTrue(() -> errorsLeft.get() <= 0);
                long committed = replica(cluster).getCommitted();

                Eventually.isTrue(() -> replica(cluster).getApplied() >= committed
                        && !replica(cluster).hasDamage());
                assertThat(client.get(KEY)).isEqualTo(NEW);
                assertThat(replica(cluster).getRepairs()).isZero();
            }
        }
    }

    private void failRead() throws IOException {
        if (errorsLeft.getAndDecrement() > 0) {
            throw new IOException("Input/output error");
        }
    }

    private static GroupStatus replica(TestCluster cluster) {
        return cluster.node("n1").status().getGroups(0);
    }
}
