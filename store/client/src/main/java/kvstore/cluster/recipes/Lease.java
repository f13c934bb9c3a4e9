package kvstore.cluster.recipes;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kvstore.net.ClusterStore;
import kvstore.net.Moment;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.net.link.Workers;

/**
 * An exclusive lease: a key with a TTL that exists only as long as this program renews it. Locks, elections and
 * sessions are built on it.
 *
 * <p>The holder measures time from when it <em>sent</em> the last successful renewal, and {@link #lost} completes after
 * two thirds of the TTL. The cluster measures the full TTL from when the renewal arrived. The holder therefore has the
 * last third in which to stop before another program can acquire the key.
 *
 * <p><b>Threads.</b> Thread-safe. A background thread renews the lease.
 */
public final class Lease implements Closeable {
    private static final int RENEWALS = 6;
    private static final int ATTEMPTS = 3;

    private final ClusterStore store;
    private final byte[] key;
    private final long token;
    private final Duration timeToLive;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, Workers.named("kvstore-lease"), new ThreadPoolExecutor.DiscardPolicy()); // drops tasks after shutdown

    private final Supplier<Moment> clock;

    /** When the last successful renewal was sent. Guarded by {@code this}. */
    private Moment sent;

    private Lease(
            ClusterStore store, byte[] key, long token, Duration timeToLive, Moment sent, Supplier<Moment> clock) {
        this.store = store;
        this.key = key;
        this.token = token;
        this.timeToLive = timeToLive;
        this.sent = sent;
        this.clock = clock;
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        long pause = Math.max(1, timeToLive.toMillis() / RENEWALS);
        var _ = thread.scheduleWithFixedDelay(this::renew, pause, pause, TimeUnit.MILLISECONDS);
        watchTime();
    }

    /**
     * Acquires the key if it is free.
     *
     * @param value a value for others to read, such as the holder's name
     * @param timeToLive the time after which the key is released if this program exits without closing the lease
     * @return the lease, or empty if the key is already held
     */
    public static Optional<Lease> tryTake(ClusterStore store, byte[] key, byte[] value, Duration timeToLive)
            throws IOException {
        return tryTake(store, key, value, timeToLive, Moment::now);
    }

    static Optional<Lease> tryTake(
            ClusterStore store, byte[] key, byte[] value, Duration timeToLive, Supplier<Moment> clock)
            throws IOException {
        for (int attempt = 1; true; attempt++) {
            Moment sent = clock.get();
            UpdateResult taken = store.update(new Update().ifAbsent(key).put(key, value, timeToLive));
            if (!taken.isDone()) {
                return Optional.empty();
            }
            if (remainingNanos(timeToLive, sent, clock.get()) > 0 || attempt == ATTEMPTS) {
                return Optional.of(new Lease(store, key.clone(), taken.version(), timeToLive, sent, clock));
            }
            store.update(free(key, taken.version())); // the response was so slow that the lease is already lost
        }
    }

    /**
     * Returns the fencing token, which increases with each acquisition of the key. Send it with every request made
     * under the lease, and have the receiver reject tokens lower than the highest it has seen: a paused program may not
     * know that its lease has expired.
     */
    public long token() {
        return token;
    }

    /** Completes when the lease has ended or may end soon. Work under the lease must then stop. */
    public CompletableFuture<Void> lost() {
        return lost.copy();
    }

    public boolean isHeld() {
        return !lost.isDone() && remainingNanos() > 0;
    }

    private synchronized long remainingNanos() {
        return remainingNanos(timeToLive, sent, clock.get());
    }

    private static long remainingNanos(Duration timeToLive, Moment sent, Moment now) {
        return timeToLive.toNanos() / 3 * 2 - sent.nanosUntil(now);
    }

    private void renew() {
        Moment now = clock.get();
        // The machine was suspended: work under the lease must stop, even if no other program has the key.
        if (remainingNanos() <= 0) {
            lose();
            return;
        }
        try {
            var _ = store.updateAsync(new Update().ifVersion(key, token).touch(key, timeToLive))
                    .thenAccept(renewed -> {
                        if (renewed.isDone()) {
                            renewedAt(now);
                        } else {
                            lose();
                        }
                    }); // a failed renewal is caught by the deadline check
        } catch (IllegalStateException storeIsClosed) {
            thread.shutdown();
            lost.complete(null);
        }
    }

    private synchronized void renewedAt(Moment now) {
        if (now.nanos() - sent.nanos() > 0) {
            sent = now;
        }
    }

    /** Loses the lease if its deadline has passed, and otherwise checks again at the deadline. */
    private void watchTime() {
        long remaining = remainingNanos();
        if (remaining <= 0) {
            lose();
        } else {
            var _ = thread.schedule(this::watchTime, remaining, TimeUnit.NANOSECONDS);
        }
    }

    /** Does not release the key, because the program needs the rest of the TTL to stop. */
    private void lose() {
        thread.shutdown();
        lost.complete(null);
    }

    private static Update free(byte[] key, long token) {
        return new Update().ifVersion(key, token).delete(key);
    }

    /** Releases the key. If the lease is already lost, the key is left to expire instead. */
    @Override
    public void close() throws IOException {
        thread.shutdownNow();
        if (lost.complete(null)) {
            store.update(free(key, token));
        }
    }
}
