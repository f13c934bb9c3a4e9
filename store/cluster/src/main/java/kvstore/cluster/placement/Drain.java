package kvstore.cluster.placement;

import static kvstore.cluster.contacts.TimingOption.DOWN_TIMEOUT;

import io.grpc.Context;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.members.Membership;
import kvstore.cluster.members.RemovalBlockedException;
import kvstore.cluster.members.RemovalRule;
import kvstore.cluster.peers.LeaderOnly;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;

/**
 * Waits for the replica moves of a membership change, which the {@link Balancer} plans. A node leaves only after the
 * {@link RemovalRule} has released it from every shard.
 *
 * <p>Thread-safe.
 */
final class Drain implements Membership.CopyKeeper {
    private static final long PAUSE_MILLIS = 500;

    /** A drain fails after this many down timeouts without a move. Verifying a large snapshot shows no progress. */
    private static final int MAX_IDLE_TIMEOUTS = 3;

    private final GroupMember metadata;
    private final Balancer balancer;

    /** Has one element per request, because a retry can overlap with the request that it repeats. */
    private final List<String> leaving = new CopyOnWriteArrayList<>();

    Drain(GroupMember metadata, Balancer balancer) {
        this.metadata = metadata;
        this.balancer = balancer;
    }

    /** A placement, the actual replicas, and the plan that follows from both. */
    record Observation(Placement placement, ShardMap replicas, PlacementPlan plan) {
        private boolean isDone() {
            return Bootstrap.waiting(placement).isEmpty() && plan.isDone();
        }

        /** Returns why a shard prevents a node from leaving; empty if it does not. */
        private Optional<String> obstacle(PlacedGroup shard, String node) {
            return new RemovalRule(replicas.nodes().values())
                    .obstacleToLeaving(shard.getGroup(), node)
                    .or(() -> Optional.of("the replica has not been reassigned yet")
                            .filter(reason -> shard.getNodesList().contains(node)));
        }
    }

    /** Returns the nodes that are being drained, and so receive no new replicas. */
    Set<String> leaving() {
        return Set.copyOf(leaving);
    }

    @Override
    public void awaitCopies() throws IOException {
        while (isSharded() && !observe().isDone()) {
            pause();
        }
    }

    @Override
    public void awaitLeaders(String node) throws IOException {
        while (isSharded() && !haveLeaders(observe(), node)) {
            pause();
        }
    }

    @Override
    public <T> T empty(String node, LeaderOnly.Work<T> leave) throws IOException {
        leaving.add(node);
        try {
            awaitRelease(node);
            return leave.run();
        } finally {
            leaving.remove(node);
        }
    }

    private void awaitRelease(String node) throws IOException {
        long maxIdleNanos =
                MAX_IDLE_TIMEOUTS * metadata.timing().get(DOWN_TIMEOUT).toNanos();
        long busyNanos = System.nanoTime();
        while (isSharded()) {
            Observation now = observe();
            if (haveLeaders(now, node)
                    && now.isDone()
                    && balancer.awaitSpace(now.plan().shortageToDrain(node), now.placement(), now.replicas())
                            .isEmpty()) {
                Optional<String> obstacle = now.placement().getGroupsList().stream()
                        .flatMap(shard ->
                                now.obstacle(shard, node).map(reason -> describe(shard, node, reason)).stream())
                        .findFirst();
                if (obstacle.isEmpty()) {
                    return;
                }
                if (System.nanoTime() - busyNanos > maxIdleNanos) {
                    throw new RemovalBlockedException(node, obstacle.get());
                }
            } else {
                busyNanos = System.nanoTime();
            }
            pause();
        }
    }

    /** Returns whether the shards that a drain depends on have leaders. Throws if one has had none for a long time. */
    private static boolean haveLeaders(Observation now, String node) throws RemovalBlockedException {
        List<PlacedGroup> started = Bootstrap.begun(now.placement());
        boolean sharding = started.size() < now.placement().getGroupsCount(); // continues only if all have leaders
        boolean all = true;
        for (int i = 0; i < started.size(); i++) {
            PlacementPlan.Group shard = now.plan().groups().get(i);
            if (!shard.led() && (sharding || now.obstacle(started.get(i), node).isPresent())) {
                if (shard.lost()) {
                    throw new RemovalBlockedException(node, describe(started.get(i), node, "they have no leader"));
                }
                all = false;
            }
        }
        return all;
    }

    private static String describe(PlacedGroup shard, String node, String reason) {
        return ShardMap.name(shard) + " cannot leave " + NodeIds.nameOf(node) + ", because " + reason
                + "; 'kv cluster status' shows which replicas are missing or corrupt";
    }

    private boolean isSharded() {
        return metadata.placement().getVersion() > 0;
    }

    private Observation observe() throws IOException {
        if (Context.current().isCancelled()) {
            throw new IOException("the request was cancelled before the replicas had moved");
        }
        metadata.writeNothing(); // fails if this node has been deposed without knowing it
        return balancer.observe();
    }

    private static void pause() throws IOException {
        RetryDelay.millis(PAUSE_MILLIS, "the replicas had moved");
    }
}
