package kvstore.net;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * A stream of changes to a key or key prefix. Each change is reported exactly once, and the changes of a key are
 * reported in order.
 *
 * <p><b>Errors.</b> After a lost connection, the watch resumes on a new one. If the cluster no longer retains all
 * missed changes, the watch reports a {@link WatchNews#isReset reset}, followed by all current entries.
 *
 * <p><b>Threads.</b> One thread reads; any thread may close it.
 */
public interface Watch extends Closeable {
    /**
     * Waits for the next changes.
     *
     * @throws IOException if the server does not support the watch
     * @throws IllegalStateException if the watch is closed, even during the call
     */
    WatchNews next() throws IOException, InterruptedException;

    /** Like {@link #next()}, but returns an empty result if no change arrives within the timeout. */
    Optional<WatchNews> next(Duration atMost) throws IOException, InterruptedException;

    /**
     * Returns the position of this watch, from which another watch can resume, even in another process: see {@link
     * WatchQuery#after}. Empty until all current entries have been reported.
     */
    Optional<String> cursor();

    @Override
    void close();
}
