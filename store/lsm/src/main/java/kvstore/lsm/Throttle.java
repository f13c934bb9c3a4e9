package kvstore.lsm;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.TransactionTimeoutException;
import kvstore.base.FlightRecording;
import kvstore.codec.Deadline;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * Write stalls: first delays and then blocks writers when flushes fall behind. This bounds memory to a few memtables,
 * and spreads the delay over many writes before a long stall becomes necessary. Delays requested by the table layer,
 * when its background work falls behind, are applied in the same way.
 *
 * <p>Each commit group waits for the delay incurred by earlier groups, not for its own. Whether a write would wait is
 * therefore known in advance, and non-blocking writers can retry later (see {@link #isReady}).
 *
 * <p><b>Threads.</b> Only the commit leader is throttled; any thread may query the state.
 */
final class Throttle {
    /** Writers are delayed at this many frozen memtables, and blocked if the active memtable is full as well. */
    static final int MAX_FROZEN = 2;

    private static final String ALL_FULL = "all memtables are full";

    private static final long SLOWED_STEP_BYTES = 256 << 10;

    /** Bytes written between calls of {@link TableLayer#delayNanos}, which keeps their overhead negligible. */
    private static final long LOOK_BYTES = 16 << 10;

    private static final long SLOWED_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Flusher flusher;
    private final TableLayer tables;
    private final StoreListener listener;
    private long bytesSinceStep;
    private long bytesSinceLook;
    private long owedNanos;
    private String reason = "";

    /** Whether the next group has to wait until {@link #nextAt}. */
    private volatile boolean owes;

    private volatile long nextAt;
    private volatile long slowedNanos;
    private volatile long heldNanos;

    Throttle(Flusher flusher, TableLayer tables, StoreListener listener) {
        this.flusher = flusher;
        this.tables = tables;
        this.listener = listener;
    }

    /** Returns whether a commit group can be written without waiting. */
    boolean isReady(ReadView current, long memtableBytes) {
        return !isFull(current, memtableBytes) && (!owes || System.nanoTime() - nextAt >= 0);
    }

    private static boolean isFull(ReadView current, long memtableBytes) {
        return current.frozen().size() >= MAX_FROZEN && current.active().usedBytes() >= memtableBytes;
    }

    /** Waits until a commit group can be written without waiting, or throws at the deadline. */
    void awaitReady(CurrentView view, MemtableLimit room, @Nullable Deadline deadline) throws IOException {
        if (owes) {
            if (deadline != null && nextAt - System.nanoTime() > deadline.remainingNanos()) {
                deadline.parkUntil(() -> false);
                throw new TransactionTimeoutException(deadline.timeout());
            }
            payFor(view.peek().frozen().size());
        }
        if (isFull(view.peek(), room.limitBytes())) {
            hold(deadline);
        }
    }

    /**
     * Waits for the delay incurred by earlier groups: 1 ms per {@link #SLOWED_STEP_BYTES} written while flushes were
     * behind, plus the delay requested by the table layer.
     */
    void slow(int frozen, long bytes) {
        if (owes) {
            payFor(frozen);
        }
        countForTables(bytes);
        if (frozen < MAX_FROZEN) {
            bytesSinceStep = 0;
            return;
        }
        bytesSinceStep += bytes;
        if (bytesSinceStep >= SLOWED_STEP_BYTES) {
            owe(SLOWED_STEP_NANOS * (bytesSinceStep / SLOWED_STEP_BYTES), "flushes are behind");
            bytesSinceStep %= SLOWED_STEP_BYTES;
        }
    }

    /** Accumulates the table layer's delays until they are long enough for a timed wait. */
    private void countForTables(long bytes) {
        bytesSinceLook += bytes;
        if (bytesSinceLook < LOOK_BYTES) {
            return;
        }
        owedNanos += tables.delayNanos(bytesSinceLook);
        bytesSinceLook = 0;
        if (owedNanos >= SLOWED_STEP_NANOS) {
            owe(owedNanos, "compaction is behind");
            owedNanos = 0;
        }
    }

    private void owe(long nanos, String why) {
        nextAt = (owes ? nextAt : System.nanoTime()) + nanos;
        reason = why;
        owes = true;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the leader updates it
    private void payFor(int frozen) {
        long nanos = nextAt - System.nanoTime();
        if (nanos > 0) {
            slowedNanos += pause(nanos, reason, frozen);
        }
        owes = false;
    }

    /** Parks the thread and returns the time that actually elapsed. */
    private long pause(long nanos, String why, int frozen) {
        @Nullable WriteStallEvent event = FlightRecording.hasBegun() ? WriteStallEvent.begun() : null;
        long start = System.nanoTime();
        LockSupport.parkNanos(nanos);
        long taken = System.nanoTime() - start;
        if (event != null) {
            event.ended(why, frozen);
        }
        listener.happened(new StoreEvent.WritersWaited(why, taken));
        return taken;
    }

    /** Blocks until another memtable may be frozen, or throws at the deadline. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the leader updates it
    void hold(@Nullable Deadline deadline) throws IOException {
        @Nullable WriteStallEvent event = FlightRecording.hasBegun() ? WriteStallEvent.begun() : null;
        long start = System.nanoTime();
        boolean inTime = flusher.awaitAtMost(MAX_FROZEN - 1, deadline);
        long taken = System.nanoTime() - start;
        heldNanos += taken;
        if (event != null) {
            event.ended(ALL_FULL, MAX_FROZEN);
        }
        listener.happened(new StoreEvent.WritersWaited(ALL_FULL, taken));
        if (deadline != null && !inTime) {
            throw new TransactionTimeoutException(deadline.timeout());
        }
    }

    long slowedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(slowedNanos);
    }

    long heldMillis() {
        return TimeUnit.NANOSECONDS.toMillis(heldNanos);
    }
}
