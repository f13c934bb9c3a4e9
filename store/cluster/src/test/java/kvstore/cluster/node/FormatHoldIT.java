package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.WriteBatch;
import kvstore.cluster.state.ClusterFeature;
import kvstore.net.CrossSlotException;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(600)
class FormatHoldIT {
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final String ADVICE = "'kv cluster set format auto' allows them";

    /** Enough keys to span shards. */
    private static final int KEYS = 20;

    @TempDir
    private Path directory;

    @Test
    void redisWritesThatDependOnATtlFallBackUntilTheHoldEnds() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory);
                NodeClient admin = new NodeClient(cluster.address(cluster.leader()));
                RedisConnection redis = new RedisConnection(cluster.node("n1"))) {
            admin.holdFormat(true);

            assertThat(redis.ask("SET a 1 EX 100000")).isEqualTo("+OK");
            assertThat(redis.ask("RENAME a b")).isEqualTo("+OK");
            assertThat(redis.ask("COPY b c")).isEqualTo(":1");
            assertThat(redis.ask("EXPIRE c 200000 GT")).isEqualTo(":1");
            assertThat(redis.ask("PERSIST b")).isEqualTo(":1");
            assertThat(redis.ask("WATCH c")).isEqualTo("+OK");
            assertThat(redis.ask("MULTI")).isEqualTo("+OK");
            assertThat(redis.ask("INCR c")).isEqualTo("+QUEUED");
            assertThat(redis.ask("EXEC") + redis.line()).isEqualTo("*1:2");
            assertThat(admin.settings().getSettingsMap()).isEmpty();

            admin.holdFormat(false);
            Eventually.isTrue(() -> redis.ask("COPY c d REPLACE").equals(":1")
                    && cluster.node("n1")
                            .status()
                            .getFormat()
                            .getOldestRelease()
                            .equals("0.3.0"));
        }
    }

    @Test
    void holdOfOneRestartedFollowerStopsEveryNode() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
            String holder = cluster.follower();
            try (NodeClient node = new NodeClient(cluster.address(holder))) {
                var unused = node.changeSetting(FormatHold.request(true));
            }
            cluster.stop(holder);
            cluster.start(holder);

            for (String name : cluster.statuses().keySet()) {
                try (KvClient client = cluster.client(name)) {
                    assertThatThrownBy(() -> commit(client))
                            .isInstanceOf(UnsupportedOperationException.class)
                            .hasMessageContainingAll("node " + holder + " holds", ADVICE);
                    assertThat(client.get(KEY)).isNull();
                }
            }
            // An older node sends this request without checking for a hold.
            assertThatThrownBy(() -> leader.changeSetting(ClusterFeature.TWO_PHASE_COMMIT.request()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(ADVICE);
            assertThat(leader.settings().getSettingsMap()).isEmpty();
        }
    }

    @Test
    void unreachableNodeIsReportedAndTheOthersHold() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                NodeClient admin = new NodeClient(cluster.address(cluster.leader()))) {
            String stopped = cluster.follower();
            cluster.stop(stopped);

            assertThatThrownBy(() -> admin.holdFormat(true))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("start or remove " + stopped);

            assertThat(admin.statuses())
                    .hasSize(2)
                    .allMatch(status -> status.getFormat().getHeld());
        }
    }

    @Test
    void enabledFeaturesKeepWorkingAfterARestart() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory);
                NodeClient admin = new NodeClient(cluster.address(cluster.leader()));
                KvClient client = cluster.client()) {
            commit(client);
            client.delete(KEY);
            admin.holdFormat(true);
            cluster.stop("n1");
            cluster.start("n1");

            commit(client);
            cluster.set("limit/disk-warn", "1%");

            assertThat(client.get(KEY)).isEqualTo(KEY);
            assertThat(cluster.node("n1").status().getFormat().getRequiredLogVersion())
                    .isEqualTo(ClusterFeature.TRANSACTIONS.logVersion());
        }
    }

    @Test
    void writesAcrossShardsFailOrAreSplit() throws Exception {
        try (TestCluster cluster = TestCluster.sharded(directory);
                NodeClient admin = new NodeClient(cluster.address(cluster.leader()));
                KvClient client = cluster.client();
                RedisConnection redis = new RedisConnection(cluster.node("n2"))) {
            WriteBatch batch = new WriteBatch();
            IntStream.range(0, KEYS).forEach(i -> batch.put(("key" + i).getBytes(UTF_8), KEY));
            String keys = IntStream.range(0, KEYS).mapToObj(i -> "key" + i).collect(Collectors.joining(" "));
            admin.holdFormat(true);

            assertThatThrownBy(() -> client.write(batch))
                    .isInstanceOf(CrossSlotException.class)
                    .hasMessageContaining(ADVICE);
            assertThat(redis.ask("MSET " + keys)).startsWith("-CROSSSLOT").contains(ADVICE);
            assertThat(redis.ask("SET key1 1") + redis.ask("SET key2 2")).isEqualTo("+OK+OK");
            assertThat(redis.ask("DEL " + keys)).isEqualTo(":2");
            assertThat(admin.settings().getSettingsMap()).isEmpty();
        }
    }

    private static void commit(KvClient client) throws IOException {
        var unused = client.transact(transaction -> {
            boolean existed = transaction.get(KEY) != null;
            transaction.put(KEY, KEY);
            return existed;
        });
    }
}
