package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.cluster.contacts.TimingOption.DOWN_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.MEMBERSHIP_CHECK_DELAY;
import static kvstore.cluster.contacts.TimingOption.MEMBERSHIP_CHECK_INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.KvClient;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests that each need their own cluster with some keys, usually in two shards. */
abstract class ShardFixture {
    static final ClusterTiming TIMING = TestCluster.FAST
            .withElectionTimeout(Duration.ofSeconds(2))
            .with(DOWN_TIMEOUT, Duration.ofSeconds(8))
            .with(MEMBERSHIP_CHECK_DELAY, Duration.ofSeconds(1))
            .with(MEMBERSHIP_CHECK_INTERVAL, Duration.ofMillis(400));
    private static final int KEYS = 60;
    private static final int PERIODS = 8;

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init") // each test starts it
    TestCluster cluster;

    @AfterEach
    void closeCluster() throws IOException {
        cluster.close();
    }

    void start(int nodes) throws Exception {
        cluster = TestCluster.started(nodes, directory, TIMING);
        try (KvClient client = cluster.client()) {
            for (int i = 0; i < KEYS; i++) {
                client.put(("k" + i).getBytes(UTF_8), ("v" + i).getBytes(UTF_8));
            }
        }
    }

    void startSharded(int nodes) throws Exception {
        start(nodes);
        requestShards(2);
        cluster.balance();
        cluster.awaitPreferredLeaders();
    }

    void requestShards(int count) throws Exception {
        try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
            assertThat(leader.balance(count).getGroups()).isEqualTo(count);
        }
    }

    PlacedGroup shard(int index) throws Exception {
        return cluster.node(cluster.leader()).groups().placement().getGroups(index);
    }

    /** Returns the names of a shard's nodes, starting with its preferred leader. */
    static List<String> nodesOf(PlacedGroup shard) {
        return shard.getNodesList().stream().map(NodeName::of).toList();
    }

    String nodeWithout(PlacedGroup shard) {
        return cluster.statuses().keySet().stream()
                .filter(name -> !nodesOf(shard).contains(name))
                .findFirst()
                .orElseThrow();
    }

    HostedGroup replica(String node, PlacedGroup shard) {
        return cluster.node(node).groups().find(shard.getGroup()).orElseThrow();
    }

    String idOf(String node) {
        return cluster.node(node).status().getNode();
    }

    /** Blocks until the periodic tasks of a replica have run several times. */
    static void awaitPeriodicTasks(HostedGroup replica) throws Exception {
        for (int i = 0; i < PERIODS; i++) {
            long now = System.nanoTime();
            Eventually.isTrue(() -> replica.housekeeping().haveAllRunSince(now));
        }
    }

    static void assertKeysAt(String address) throws Exception {
        try (KvClient client = TestCluster.connect(address)) {
            NumberedKeys.assertPresent(client, "k", "v", KEYS);
        }
    }
}
