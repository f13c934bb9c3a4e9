package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Membership changes in a sharded cluster. Each test leaves at least four nodes. */
@LongTest
@Timeout(1_200)
class DividedMembershipIT {
    private static final int GROUPS = 9;

    @TempDir
    private static Path directory;

    private static TestCluster cluster;

    @BeforeAll
    static void divide() throws Exception {
        cluster = TestCluster.started(4, directory, TestCluster.STABLE);
        cluster.balance();
    }

    @AfterAll
    static void close() throws Exception {
        cluster.close();
    }

    @Test
    void aNodeIsReplacedWhenEveryGroupHasItsCopiesAgain() throws Exception {
        cluster.replace(cluster.follower());

        assertThatAllGroupsHaveTheirCopies();
    }

    @Test
    void aNodeHasLeftWhenNoGroupNeedsItAnyMore() throws Exception {
        cluster.add("n5");

        cluster.remove(cluster.leader());

        assertThatAllGroupsHaveTheirCopies();
    }

    @Test
    void aNodeStaysWhenTheCommandThatRemovesItIsInterrupted() throws Exception {
        String leaving = cluster.follower();
        long copies = copiesFor(leaving);
        Context.CancellableContext command = Context.current().withCancellation();

        CompletableFuture<Void> removal =
                CompletableFuture.runAsync(command.wrap(() -> remove(leaving, cluster.address(leaving))));
        Eventually.isTrue(() -> copiesFor(leaving) < copies);
        command.cancel(null);

        assertThat(removal).failsWithin(Duration.ofMinutes(1));
        Eventually.isTrue(() -> copiesFor(leaving) == copies);
    }

    /** Returns the number of shards whose placement includes the node. */
    private static long copiesFor(String name) throws Exception {
        String id = cluster.node(name).status().getNode();
        return cluster.node(cluster.leader()).status().getPlacement().getGroupsList().stream()
                .filter(group -> group.getNodesList().contains(id))
                .count();
    }

    /** @param through a node that must forward the request to the leader */
    private static void remove(String name, String through) {
        try (NodeClient node = new NodeClient(through)) {
            node.remove(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks with each shard's leader, without waiting. */
    private static void assertThatAllGroupsHaveTheirCopies() {
        Map<String, NodeStatus> nodes = cluster.statuses();
        Set<String> known = nodes.values().stream().map(NodeStatus::getNode).collect(Collectors.toSet());
        Map<String, GroupStatus> groups = nodes.values().stream()
                .flatMap(node -> node.getGroupsList().stream())
                .collect(Collectors.toMap(
                        GroupStatus::getGroup,
                        group -> group,
                        BinaryOperator.maxBy(Comparator.comparingLong(GroupStatus::getTerm)
                                .thenComparing(group -> group.getRole() == GroupStatus.Role.LEADER))));

        assertThat(groups).hasSize(GROUPS);
        assertThat(groups.values()).allSatisfy(group -> {
            assertThat(group.getMembersCount()).isGreaterThanOrEqualTo(3);
            assertThat(known)
                    .containsAll(
                            group.getMembersList().stream().map(Member::getId).toList());
        });
    }
}
