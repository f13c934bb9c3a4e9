package kvstore.wal;

import java.util.concurrent.atomic.AtomicReference;
import kvstore.WritesStoppedException;
import org.jspecify.annotations.Nullable;

/**
 * Fail-stop latch: records the first I/O failure on the write path and rejects all later writes. After a failed write
 * or fsync the state of the file is unknown, and a second fsync may report success for data that the operating system
 * has already dropped. Nothing is therefore retried until the store is reopened and recovers from the actual file
 * contents.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class FailureLatch {
    private final AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();

    /** Throws if a failure has been recorded. */
    public void check() throws WritesStoppedException {
        Throwable failure = firstFailure.get();
        if (failure != null) {
            throw new WritesStoppedException(failure);
        }
    }

    /** Stops all writes. Only the first failure is recorded. */
    public void fail(Throwable failure) {
        firstFailure.compareAndSet(null, failure);
    }

    public boolean failed() {
        return firstFailure.get() != null;
    }
}
