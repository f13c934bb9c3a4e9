package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.placement.PlacementSettings;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.v1.BalanceRequest;
import kvstore.cluster.v1.MoveLeaderRequest;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Shards whose replicas have missed a step of the placement, or cannot follow it. */
@LongTest
@Timeout(600)
class LaggingShardsIT extends ShardFixture {
    @Test
    void voterThatMissedTheSplitVotesWhenItReturns() throws Exception {
        start(3);
        cluster.add("n4");
        String leader = cluster.leader();
        List<String> followers =
                Stream.of("n1", "n2", "n3").filter(name -> !name.equals(leader)).toList();
        ClusterNode leading = cluster.node(leader);
        synchronized (leading.balancer()) { // delays the start of all shards but the first two
            var _ = leading.balancer()
                    .balance(BalanceRequest.newBuilder().setShards(8).build());
            cluster.stop(followers.get(0));
            try (KvClient client = cluster.client(leader)) {
                for (int i = 0; i < 40; i++) {
                    client.put("a".getBytes(UTF_8), new byte[500_000]); // slot 15495, in the last shard
                }
            }
        }
        Eventually.isTrue(() -> !Bootstrap.haveStarted(leading.groups().placement()));
        awaitPeriodicTasks(leading.groups().first()); // would purge the log

        cluster.stop(followers.get(1));
        cluster.start(followers.get(0));

        assertKeysAt(cluster.address(leader));
    }

    @Test
    void leaderWithAnOutdatedPlacementRemovesNoReplica() throws Exception {
        startSharded(4);
        PlacedGroup shard = shard(0);
        String coordinator = nodeWithout(shard);
        String outdated = nodesOf(shard).get(1);
        cluster.set(PlacementSettings.REPLICAS, "3"); // the first setting needs all nodes
        // Moves only the first group. A node's moveLeader also transfers its shards, possibly to the node that is
        // about to be partitioned, which could then add no replica.
        cluster.node(cluster.leader())
                .groups()
                .first()
                .membership()
                .moveLeader(MoveLeaderRequest.newBuilder().setNode(coordinator).build());
        cluster.node(outdated).allowExperiments(List.of(idOf(coordinator)));
        cluster.node(coordinator).allowExperiments(List.of(idOf(outdated)));
        cluster.set(PlacementSettings.REPLICAS, "5");
        HostedGroup replica = replica(outdated, shard);
        GroupMember leader = replica(nodesOf(shard).get(0), shard).member();
        Eventually.isTrue(() -> {
            // An election can make the partitioned node the coordinator, which cannot reach the only new host.
            GroupMember metadata = cluster.node(outdated).groups().first().member();
            if (metadata.leads()) {
                metadata.handOver(idOf(nodesOf(shard).get(0)));
            }
            return leader.members().size() == 4 && !leader.configuration().isChanging();
        });

        Eventually.isTrue(() -> replica.member().members().size() == 4
                && !replica.member().configuration().isChanging());
        AtomicInteger fewest = new AtomicInteger(4); // the next leader would add the replica again
        replica.repeat(
                "cannot count",
                () -> fewest.accumulateAndGet(replica.member().members().size(), Math::min));

        leader.handOver(idOf(outdated));
        awaitPeriodicTasks(replica);

        assertThat(fewest).hasValue(4);
    }

    @Test
    void shardThatMakesNoProgressDoesNotBlockTheRemovalOfAnotherNode() throws Exception {
        startSharded(4);
        PlacedGroup stalled = shard(0);
        String leaving = nodeWithout(stalled);
        String node = nodesOf(stalled).get(1);
        cluster.stop(node);
        Path files = cluster.directoryOf(node).resolve(stalled.getGroup());
        NodeIdentity.read(files, RealDisk.instance())
                .withFormat(Integer.MAX_VALUE)
                .write(files, RealDisk.instance()); // cannot start
        cluster.start(node);

        cluster.remove(leaving);

        assertThat(nodesOf(shard(1))).hasSize(3).doesNotContain(leaving);
        assertKeysAt(cluster.address(cluster.leader()));
    }
}
