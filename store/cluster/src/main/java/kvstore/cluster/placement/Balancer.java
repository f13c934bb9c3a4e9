package kvstore.cluster.placement;

import static kvstore.cluster.contacts.TimingOption.DOWN_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.MAINTENANCE_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.MAX_SHARD_START_INTERVAL;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.Members;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.members.Membership;
import kvstore.cluster.peers.Forwarder;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.v1.AwayNode;
import kvstore.cluster.v1.BalanceReply;
import kvstore.cluster.v1.BalanceRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.net.v1.Flush;
import kvstore.net.v1.Request;
import org.jspecify.annotations.Nullable;

/**
 * Shards the cluster's data, assigns replicas to nodes, and chooses the voters of the first group. The leader of that
 * group decides. Only one replica moves at a time, so rebalancing can be interrupted at any point and continued by
 * another leader.
 *
 * <p>Thread-safe.
 */
public final class Balancer {
    private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    /** A balanced cluster is observed once per down timeout, or this many times while a node is unreachable. */
    private static final int OBSERVATIONS_WHILE_DOWN = 6;

    /**
     * The interval between shard starts, as a multiple of the last start's duration. Keeps the share of blocked writes
     * small.
     */
    private static final int REST_AFTER_BEGINNING = 5;

    private final HostedGroups groups;
    private final Forwarder forwarder;
    private final ClusterTiming timing;

    private final Drain drain;
    private final ClusterObserver observer;

    private long lookedNanos = System.nanoTime() - LOOK_AGAIN_NANOS;

    /** When this node last started shards. */
    private long begunNanos = lookedNanos;

    /** How long those shards took to elect leaders; 0 until that is known. */
    private long beginningNanos;

    /** The state in which the last observation found nothing to do; null if it did. */
    private @Nullable Trigger idleWith;

    private volatile String shortage = "";

    /** The locally known state whose change causes an observation at once. */
    private record Trigger(
            boolean leads,
            Members members,
            long placement,
            PlacementSettings settings,
            Set<String> unreachable,
            Set<String> leaving) {}

    public Balancer(HostedGroups groups, Forwarder forwarder, ZoneFile zones) {
        this.groups = groups;
        this.forwarder = forwarder;
        this.timing = groups.first().member().timing();
        this.observer = new ClusterObserver(groups.first(), zones);
        this.drain = new Drain(groups.first().member(), this);
    }

    private HostedGroup first() {
        return groups.first();
    }

    /**
     * Shards the data unless it is already sharded, and returns the progress of rebalancing.
     *
     * @throws IllegalArgumentException if the cluster cannot be sharded as requested, or lacks the space to continue
     */
    public BalanceReply balance(BalanceRequest request) throws IOException {
        return first().leader()
                .run(
                        "cannot shard the data across the nodes",
                        request.getForwarded(),
                        () -> {
                            divide(request.getShards());
                            return progress();
                        },
                        leading -> leading.balance(
                                request.toBuilder().setForwarded(true).build()));
    }

    /** @param shards the requested number of shards; 0 for any */
    private synchronized void divide(int shards) throws IOException {
        if (groups.placement().getVersion() > 0) {
            requireShards(shards, groups.placement().getGroupsCount());
            return;
        }
        int count = shards == 0 ? NewGroups.DEFAULT_COUNT : shards;
        NewGroups.checkCount(count);
        List<Member> nodes = first().member().members();
        if (nodes.size() <= PlacementPlan.COPIES) {
            throw new IllegalArgumentException("every node holds all data, which is expected with a cluster size of "
                    + nodes.size() + "; sharding needs at least four nodes");
        }
        for (Member node : nodes) {
            try (PeerClient there = new PeerClient(node, first().member().contacts())) {
                requireCanShard(there.status(timing.responseTimeout().plusSeconds(1)));
            }
        }
        nodes.forEach(this::flush);
        List<Member> voters = first().voters().members().voters();
        var _ = observer.observe(); // for the zones
        begin(
                groups.placement(),
                NewGroups.on(voters, observer.hosts(voters), settings().replicas(), count));
    }

    /** Throws {@link IllegalArgumentException} if a number of shards was requested, and the cluster has another. */
    private static void requireShards(int requested, int actual) {
        if (requested != 0 && requested != actual) {
            throw new IllegalArgumentException("the cluster already has " + actual + " shards, and their number cannot"
                    + " change; omit --shards, or shard a new cluster and fill it with 'kv restore --into-empty'");
        }
    }

    private PlacementSettings settings() {
        return PlacementSettings.in(first().member().settings());
    }

    /** The shards start as hard links to the old tables, whose space is freed only when the last shard has compacted. */
    static void requireCanShard(NodeStatus node) {
        String name = NodeIds.nameOf(node.getNode());

        long missingBytes = missingToShard(node);
        if (missingBytes > 0) {
            throw new IllegalArgumentException("sharding needs space for a second copy of the data; free up "
                    + ShardMap.megabytes(missingBytes) + " MiB on node " + name + ", or enlarge its disk");
        }
    }

    /** Returns how much space a node lacks for a second copy of its data above disk-warn; 0 if none, or if unknown. */
    public static long missingToShard(NodeStatus node) {
        return node.getDiskSizeBytes() == 0
                ? 0
                : Math.max(0, node.getDiskBytes() + node.getDiskWarnBytes() - node.getDiskFreeBytes());
    }

    /** Flushes a node in advance. The split flushes the memtables while writes block, and this leaves it less to do. */
    private void flush(Member node) {
        Request flush =
                Request.newBuilder().setFlush(Flush.getDefaultInstance()).build();
        forwarder
                .ask(node.getAddress(), flush)
                .orTimeout(timing.get(MAINTENANCE_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(slow -> null)
                .join();
    }

    /** @param before the placement on which the new one is based; the proposal has no effect if it is outdated */
    private void place(Placement before, List<PlacedGroup> placed) throws IOException {
        Placement next = Placement.newBuilder()
                .setVersion(before.getVersion() + 1)
                .addAllGroups(placed)
                .build();
        try {
            first().member().place(next).get(timing.get(MAINTENANCE_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while sharding the data", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("it is not known yet whether the data was sharded; try again", e);
        }
    }

    /** Takes the next step once the previous one has finished. Call periodically, on every node. */
    public synchronized void look() throws IOException {
        boolean leads = first().member().leads();
        Trigger trigger = new Trigger(
                leads,
                first().voters().members(),
                leads ? groups.placement().getVersion() : 0,
                settings(),
                first().neighbours().away().stream().map(AwayNode::getNode).collect(Collectors.toSet()),
                drain.leaving());
        if (!leads || (idleWith != null && idleWith.unreachable().isEmpty())) {
            observer.forgetDowntimes();
        }
        if (isDue(trigger)) {
            lookedNanos = System.nanoTime();
            idleWith = null;
            ShardMap now = observer.observe(); // also on a follower, so that it knows the zone of a failed leader
            int reachable =
                    trigger.members().all().size() - trigger.unreachable().size();
            boolean busy =
                    leads ? step(now) || now.nodes().size() < reachable : !observer.knowsZones(trigger.unreachable());
            idleWith = busy ? null : trigger;
        }
        // A joining node may be about to take the vote of the node that it replaces.
        first().voters().complete((members, ready) -> observer.nextPromotion(members, observer.withoutJoining(ready)));
    }

    /** Returns the next promotion during a join, chosen by zone. */
    public synchronized Optional<Members> nextPromotion(Members now, Collection<String> ready) {
        if (now.all().size() > PlacementPlan.COPIES && now.withNextVote(ready).isPresent() && !knowsAllNodes()) {
            var _ = observer.observe(); // for the zone of the joining node
        }
        return observer.nextPromotion(now, ready);
    }

    private boolean isDue(Trigger trigger) {
        if (groups.placement().getVersion() == 0 && trigger.members().all().size() <= PlacementPlan.COPIES) {
            return false; // there is no choice
        }
        long nanos = System.nanoTime() - lookedNanos;
        if (!trigger.equals(idleWith)) {
            return nanos >= LOOK_AGAIN_NANOS;
        }
        int observations = trigger.unreachable().isEmpty() ? 1 : OBSERVATIONS_WHILE_DOWN;
        return trigger.leads() && nanos > timing.get(DOWN_TIMEOUT).toNanos() / observations;
    }

    /** Returns whether anything remains to be done. */
    private boolean step(ShardMap now) throws IOException {
        return placeVoters(now) || (groups.placement().getVersion() > 0 && placeReplicas(now)) || hasBetterVoters(now);
    }

    /** Returns whether the voters of the first group have changed. */
    private boolean placeVoters(ShardMap now) throws IOException {
        Members before = first().voters().members();
        // A joining node waits for the role that it was given, and starting shards rely on the original voters.
        if (!hasBetterVoters(now)
                || now.hasJoiningNode()
                || !Bootstrap.waiting(groups.placement()).isEmpty()) {
            return false;
        }
        Optional<Members> next =
                observer.voterPlan(before, now, first().voters().working()).next();
        if (next.isPresent()) {
            first().voters().changeUnlessBusy(members -> members.equals(before) ? next : Optional.empty());
        }
        return !before.equals(first().voters().members());
    }

    private boolean hasBetterVoters(ShardMap now) {
        List<String> others = now.working().stream()
                .filter(node -> !first().place().isSelf(node))
                .toList();
        return observer.voterPlan(first().voters().members(), now, others)
                .next()
                .isPresent();
    }

    /** Returns whether the placement of the shards is unfinished. */
    private boolean placeReplicas(ShardMap now) throws IOException {
        Placement placement = groups.placement();
        if (!Bootstrap.waiting(placement).isEmpty()) {
            beginNext(placement, now);
            return true;
        }
        PlacementPlan plan = observer.plan(placement, now, drain.leaving());
        shortage = describe(plan.shortage(), placement, now);
        if (plan.repair().isEmpty() && (plan.isMoving() || !observer.knowsZones(plan.away()))) {
            return true;
        }
        Optional<List<List<String>>> next = plan.next();
        if (next.isPresent()) {
            if (plan.missing(next.get()).isEmpty()) {
                place(placement, withNodes(placement, next.get()));
            }
            return true;
        }
        if (Bootstrap.haveStarted(placement)) {
            place(placement, placement.getGroupsList()); // a version bump marks sharding as complete
            return true;
        }
        return !plan.isSettled() || (!shortage.isEmpty() && now.reclaimsSpace());
    }

    private static String describe(Optional<PlacementPlan.Replica> shortage, Placement placement, ShardMap now) {
        return shortage.map(replica -> now.describeShortage(placement.getGroups(replica.group()), replica.node()))
                .orElse("");
    }

    /** Returns whether this node has observed every member. It demotes no voter whose zone it does not know. */
    public synchronized boolean knowsAllNodes() {
        return observer.knowsZones(Set.of());
    }

    /** Returns a warning if this node leads, and a lack of space prevents the next replica move. */
    public Optional<String> warning() {
        return Optional.of(shortage)
                .filter(text -> !text.isEmpty() && first().member().leads());
    }

    /** Starts the next shards, some time after the previous ones have elected leaders. */
    private void beginNext(Placement placement, ShardMap now) throws IOException {
        if (!now.allHaveLeaders(placement)) {
            return;
        }
        long nanos = System.nanoTime() - begunNanos;
        if (beginningNanos == 0) {
            beginningNanos = nanos;
        }
        if (nanos
                > Math.min(
                        REST_AFTER_BEGINNING * beginningNanos,
                        timing.get(MAX_SHARD_START_INTERVAL).toNanos())) {
            begin(placement, placement.getGroupsList());
        }
    }

    private void begin(Placement before, List<PlacedGroup> groups) throws IOException {
        begunNanos = System.nanoTime();
        beginningNanos = 0;
        place(before, groups);
    }

    private static List<PlacedGroup> withNodes(Placement placement, List<List<String>> nodes) {
        List<PlacedGroup> before = placement.getGroupsList();
        return Stream.iterate(0, i -> i < before.size(), i -> i + 1)
                .map(i -> before.get(i).toBuilder()
                        .clearNodes()
                        .addAllNodes(nodes.get(i))
                        .build())
                .toList();
    }

    private synchronized BalanceReply progress() throws IOException {
        ShardMap now = observer.observe();
        Placement placement = groups.placement();
        List<PlacedGroup> waiting = Bootstrap.waiting(placement);
        String waitingFor = now.unfinished(placement);
        int left = waiting.size() + (waitingFor.isEmpty() ? 0 : 1);
        if (waitingFor.isEmpty() && !waiting.isEmpty()) {
            waitingFor = ShardMap.name(waiting.get(0)) + " get a leader of their own";
        }
        PlacementPlan plan = observer.plan(placement, now, drain.leaving());
        for (Optional<List<List<String>>> next = plan.rebuild().or(plan::even);
                next.isPresent();
                next = plan.even(next.get())) {
            Optional<String> missing = plan.missing(next.get());
            if (waitingFor.isEmpty() && missing.isPresent()) {
                waitingFor = NodeIds.nameOf(missing.get())
                        + (now.nodes().containsKey(missing.get()) ? " has a stalled disk" : " is unreachable")
                        + ", but must hold a replica";
            }
            left++;
        }
        if (left == 0) {
            waitingFor = hasBetterVoters(now)
                    ? "the voters of the cluster metadata change"
                    : awaitSpace(plan.shortage(), placement, now);
            left = waitingFor.isEmpty() ? 0 : 1;
        }
        if (left > 0) {
            idleWith = null; // a zone or the free space may have changed since the last observation
        }
        return BalanceReply.newBuilder()
                .setGroups(placement.getGroupsCount())
                .setCopies(Math.min(plan.copies(), first().member().members().size()))
                .setMovesLeft(left)
                .setWaitingFor(waitingFor)
                .setEven(left == 0)
                .build();
    }

    /**
     * Describes a shortage that may end without an operator; empty if there is none.
     *
     * @throws IllegalArgumentException if no node is about to free space
     */
    synchronized String awaitSpace(Optional<PlacementPlan.Replica> lacking, Placement placement, ShardMap now) {
        String description = describe(lacking, placement, now);
        if (!description.isEmpty() && !now.reclaimsSpace()) {
            idleWith = null; // updates the warning
            throw new IllegalArgumentException(description);
        }
        return description.isEmpty() ? "" : "the nodes reclaim disk space for the next move";
    }

    /** Returns the replica moves for which membership changes wait. */
    public Membership.CopyKeeper drain() {
        return drain;
    }

    synchronized Drain.Observation observe() {
        Placement placement = groups.placement();
        ShardMap now = observer.observe();
        return new Drain.Observation(placement, now, observer.plan(placement, now, drain.leaving()));
    }
}
