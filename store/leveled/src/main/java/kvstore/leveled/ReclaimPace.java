package kvstore.leveled;

import java.util.concurrent.TimeUnit;

/**
 * A token bucket for the compactions that drop tombstones under load. Tombstones do not show how large the deleted values
 * are, so such a compaction may rewrite much and free little. Those that do may take a tenth of the time, after a burst.
 * Used only by the compaction thread.
 */
final class ReclaimPace {
    private static final int PAUSE_FACTOR = 10;

    /** Allows six seconds of work, in which tombstones reach the level where they free space. */
    private static final long BURST_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The time by which the pauses for all past work have elapsed. */
    private long paidNanos;

    ReclaimPace(long nowNanos) {
        this.paidNanos = nowNanos;
    }

    boolean allows(long nowNanos) {
        return paidNanos - nowNanos < BURST_NANOS;
    }

    /** Records a compaction. It is free if it has freed a quarter of its input. */
    void record(long startNanos, long endNanos, long inputBytes, long freedBytes) {
        if (freedBytes < inputBytes / 4) {
            paidNanos = startNanos + Math.max(0, paidNanos - startNanos) + PAUSE_FACTOR * (endNanos - startNanos);
        }
    }
}
