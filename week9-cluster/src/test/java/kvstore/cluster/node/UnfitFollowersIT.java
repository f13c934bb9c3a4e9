package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.cluster.peers.Fitness;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** P17: a shard's leader has to leave, but each of its followers would return the leadership. */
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
        followers.forEach(node -> cluster.node(node).control().room().lacks("the disk is nearly full"));
        Eventually.isTrue(() -> replica(leaving, shard)
                .leadership()
                .successor(next -> next.fitness() == Fitness.FIT)
                .isEmpty());

        cluster.remove(leaving);

        assertThat(replica(newcomer, shard).member().leads()).isTrue();
        assertKeysAt(cluster.address(newcomer));
    }
}
