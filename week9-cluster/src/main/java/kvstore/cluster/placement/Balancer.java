package kvstore.cluster.placement;

import static kvstore.cluster.contacts.TimingOption.DOWN_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.MAINTENANCE_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.MAX_SHARD_START_INTERVAL;

import io.grpc.Context;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.members.Membership;
import kvstore.cluster.peers.Forwarder;
import kvstore.cluster.peers.LeaderOnly;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.v1.BalanceReply;
import kvstore.cluster.v1.BalanceRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.hashing.ReplicaHost;
import kvstore.hashing.ReplicaPlacement;
import kvstore.net.v1.Flush;
import kvstore.net.v1.Request;

/**
 * Shards the cluster's data and assigns replicas to nodes. Runs on the leader of the first group. Only one replica
 * moves at a time, so rebalancing can be interrupted at any point and continued by another leader.
 *
 * <p>Thread-safe.
 */
public final class Balancer implements Membership.CopyKeeper {
    /** The minimum {@link NodeStatus#getLogVersion} of a node that supports starting shards incrementally. */
    private static final int LOG_VERSION = 2;

    private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long PAUSE_MILLIS = 500;
    private static final long MEGABYTE = 1 << 20;

    /**
     * The interval between shard starts, as a multiple of the last start's duration. Keeps the share of blocked writes
     * small.
     */
    private static final int REST_AFTER_BEGINNING = 5;

    private final HostedGroups groups;
    private final Forwarder forwarder;
    private final ClusterTiming timing;

    /** Nodes that are being drained and receive no new replicas. */
    private final Set<String> leaving = ConcurrentHashMap.newKeySet();

    /** Each node's last reported zone, which is kept while the node is unreachable. */
    private final Map<String, String> zones = new ConcurrentHashMap<>();

    private long lookedNanos = System.nanoTime() - LOOK_AGAIN_NANOS;

    /** When this node last started shards. */
    private long begunNanos = lookedNanos;

    /** How long those shards took to elect leaders; 0 until that is known. */
    private long beginningNanos;

    /** When each node last responded and each shard last had a leader, since this node became the leader. */
    private final LastSeen seen;

    private List<Member> evenWith = List.of();
    private Placement even = Placement.getDefaultInstance();

    public Balancer(HostedGroups groups, Forwarder forwarder) {
        this.groups = groups;
        this.forwarder = forwarder;
        this.timing = groups.first().member().timing();
        this.seen = new LastSeen(timing.get(DOWN_TIMEOUT), System::nanoTime);
    }

    private HostedGroup first() {
        return groups.first();
    }

    /** Shards the data unless it is already sharded, and returns the progress of rebalancing. */
    public BalanceReply balance(BalanceRequest request) throws IOException {
        return first().leader()
                .run(
                        "cannot shard the data across the nodes",
                        request.getForwarded(),
                        () -> {
                            if (groups.placement().getVersion() == 0) {
                                divide();
                            }
                            return progress();
                        },
                        leading -> leading.balance(
                                request.toBuilder().setForwarded(true).build()));
    }

    private synchronized void divide() throws IOException {
        if (groups.placement().getVersion() > 0) {
            return;
        }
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
        begin(groups.placement(), NewGroups.on(voters, holders(voters, shards(nodes)), PlacementPlan.COPIES));
    }

    /** The shards start as hard links to the old tables, whose space is freed only when the last shard has compacted. */
    static void requireCanShard(NodeStatus node) {
        String name = NodeIds.nameOf(node.getNode());
        if (node.getLogVersion() < LOG_VERSION) {
            throw new IllegalArgumentException(
                    "node " + name + " runs an older version, which does not support sharding; upgrade it first");
        }
        long missingBytes = node.getDiskBytes() - node.getDiskFreeBytes();
        if (node.getDiskSizeBytes() > 0 && missingBytes > 0) {
            throw new IllegalArgumentException("sharding needs space for a second copy of the data; free up "
                    + ((missingBytes + MEGABYTE - 1) / MEGABYTE) + " MB on node " + name + ", or enlarge its disk");
        }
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

    /** Starts the next replica move once the previous one has finished. Call periodically. */
    public synchronized void look() throws IOException {
        Placement placement = groups.placement();
        List<Member> nodes = first().member().members();
        if (!first().member().leads()) {
            seen.forget();
            return;
        }
        boolean quiet = nodes.equals(evenWith) && placement.equals(even) && leaving.isEmpty();
        if (placement.getVersion() == 0 || quiet || System.nanoTime() - lookedNanos < LOOK_AGAIN_NANOS) {
            return;
        }
        lookedNanos = System.nanoTime();
        ShardMap now = shards(nodes);
        if (!Bootstrap.waiting(placement).isEmpty()) {
            beginNext(placement, now);
            return;
        }
        PlacementPlan plan = plan(placement, nodes, now);
        Optional<List<List<String>>> repair = plan.repair();
        if (repair.isPresent()) {
            place(placement, withNodes(placement, repair.get()));
        } else if (!plan.isMoving()) {
            makeEven(placement, nodes, plan);
        }
    }

    private void makeEven(Placement placement, List<Member> nodes, PlacementPlan plan) throws IOException {
        boolean zonesAreKnown = nodes.stream()
                .map(Member::getId)
                .allMatch(node -> zones.containsKey(node) || plan.away().contains(node));
        if (!zonesAreKnown) {
            return;
        }
        Optional<List<List<String>>> next = plan.even();
        if (next.isPresent()) {
            if (plan.missing(next.get()).isEmpty()) {
                place(placement, withNodes(placement, next.get()));
            }
        } else if (Bootstrap.haveStarted(placement)) {
            place(placement, placement.getGroupsList()); // a version bump marks sharding as complete
        } else if (plan.isSettled()) {
            evenWith = nodes;
            even = placement;
        }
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

    private ShardMap shards(List<Member> nodes) {
        ShardMap now = ShardMap.of(nodes, first().member().contacts());
        List<String> ids = nodes.stream().map(Member::getId).toList();
        zones.putAll(now.zones());
        zones.keySet().retainAll(ids);
        List<PlacedGroup> all = groups.placement().getGroupsList();
        List<PlacedGroup> waiting = Bootstrap.waiting(groups.placement());
        seen.look(
                Stream.concat(ids.stream(), all.stream().map(PlacedGroup::getGroup))
                        .toList(),
                Stream.concat(
                                now.zones().keySet().stream(),
                                all.stream()
                                        .filter(group -> now.hasLeader(group) || waiting.contains(group))
                                        .map(PlacedGroup::getGroup))
                        .toList());
        return now;
    }

    private PlacementPlan plan(Placement placement, List<Member> nodes, ShardMap now) {
        return new PlacementPlan(
                placement.getGroupsList().stream()
                        .map(group -> new PlacementPlan.Group(
                                group.getNodesList(),
                                now.nodesOf(group),
                                now.hasLeader(group),
                                !now.hasLeader(group) && seen.isAway(group.getGroup())))
                        .toList(),
                holders(nodes, now),
                now.zones().keySet(),
                nodes.stream().map(Member::getId).filter(seen::isAway).collect(Collectors.toSet()));
    }

    private List<ReplicaHost> holders(List<Member> nodes, ShardMap now) {
        return nodes.stream()
                .map(Member::getId)
                .filter(node -> !leaving.contains(node))
                .map(node -> new ReplicaHost(
                        node, zones.getOrDefault(node, now.zones().getOrDefault(node, ""))))
                .toList();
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
        List<Member> nodes = first().member().members();
        ShardMap now = shards(nodes);
        Placement placement = groups.placement();
        List<PlacedGroup> waiting = Bootstrap.waiting(placement);
        String waitingFor = now.unfinished(placement);
        int left = waiting.size() + (waitingFor.isEmpty() ? 0 : 1);
        if (waitingFor.isEmpty() && !waiting.isEmpty()) {
            waitingFor = ShardMap.name(waiting.get(0)) + " get a leader of their own";
        }
        PlacementPlan plan = plan(placement, nodes, now);
        List<List<String>> placed = plan.wanted();
        for (Optional<List<List<String>>> next = plan.even();
                next.isPresent();
                next = ReplicaPlacement.next(placed, plan.holders(), PlacementPlan.COPIES)) {
            Optional<String> missing = plan.missing(next.get());
            if (waitingFor.isEmpty() && missing.isPresent()) {
                waitingFor = NodeIds.nameOf(missing.get()) + " is unreachable, but must receive a replica";
            }
            placed = next.get();
            left++;
        }
        if (left > 0) {
            evenWith = List.of(); // a node may have changed its zone since the last check
        }
        return BalanceReply.newBuilder()
                .setGroups(placement.getGroupsCount())
                .setCopies(Math.min(PlacementPlan.COPIES, nodes.size()))
                .setMovesLeft(left)
                .setWaitingFor(waitingFor)
                .setEven(left == 0)
                .build();
    }

    /** Moves all replicas off a node so that it can leave without loss. It receives no new replicas meanwhile. */
    @Override
    public <T> T empty(String node, LeaderOnly.Work<T> leave) throws IOException {
        try {
            awaitCopies(node);
            return leave.run();
        } finally {
            leaving.remove(node);
        }
    }

    @Override
    public void awaitCopies() throws IOException {
        awaitCopies("");
    }

    /** @param without the node to drain; empty if none */
    private void awaitCopies(String without) throws IOException {
        while (groups.placement().getVersion() > 0) {
            if (Context.current().isCancelled()) {
                throw new IOException("the request was cancelled before the replicas had moved");
            }
            if (!without.isEmpty()) {
                leaving.add(without); // re-add: a concurrent request for this node may have removed the entry
            }
            first().member().writeNothing(); // fails if this node has been deposed without knowing it
            if (haveCopies(without)) {
                return;
            }
            RetryDelay.millis(PAUSE_MILLIS, "the replicas had moved");
        }
    }

    private synchronized boolean haveCopies(String without) throws IOException {
        Placement placement = groups.placement();
        List<Member> nodes = first().member().members();
        PlacementPlan plan = plan(placement, nodes, shards(nodes));
        for (int i = 0; i < placement.getGroupsCount(); i++) {
            PlacementPlan.Group group = plan.groups().get(i);
            if (group.lost() && group.concerns(without)) {
                throw new IOException(ShardMap.name(placement.getGroups(i)) + " cannot leave " + NodeIds.nameOf(without)
                        + ", because they have no leader; 'kv cluster status' says who is missing");
            }
        }
        return Bootstrap.waiting(placement).isEmpty() && plan.isDone();
    }
}
