package kvstore.outages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.LocalNode;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.placement.PlacementSettings;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.net.KvClient;
import kvstore.net.Slots;
import kvstore.nodes.ProcessCluster;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A shard's leader dies with an unreplicated write, and the shard grows from three replicas to five. When the node
 * returns, one request both truncates its log and appends the membership changes.
 */
@LongTest
@Timeout(1_800)
class ReturningLeaderIT {
    private static final byte[] KEY = Preload.HASH_TAG.getBytes(UTF_8);
    private static final int REPLICAS = 5;

    @Test
    void returningLeaderLearnsTheNewVotersAndAPartitionLosesNoWrite(@TempDir Path directory) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(directory)) {
            String shard = shardAcrossFiveNodes(cluster);
            Preload.into(cluster.addresses());
            LocalNode returning = Eventually.present(() -> isolateLeaderWithAWrite(cluster, shard));
            List<String> oldVoters = Quorum.of(Eventually.present(() -> replica(returning, shard)))
                    .voters();
            cluster.kill(returning);
            GroupStatus grown = grow(cluster, shard);

            cluster.restart(returning);
            GroupStatus caughtUp = Eventually.present(
                    () -> replica(returning, shard).filter(status -> status.getApplied() >= grown.getCommitted()));

            assertThat(cluster.problems()).noneMatch(problem -> problem.contains("disagrees about the members"));
            assertThat(Quorum.of(caughtUp).voters())
                    .hasSameElementsAs(Quorum.of(grown).voters());
            LocalNode oldVoter = cluster.othersThan(returning).stream()
                    .filter(node -> oldVoters.contains(node.self().getId()))
                    .findFirst()
                    .orElseThrow();
            assertPartitionLosesNoWrite(cluster, shard, List.of(returning, oldVoter));
        }
    }

    /** Returns the shard that owns {@link #KEY}. */
    private static String shardAcrossFiveNodes(ProcessCluster cluster) throws Exception {
        cluster.add();
        cluster.add();
        setReplicas(cluster, "", "3"); // the first setting raises the format, which needs all nodes
        askUntil(cluster, leader -> leader.balance(2).getEven());
        int slot = Slots.of(ByteString.copyFrom(KEY));
        return Eventually.present(cluster.leader()::status).getPlacement().getGroupsList().stream()
                .filter(shard -> slot < shard.getFirstSlot() + shard.getSlots())
                .findFirst()
                .orElseThrow()
                .getGroup();
    }

    /** Returns the isolated node; empty if it lost its leadership before the write arrived. */
    private static Optional<LocalNode> isolateLeaderWithAWrite(ProcessCluster cluster, String shard) throws Exception {
        LocalNode leader = leaderAmong(cluster.nodes(), shard);
        String value = UUID.randomUUID().toString();
        try (NodeClient admin = new NodeClient(leader.address());
                KvClient client = KvClient.connect(leader.address())) {
            client.put(KEY, KEY); // connects in advance
            admin.cutOff(cluster.othersThan(leader).stream()
                    .map(node -> node.self().getId())
                    .toList());
            var _ = client.putAsync(KEY, value.getBytes(UTF_8));
            leaderAmong(cluster.othersThan(leader), shard);
            if (logContains(leader, shard, value)) {
                return Optional.of(leader);
            }
            cluster.partitions().heal();
            return Optional.empty();
        }
    }

    private static boolean logContains(LocalNode node, String shard, String value) throws IOException {
        Path log = node.directory().resolve(Path.of(shard, "log", shard, "current"));
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(log, "log_inprogress_*")) {
            for (Path segment : segments) {
                if (Files.readString(segment, ISO_8859_1).contains(value)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Raises the replication factor, and returns the leader's status once the shard has all its voters. */
    private static GroupStatus grow(ProcessCluster cluster, String shard) throws Exception {
        setReplicas(cluster, "3", Integer.toString(REPLICAS));
        return Eventually.present(() -> replica(leaderAmong(cluster.nodes(), shard), shard)
                .filter(status ->
                        !status.getChanging() && Quorum.of(status).voters().size() == REPLICAS));
    }

    /** @param minority a majority of the former voters */
    private static void assertPartitionLosesNoWrite(ProcessCluster cluster, String shard, List<LocalNode> minority)
            throws Exception {
        List<LocalNode> majority = cluster.nodes().stream()
                .filter(node -> !minority.contains(node))
                .toList();
        for (LocalNode one : minority) {
            for (LocalNode other : majority) {
                cluster.partitions().cut(one, other);
            }
        }
        byte[] key = (Preload.HASH_TAG + "majority").getBytes(UTF_8);
        try (KvClient client = KvClient.connect(leaderAmong(majority, shard).address(), Workload.PATIENT)) {
            client.put(key, key);
        }
        Eventually.isTrue(() -> minority.stream().allMatch(node -> hasRole(node, shard, Role.CANDIDATE)));

        cluster.partitions().heal();
        for (LocalNode node : cluster.nodes()) {
            try (KvClient client = KvClient.connect(node.address(), Workload.PATIENT)) {
                assertThat(client.get(key)).as("through %s", node.name()).isEqualTo(key);
            }
        }
        Eventually.isTrue(() -> cluster.problems().isEmpty());
    }

    private static void setReplicas(ProcessCluster cluster, String expected, String value) throws Exception {
        ChangeSettingRequest request = ChangeSettingRequest.newBuilder()
                .setName(PlacementSettings.REPLICAS)
                .setExpected(ByteString.copyFromUtf8(expected))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        askUntil(
                cluster,
                leader -> request.getValue()
                        .equals(leader.changeSetting(request).getSettingsMap().get(request.getName())));
    }

    private static void askUntil(ProcessCluster cluster, ClusterNodes.Question<Boolean> question) throws Exception {
        Eventually.isTrue(() -> {
            try (NodeClient leader = new NodeClient(cluster.leader().address())) {
                return question.ask(leader);
            } catch (IOException noLeaderNow) {
                return false;
            }
        });
    }

    private static LocalNode leaderAmong(List<LocalNode> nodes, String shard) throws Exception {
        return Eventually.present(() ->
                nodes.stream().filter(node -> hasRole(node, shard, Role.LEADER)).findFirst());
    }

    private static boolean hasRole(LocalNode node, String shard, Role role) {
        return replica(node, shard).filter(status -> status.getRole() == role).isPresent();
    }

    private static Optional<GroupStatus> replica(LocalNode node, String shard) {
        return node.status().stream()
                .flatMap(status -> status.getGroupsList().stream())
                .filter(status -> status.getGroup().equals(shard))
                .findFirst();
    }
}
