package kvstore.raft.sim;

import java.util.function.Consumer;
import kvstore.raft.Status;

/**
 * Compacts a node's log immediately after a message has advanced its commit index. Some states last only for one round
 * trip, such as that of a joining node before it receives the joint entry, and periodic snapshots rarely hit them.
 */
final class EagerSnapshots {
    private final SimulatedCluster world;
    private final RandomStream draw;
    private final int percent;

    EagerSnapshots(long seed, Profile profile, SimulatedCluster world) {
        this.world = world;
        this.draw = new RandomStream(seed, 8);
        this.percent = Fault.EAGER_SNAPSHOTS.draw(seed, profile);
    }

    /** Passes a delivery to {@code executor}, possibly followed by a snapshot of the receiver. */
    void deliver(Step.Deliver delivery, Consumer<Step> executor) {
        long before = commitIndex(delivery.to());
        executor.accept(delivery);
        if (commitIndex(delivery.to()) > before && world.failure().isEmpty() && draw.percent(percent)) {
            executor.accept(new Step.Compact(delivery.to()));
        }
    }

    private long commitIndex(String node) {
        Status status = world.host(node).status();
        return status == null ? 0 : status.commit();
    }
}
