package kvstore.cluster.simulated;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.cluster.simulated.Coverage.Situation;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.LockTable;
import kvstore.cluster.v1.Decision;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Prepared;
import kvstore.net.v1.Event;

/** A {@link SimulatedGroup} that owns a range of slots. Observes every log entry that its replicas apply. */
final class SimulatedShard implements Closeable {
    /** So large that only faults flush. The timing of a background flush would decide what a kill loses. */
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemtableBytes(1 << 20);

    /** A shard's initial data counts as the entry with index 1. */
    private static final int INITIAL_TERMS = 2;

    /** The initial disks by group ID, which are cheaper to copy than to create. */
    private static final Map<String, NodeDisk> DISKS = new ConcurrentHashMap<>();

    /** A change of a key, and the time at which the first replica applied it. */
    record Applied(Event event, long nanos) {}

    private record Locks(List<Prepared> prepared, List<Decision> decisions) {}

    private final Simulation simulation;
    private final ShardNetwork network;
    private final Coverage coverage;
    private final Map<String, ShardServer> servers = new TreeMap<>();
    private final Map<Long, Locks> locksByIndex = new HashMap<>();
    private final List<Applied> applied = new ArrayList<>();
    private final SimulatedGroup group;
    private long revision;

    SimulatedShard(PlacedGroup placed, Simulation simulation, ShardNetwork network, Coverage coverage)
            throws IOException {
        this.simulation = simulation;
        this.network = network;
        this.coverage = coverage;
        NodeDisk disk = DISKS.computeIfAbsent(placed.getGroup(), id -> initialDisk(placed));
        SimulatedNode.Setup setup = new SimulatedNode.Setup(placed.getGroup(), OPTIONS, disk::killed, this::started);
        this.group = new SimulatedGroup(simulation, setup, INITIAL_TERMS);
    }

    private static NodeDisk initialDisk(PlacedGroup placed) {
        try {
            return SimulatedNode.diskOf(placed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void started(SimulatedNode node) {
        if (servers.put(node.id(), new ShardServer(node, network, coverage)) != null) {
            coverage.count(Situation.RESTART);
        }
        AtomicInteger installs = new AtomicInteger(node.copies());
        node.member().whenAdvanced(() -> {
            if (installs.getAndSet(node.copies()) < node.copies()
                    && !LockTable.of(node.store()).isEmpty()) {
                coverage.count(Situation.SNAPSHOT_INSTALL_WITH_LOCKS);
            }
            compareLocks(node);
            collectChanges(node.store());
        });
    }

    /** Compares the replicas at every log index, because no lock is left at the end of a run. */
    private void compareLocks(SimulatedNode node) {
        Locks locks = new Locks(
                LockTable.of(node.store()).prepared(),
                LockTable.of(node.store()).decisions());
        Locks first = locksByIndex.putIfAbsent(node.member().applied(), locks);
        if (first != null && !first.equals(locks)) {
            throw new AssertionError("the same log has made different locks: " + first + " and " + locks);
        }
    }

    private void collectChanges(GroupStore store) {
        if (store.progress().getExpiryLagMillis() > 0) {
            coverage.count(Situation.DELAYED_EXPIRY);
        }
        if (store.changes().last() > revision) {
            // A flush discards the history. Any other gap fails the comparison with the acknowledged changes.
            store.changes().after(revision, Integer.MAX_VALUE).orElse(List.of()).stream()
                    .flatMap(change -> change.events().stream())
                    .forEach(event -> applied.add(new Applied(event, simulation.now())));
            revision = store.changes().last();
        }
    }

    SimulatedGroup group() {
        return group;
    }

    /** Returns the latest process of a node, which may have been killed. */
    ShardServer server(String id) {
        return Objects.requireNonNull(servers.get(id), id);
    }

    /** Returns the puts, deletes and expiries in the shard's log. */
    List<Applied> applied() {
        return applied;
    }

    /** Returns the prepared parts and the decisions of all replicas. */
    Stream<Object> unresolved() {
        return servers.values().stream()
                .map(server -> server.member().locks())
                .flatMap(locks -> Stream.<Object>concat(locks.prepared().stream(), locks.decisions().stream()));
    }

    @Override
    public void close() throws IOException {
        group.close();
    }
}
