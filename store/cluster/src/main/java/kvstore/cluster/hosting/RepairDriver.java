package kvstore.cluster.hosting;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import kvstore.CorruptionException;
import kvstore.base.Reasons;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.v1.Damage;
import kvstore.io.internal.BackgroundThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one replica from damaged to intact: it schedules the attempts, backs off after a failure, and reports the
 * progress. The caller supplies the {@link Remedy}, which depends on whether the replica runs. A driver outlives the
 * restarts of its replica.
 *
 * <p><b>Threads.</b> One thread at a time reports damage and starts attempts; any thread may read.
 */
public final class RepairDriver implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(RepairDriver.class);
    private static final Executor REPAIRS = BackgroundThreads.named("kvstore-repair");
    private static final String PENDING = "it will be repaired automatically";
    private static final long POLL_MILLIS = 100;

    private final String group;
    private final ClusterTiming timing;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final RepairHistory history;
    private final CompletableFuture<?> closing = new CompletableFuture<>();
    private volatile CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);
    private volatile @Nullable CorruptionException damage;
    private volatile String progress = PENDING;

    /** One attempt to end the damage. */
    @FunctionalInterface
    public interface Remedy {
        /**
         * Returns true if files have been replaced, and false if they have proved to be intact.
         *
         * @param cancelled completes when the driver is closed
         * @throws IOException with a message for the operator, if the damage remains
         */
        boolean apply(CompletableFuture<?> cancelled) throws IOException;
    }

    RepairDriver(String group, ClusterTiming timing) {
        this(group, timing, REPAIRS, System::nanoTime);
    }

    public RepairDriver(String group, ClusterTiming timing, Executor executor, LongSupplier nanoTime) {
        this.group = group;
        this.timing = timing;
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.history = new RepairHistory(group, timing, nanoTime);
    }

    public void begin(CorruptionException found) {
        LOG.error("the replica of group {} is damaged: {}", group, found.getMessage());
        damage = found;
    }

    /** Ends the damage, if there is any. */
    void end(boolean isRepair) {
        CorruptionException ended = damage;
        damage = null;
        progress = PENDING;
        if (ended != null && isRepair) {
            history.repaired(ended);
        }
    }

    /** Starts an attempt in the background, unless the replica is intact, or an attempt is running or was too recent. */
    public void attemptIfDue(Remedy remedy) {
        if (!isAttempting() && damage != null && history.isDue()) {
            attempt = CompletableFuture.runAsync(() -> attempt(remedy), executor);
        }
    }

    /** Makes the next attempt on the calling thread, and returns whether it has succeeded. */
    boolean attemptWhenDue(Remedy remedy) throws IOException {
        while (!history.isDue()) {
            RetryDelay.millis(POLL_MILLIS, "the replica was repaired");
        }
        attempt(remedy);
        return damage == null;
    }

    private void attempt(Remedy remedy) {
        long started = nanoTime.getAsLong();
        String before = progress;
        try {
            end(remedy.apply(closing));
        } catch (IOException | RuntimeException | Error e) {
            history.failed(started);
            progress = Reasons.of(e);
            if (!progress.equals(before)) {
                LOG.warn("the replica of group {} is still damaged: {}", group, progress);
            }
        }
    }

    boolean isAttempting() {
        return !attempt.isDone();
    }

    public Optional<CorruptionException> damage() {
        return Optional.ofNullable(damage);
    }

    /** Returns the state of the repair, with a suggested action if it cannot proceed. */
    String progress() {
        return progress;
    }

    void setProgress(String progress) {
        this.progress = progress;
    }

    Damage.Builder describe(CorruptionException found) {
        return Damage.newBuilder().setFile(found.file().toString()).setRepair(progress);
    }

    ClusterTiming timing() {
        return timing;
    }

    public RepairHistory history() {
        return history;
    }

    /** Cancels the attempt and waits for it, so that it writes nothing afterwards. */
    @Override
    public void close() {
        closing.complete(null);
        attempt.join();
    }
}
