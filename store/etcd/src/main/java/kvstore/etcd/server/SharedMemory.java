package kvstore.etcd.server;

import kvstore.net.link.Lease;
import kvstore.net.link.Leases;
import kvstore.net.link.MemoryBudget;

/**
 * The part of the node's {@link MemoryBudget} that etcd calls hold. Their large reads take turns with the requests of the
 * other protocols. Small calls and writes do not wait for those, as small requests never do.
 *
 * <p>Not thread-safe; {@link CallMemory} guards it.
 */
final class SharedMemory {
    private final MemoryBudget budget;
    private final Lease held;

    /** The place of the first queued read in the budget's queue. */
    private final Lease turn;

    private long heldBytes;
    private long turnBytes;
    private volatile boolean hasTurn;

    SharedMemory(Leases leases) {
        this.budget = leases.budget();
        this.held = leases.forWork();
        this.turn = leases.forWork();
    }

    void hold(long bytes) {
        heldBytes = bytes;
        held.hold(bytes);
    }

    /** Returns whether large reads may take more memory without overtaking another protocol's request. */
    boolean hasRoom(long moreBytes) {
        return held.tryHold(heldBytes + moreBytes);
    }

    /** Like {@link #hasRoom}, but queues for the memory if it is short. Call again periodically. */
    boolean takeTurn(long bytes) {
        if (turnBytes == 0 && !hasRoom(bytes)) {
            turnBytes = bytes;
            turn.await(bytes, () -> hasTurn = true);
        }
        return turnBytes == 0 || hasTurn;
    }

    /** Leaves the queue, after the read has been charged or has given up. */
    void endTurn() {
        if (turnBytes > 0) {
            turn.await(0, () -> {});
            turnBytes = 0;
            hasTurn = false;
        }
    }

    /** Returns how many bytes the first waiting request of any protocol lacks. */
    long shortfall() {
        return budget.shortfall();
    }
}
