package kvstore.cluster.node;

import static kvstore.cluster.contacts.TimingOption.DOWN_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.MEMBERSHIP_CHECK_DELAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kvstore.cluster.placement.PlacementSettings;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replica placement in a cluster of five nodes and three shards. Each test leaves it balanced. */
@LongTest
@Timeout(600)
class ReplicaPlacementIT {
    private static final int SHARDS = 3;
    private static final int KEYS = 100;
    private static final long GIGABYTE = 1 << 30;

    @TempDir
    private static Path directory;

    private static TestCluster cluster;

    @BeforeAll
    static void shard() throws Exception {
        cluster = TestCluster.started(
                5,
                directory,
                TestCluster.FAST
                        .withElectionTimeout(Duration.ofSeconds(2))
                        .with(DOWN_TIMEOUT, Duration.ofSeconds(6))
                        .with(MEMBERSHIP_CHECK_DELAY, Duration.ofSeconds(1)));
        try (KvClient client = cluster.client()) {
            for (int i = 0; i < KEYS; i++) {
                client.put(key(i), key(i));
            }
        }
        Eventually.isTrue(() -> {
            try (NodeClient leader = leader()) {
                return leader.balance(SHARDS).getEven();
            } catch (IOException noLeaderNow) {
                return false;
            }
        });
    }

    @AfterEach
    void noKeyIsLost() throws Exception {
        cluster.balance();
        try (KvClient client = cluster.client()) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(client.get(key(i))).contains(key(i));
            }
        }
    }

    @AfterAll
    static void close() throws IOException {
        cluster.close();
    }

    @Test
    void numberOfShardsIsChosenOnce() throws Exception {
        assertThat(shards()).map(PlacedGroup::getSlots).containsExactly(5461, 5461, 5462);
        try (NodeClient leader = leader()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> leader.balance(8))
                    .withMessageContaining("already has 3 shards");
        }
    }

    @Test
    void replicasOfADeadNodeAreRebuiltAndTheNodeIsUsedAgainWhenItReturns() throws Exception {
        String name = busiestFollower();
        String id = cluster.node(name).status().getNode();
        cluster.set(PlacementSettings.REBUILD_AFTER, "1000");

        cluster.stop(name);
        Eventually.isTrue(() -> replicasOn(id) == 0 && cluster.isBalanced());

        assertThat(shards()).allMatch(shard -> shard.getNodesCount() == 3);

        cluster.set(PlacementSettings.REBUILD_AFTER, "");
        cluster.start(name);

        Eventually.isTrue(() -> replicasOn(id) > 0
                && cluster.isBalanced()
                && cluster.node(name).status().getGroupsCount() == 1 + replicasOn(id));
        assertThat(cluster.node(name).hasEnded(0)).isFalse();
    }

    @Test
    void replicationFactorChangesInBothDirections() throws Exception {
        cluster.set(PlacementSettings.REPLICAS, "5");
        cluster.balance();

        assertThat(cluster.statuses().values()).allMatch(node -> node.getGroupsCount() == 1 + SHARDS);

        cluster.set(PlacementSettings.REPLICAS, "3");
        cluster.balance();

        assertThat(shards()).allMatch(shard -> shard.getNodesCount() == 3);
    }

    @Test
    void lackOfSpaceIsReportedAndMovesResumeWhenItEnds() throws Exception {
        String shortage = ".*free up \\d+ MiB on node n\\d.*";
        reportFreeBytes(GIGABYTE);
        Eventually.isTrue(() -> cluster.statuses().values().stream().noneMatch(NodeStatus::getReclaimsSpace));

        try (NodeClient leader = leader()) {
            String leaving = busiestFollower();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> leader.remove(leaving))
                    .withMessageMatching(shortage);
            cluster.set(PlacementSettings.REPLICAS, "5");
            assertThatIllegalArgumentException().isThrownBy(leader::balance).withMessageMatching(shortage);
        }
        assertThat(Eventually.present(ReplicaPlacementIT::warning)).containsPattern(shortage);
        assertThat(shards()).allMatch(shard -> shard.getNodesCount() == 3);

        reportFreeBytes(2 * GIGABYTE);

        Eventually.isTrue(() -> shards().stream().allMatch(shard -> shard.getNodesCount() == 5));
        assertThat(warning()).isEmpty();
        cluster.set(PlacementSettings.REPLICAS, "");
    }

    /** Makes every node report this free space, and a limit disk-warn of one gigabyte. */
    private static void reportFreeBytes(long bytes) {
        for (String name : cluster.statuses().keySet()) {
            cluster.node(name)
                    .control()
                    .addToStatus(status -> status.setDiskSizeBytes(10 * GIGABYTE)
                            .setDiskWarnBytes(GIGABYTE)
                            .setDiskFreeBytes(bytes));
        }
    }

    private static Optional<String> warning() throws Exception {
        return cluster.node(cluster.leader()).status().getWarningsList().stream()
                .findFirst();
    }

    private static String busiestFollower() throws Exception {
        String leader = cluster.leader();
        List<PlacedGroup> shards = shards();
        return shards.stream()
                .flatMap(shard -> shard.getNodesList().stream())
                .filter(id -> !NodeName.of(id).equals(leader))
                .max(Comparator.comparingLong(id -> replicasOn(id, shards)))
                .map(NodeName::of)
                .orElseThrow();
    }

    private static long replicasOn(String id) throws Exception {
        return replicasOn(id, shards());
    }

    private static long replicasOn(String id, List<PlacedGroup> shards) {
        return shards.stream()
                .filter(shard -> shard.getNodesList().contains(id))
                .count();
    }

    private static List<PlacedGroup> shards() throws Exception {
        return cluster.node(cluster.leader()).status().getPlacement().getGroupsList();
    }

    private static NodeClient leader() throws Exception {
        return new NodeClient(cluster.address(cluster.leader()));
    }

    private static byte[] key(int number) {
        return new byte[] {'k', (byte) number};
    }
}
