package kvstore.cluster.group;

import java.io.Closeable;

/** A group member's clock and scheduler, which tests can replace. */
public interface Timer extends Closeable {
    /** As {@link System#nanoTime}. */
    long nanoTime();

    /** Schedules a task. Returns false after {@link #close}, when no more tasks run. */
    boolean after(long millis, Runnable work);

    /**
     * As {@link #after}, for a periodic task. It may run early, so that all tasks with this period share one wake-up.
     */
    default boolean atNextTick(long periodMillis, Runnable work) {
        return after(periodMillis, work);
    }

    @Override
    void close();
}
