package kvstore.cluster.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the first failure to apply a log entry to Ratis, and rejects all later entries.
 *
 * <p>The failure is normally thrown, which makes Ratis shut the member down. But a shutdown waits until all committed
 * entries are applied, and an exception during that wait would make it wait forever. So once the member is closing,
 * the failure is returned in a future instead. The rejected entries stay in the log, and are applied after a restart.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ApplyFailure {
    private static final Logger LOG = LoggerFactory.getLogger(ApplyFailure.class);

    private volatile @Nullable Throwable failure;
    private boolean closing;

    /** Applies an entry, unless an earlier one has failed. */
    <T> CompletableFuture<T> guard(Supplier<CompletableFuture<T>> apply) {
        Throwable earlier = failure;
        if (earlier != null) {
            return CompletableFuture.failedFuture(earlier);
        }
        try {
            return apply.get();
        } catch (RuntimeException | Error e) {
            synchronized (this) {
                failure = e;
                if (!closing) {
                    throw e;
                }
            }
            LOG.warn("cannot apply a log entry during the shutdown; the next start retries it: {}", e.getMessage());
            return CompletableFuture.failedFuture(e);
        }
    }

    boolean hasOccurred() {
        return failure != null;
    }

    /** Stops throwing failures, and returns whether one has already occurred. */
    synchronized boolean beginClose() {
        closing = true;
        return hasOccurred();
    }
}
