package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The third node is lost while joining. The other two have all data and must stay available. */
@LongTest
@Timeout(1_200)
class InterruptedJoiningIT {
    @TempDir
    private Path directory;

    @Test
    void twoNodesSurviveLosingTheThirdBeforeItVotes() throws Exception {
        checkLossOfTheThird(group -> true);
    }

    @Test
    void twoNodesSurviveLosingTheThirdOnceItVotes() throws Exception {
        checkLossOfTheThird(group -> group.getSparesCount() == 0);
    }

    private void checkLossOfTheThird(Predicate<GroupStatus> moment) throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory)) {
            cluster.add("n2");
            Member third = TestCluster.newMember("n3");
            String through = cluster.address("n1");

            ClusterNode lost = begin(third, through);
            CompletableFuture<Void> joining = CompletableFuture.runAsync(() -> join(third, through));
            Eventually.isTrue(() -> cluster.statuses().values().stream()
                    .map(node -> node.getGroups(0))
                    .anyMatch(group -> group.getMembersList().contains(third) && moment.test(group)));
            lost.close();

            try (KvClient client = cluster.client()) {
                client.put("a".getBytes(UTF_8), "1".getBytes(UTF_8));
            }
            Eventually.isTrue(() -> isRemoved(third, cluster));
            joining.cancel(true);
        }
    }

    /** The command must be retried if leadership changes during it, or if the other voter misses a probe. */
    private static boolean isRemoved(Member lost, TestCluster cluster) throws Exception {
        try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
            return leader.remove(lost.getId()).getMembersList().size() == 2;
        } catch (IOException noLeaderNow) {
            return false;
        } catch (IllegalArgumentException refused) {
            assertThat(refused).hasMessageContaining("there would be no majority");
            return false;
        }
    }

    /** Starts a node that has not joined the cluster yet. */
    private ClusterNode begin(Member self, String through) throws IOException {
        Path node = directory.resolve("n3");
        try (NodeClient cluster = new NodeClient(through)) {
            JoinReply known = cluster.members();
            ClusterNode.create(
                    node,
                    UUID.fromString(known.getCluster()),
                    UUID.fromString(known.getGroup()),
                    self,
                    List.of(),
                    RealDisk.instance());
        }
        return ClusterNode.start(node, TestCluster.options());
    }

    /** Ignores the outcome, because the node is lost meanwhile. */
    private static void join(Member self, String through) {
        try (NodeClient cluster = new NodeClient(through)) {
            var _ = cluster.join(JoinRequest.newBuilder()
                    .setLogVersion(ClusterVersion.NEWEST)
                    .setMember(self)
                    .build());
        } catch (IOException lost) {
            assertThat(lost).isNotNull();
        }
    }
}
