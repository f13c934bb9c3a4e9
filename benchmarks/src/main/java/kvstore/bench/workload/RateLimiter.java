package kvstore.bench.workload;

import java.util.concurrent.locks.LockSupport;

/** Rate limiter for one thread. A thread that falls behind schedule runs unthrottled until it catches up. */
final class RateLimiter {
    private final double nanosEach;
    private final long started = System.nanoTime();

    /** @param perSecond operations per second, or 0 for no limit */
    RateLimiter(int perSecond) {
        this.nanosEach = perSecond == 0 ? 0 : 1e9 / perSecond;
    }

    /** Blocks until the operation with the given zero-based index is due. */
    void await(long operation) {
        if (nanosEach == 0) {
            return; // avoids reading the clock
        }
        long due = dueNanos(operation);
        for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime()) {
            LockSupport.parkNanos(early);
        }
    }

    /** Returns the {@link System#nanoTime} at which an operation is due. Without a limit, all are due at the start. */
    long dueNanos(long operation) {
        return started + (long) (operation * nanosEach);
    }
}
