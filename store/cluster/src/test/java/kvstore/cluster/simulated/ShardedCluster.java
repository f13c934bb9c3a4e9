package kvstore.cluster.simulated;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kvstore.cluster.crossshard.ConsistentSnapshots;
import kvstore.cluster.v1.PlacedGroup;

/** Three shards of three replicas each in one {@link Simulation}, and a node that takes snapshots across them. */
final class ShardedCluster implements Closeable {
    private static final int SETTLE_STEP_MILLIS = 10;

    private final Simulation simulation;
    private final Coverage coverage;
    private final ShardNetwork network;
    private final ConsistentSnapshots snapshots;
    private final List<SimulatedShard> shards = new ArrayList<>();
    private int lastId;

    ShardedCluster(long seed, Coverage coverage) throws IOException {
        this.simulation = new Simulation(seed);
        this.coverage = coverage;
        this.network = new ShardNetwork(simulation, shards::get);
        this.snapshots = new ConsistentSnapshots(network.shards(() -> true), new SimulatedTimer(simulation));
        for (PlacedGroup placed : ShardNetwork.SLOTS.groups()) {
            shards.add(new SimulatedShard(placed, simulation, network, coverage));
        }
        simulation.runUntil(this::isSettled);
    }

    Simulation simulation() {
        return simulation;
    }

    Coverage coverage() {
        return coverage;
    }

    ShardNetwork network() {
        return network;
    }

    ConsistentSnapshots snapshots() {
        return snapshots;
    }

    List<SimulatedShard> shards() {
        return shards;
    }

    SimulatedGroup group(int shard) {
        return shards.get(shard).group();
    }

    /** Returns an unused positive number, for a client or a run. */
    int newId() {
        return ++lastId;
    }

    /** Returns the prepared parts and the decisions of all replicas. */
    Set<Object> unresolved() {
        return shards.stream().flatMap(SimulatedShard::unresolved).collect(Collectors.toSet());
    }

    /** Runs until all requests have arrived, all replicas are up to date, and no lock or decision is left. */
    boolean settlesWithin(int millis) {
        for (int passed = 0; passed < millis && !isSettled(); passed += SETTLE_STEP_MILLIS) {
            long until = simulation.now() + TimeUnit.MILLISECONDS.toNanos(SETTLE_STEP_MILLIS);
            simulation.runUntil(() -> simulation.now() >= until);
        }
        return isSettled();
    }

    private boolean isSettled() {
        return network.isIdle()
                && shards.stream()
                        .allMatch(shard -> shard.group().isUpToDate()
                                && shard.unresolved().findAny().isEmpty());
    }

    @Override
    public void close() throws IOException {
        for (SimulatedShard shard : shards) {
            shard.close();
        }
    }
}
