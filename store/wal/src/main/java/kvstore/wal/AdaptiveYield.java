package kvstore.wal;

import java.util.function.LongSupplier;

/**
 * Adaptive yielding for a thread that waits for another thread: yields only while yields return quickly.
 *
 * <p>If all threads are writers, each soon blocks too, and a yield returns within microseconds. A CPU-bound thread,
 * such as a reader of in-memory data, keeps the core for milliseconds. On two cores, four writers running beside two
 * such readers wrote 3,000 to 34,000 entries per second with unconditional yields, and 90,000 to 120,000 with this
 * class. If a yield takes over 1 ms, waiters park instead of yielding for ten times that long, because the scheduler
 * favors a woken thread over threads that never sleep.
 *
 * <p><b>Threads.</b> Thread-safe. One thread's slow yield suspends yielding for all threads.
 */
final class AdaptiveYield {
    /**
     * Threshold for a slow yield: longer than many short runs of other threads, shorter than a CPU-bound thread's time
     * slice.
     */
    private static final long LONG_NANOS = 1_000_000;

    private static final int PAUSE = 10;

    private final LongSupplier clock;
    private final Runnable yieldAction;

    /** The time at which yielding resumes. */
    private volatile long next;

    @SuppressWarnings("ThreadPriorityCheck") // yields to the threads it waits for; affects only performance
    AdaptiveYield() {
        this(() -> System.nanoTime(), Thread::yield); // controlled schedules cannot intercept System::nanoTime
    }

    /** @param clock a nanosecond clock with an arbitrary origin */
    AdaptiveYield(LongSupplier clock, Runnable yieldAction) {
        this.clock = clock;
        this.yieldAction = yieldAction;
        this.next = clock.getAsLong();
    }

    /** Yields and returns {@code true}, or returns {@code false} immediately if a recent yield was slow. */
    boolean tryYield() {
        long before = clock.getAsLong();
        if (before - next < 0) {
            return false;
        }
        yieldAction.run();
        long after = clock.getAsLong();
        if (after - before > LONG_NANOS) {
            next = after + PAUSE * (after - before);
        }
        return true;
    }
}
