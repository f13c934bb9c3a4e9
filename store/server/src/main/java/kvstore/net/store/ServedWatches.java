package kvstore.net.store;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kvstore.Cursor;
import kvstore.Limits;
import kvstore.net.Slots;
import kvstore.net.StoreService;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.Workers;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchRequest;
import kvstore.net.watches.WatchedKeys;
import kvstore.net.watches.Watches;
import kvstore.txn.Lagged;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watches of a served store. {@link Watches} delivers the events. Each new watch also scans its range for keys with
 * a TTL, because the store does not report expirations.
 *
 * <p><b>Threads.</b> Any.
 */
public final class ServedWatches implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ServedWatches.class);

    /** The expiry polling interval. A key expires on time, but its event may be delayed by up to this much. */
    private static final long LOOK_MILLIS = 100;

    /** Keys scanned per task, so that other tasks get a turn. */
    private static final int ENTRIES_AT_ONCE = 1_000;

    private final ServedChanges changes;

    /** A dedicated pool, because its tasks may block on a write. */
    private final ExecutorService readers = Workers.few("kv-watch-read");

    private final Watches watches;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Workers.named("kv-expire"));

    public ServedWatches(ServedChanges changes) {
        this.changes = changes;
        this.watches = new Watches(changes, Limits.MAX_KEY_BYTES, readers);
        var _ = clock.scheduleWithFixedDelay(
                () -> Callbacks.run(changes::lookAtClock), LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** As {@link StoreService#watch}. */
    public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
        Served watch = new Served(request, WatchedKeys.of(request, Limits.MAX_KEY_BYTES), client);
        readers.execute(watch::begin);
        return watch;
    }

    @Override
    public void close() {
        clock.shutdown();
        watches.close();
        Workers.close(readers);
    }

    /**
     * One client's watch. It starts on a pool thread, because the caller's thread must not block on a write in
     * progress.
     */
    private final class Served implements WatchReceiver.Source {
        private final WatchRequest request;
        private final WatchedKeys keys;
        private final WatchReceiver client;

        // Guarded by this.
        private WatchReceiver.@Nullable Source source;
        private boolean closed;

        Served(WatchRequest request, WatchedKeys keys, WatchReceiver client) {
            this.request = request;
            this.keys = keys;
            this.client = client;
        }

        void begin() {
            try {
                Cursor current = changes.follow(keys);
                synchronized (this) {
                    if (closed) {
                        changes.unfollow(keys);
                    } else {
                        source = watches.watch(resumable(), Slots.COUNT, client);
                    }
                }
                findExpiring(current);
            } catch (IOException | RuntimeException e) {
                client.fail(Failures.of(e)); // no failover: only this server has the data
            }
        }

        /**
         * Returns the request, with an empty cursor if expiries after its position may be missing. The watch then
         * starts with a reset.
         */
        private WatchRequest resumable() {
            boolean gap = request.getAfter().getRevisionsList().stream()
                    .anyMatch(position -> position.getGroup().equals(changes.group())
                            && !changes.expirations().isTrackedSince(keys, position.getRevision()));
            return gap
                    ? request.toBuilder()
                            .setAfter(WatchCursor.getDefaultInstance())
                            .build()
                    : request;
        }

        /** Scans the keys that existed when the watch began for deadlines, one slice per task. */
        private void findExpiring(Cursor cursor) {
            boolean more = true;
            try {
                for (int i = 0; more && i < ENTRIES_AT_ONCE; i++) {
                    more = cursor.next();
                    if (more) {
                        Lagged<Optional<Instant>> expiry = Lagged.read(changes.store(), cursor::expiry);
                        expiry.value()
                                .ifPresent(last -> changes.expirations()
                                        .found(ByteString.copyFrom(cursor.key()), expiry.steady(last)));
                    }
                }
                if (more && changes.expirations().continueSearch(keys)) {
                    readers.execute(() -> findExpiring(cursor));
                    return;
                }
            } catch (IOException | RuntimeException e) {
                more = true;
                client.fail(Failures.of(e));
            }
            changes.expirations().searched(keys, !more);
            try {
                cursor.close();
            } catch (IOException | RuntimeException e) {
                LOG.warn("the store may keep old files until it is opened again", e);
            }
        }

        @Override
        public synchronized void proceed() {
            if (source != null) {
                source.proceed();
            }
        }

        @Override
        public synchronized void close() {
            closed = true;
            if (source != null) {
                source.close();
                source = null;
                changes.unfollow(keys);
            }
        }
    }
}
