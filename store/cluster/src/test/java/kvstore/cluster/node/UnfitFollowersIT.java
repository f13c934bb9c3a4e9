package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import kvstore.cluster.health.Fitness;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** P17: a leader has to leave, but its followers are not fit to take over. */
@LongTest
@Timeout(300)
class UnfitFollowersIT extends ShardFixture {
    @Test
    void newcomerJoinsFirstAndTakesOverFromTheLeavingLeader() throws Exception {
        startSharded(4);
        PlacedGroup shard = shard(0);
        String leaving = nodesOf(shard).get(0);
        String newcomer = nodeWithout(shard);
        List<String> followers = nodesOf(shard).subList(1, 3);
        followers.forEach(this::fillDisk);
        Eventually.isTrue(() -> replica(leaving, shard)
                .leadership()
                .successor(next -> next.fitness() == Fitness.FIT)
                .isEmpty());

        cluster.remove(leaving);

        assertThat(replica(newcomer, shard).member().leads()).isTrue();
        assertKeysAt(cluster.address(newcomer));
    }

    @Test
    void leaderIsNotRemovedWhileEachFollowerWouldReturnTheLeadership() throws Exception {
        start(3);
        String leader = cluster.leader();
        cluster.statuses().keySet().stream()
                .filter(node -> !node.equals(leader))
                .forEach(this::fillDisk);

        assertRemovalFailsWithoutAnElection(leader, "as healthy as the leader");
    }

    @Test
    void leaderKeepsLeadingIfItsRemovalWouldLeaveNoQuorum() throws Exception {
        start(3);
        cluster.stop(cluster.follower());

        assertRemovalFailsWithoutAnElection(cluster.leader(), "no majority");
    }

    private void fillDisk(String node) {
        cluster.node(node).control().room().lacks("the disk is nearly full");
    }

    private void assertRemovalFailsWithoutAnElection(String leader, String reason) {
        long term = cluster.node(leader).status().getGroups(0).getTerm();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.remove(leader))
                .withMessageContaining(reason);

        assertThat(cluster.node(leader).status().getGroups(0).getTerm()).isEqualTo(term);
    }
}
