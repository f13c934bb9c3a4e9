package kvstore.net.redis;

import java.io.IOException;
import java.util.DoubleSummaryStatistics;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.StoreService;
import kvstore.net.link.Callbacks;

/**
 * A cached key count for {@code INFO}, which tools poll every second. Counting needs a full scan, so it runs in the
 * background, and less often for a large store. Thread-safe.
 */
final class KeyCount {
    /** The pause after a count, as a multiple of its duration. */
    private static final int PAUSE_FACTOR = 20;

    private final StoreService service;
    private final Executor workers;
    private final AtomicBoolean counting = new AtomicBoolean();
    private volatile long nextNanos = System.nanoTime();
    private volatile Keyspace latest = new Keyspace(0, 0, 0);

    /** The number of keys, the number of those that expire, and their mean remaining TTL. */
    record Keyspace(long keys, long expiring, long meanTtlMillis) {}

    KeyCount(StoreService service, Executor workers) {
        this.service = service;
        this.workers = workers;
    }

    /** Returns the last count, or zeros if there is none yet, and starts a recount if one is due. */
    Keyspace latest() {
        if (System.nanoTime() - nextNanos >= 0 && counting.compareAndSet(false, true)) {
            long began = System.nanoTime();
            Callbacks.whenDone(
                    service.scanSnapshot(KeyRange.all()).thenApplyAsync(KeyCount::countAndClose, workers),
                    (count, failure) -> {
                        latest = failure == null ? count : latest;
                        long now = System.nanoTime();
                        nextNanos = now + PAUSE_FACTOR * (now - began);
                        counting.set(false);
                    });
        }
        return latest;
    }

    private static Keyspace countAndClose(Snapshot snapshot) {
        try (snapshot;
                Cursor cursor = snapshot.scan(KeyRange.all())) {
            long keys = 0;
            DoubleSummaryStatistics ttls = new DoubleSummaryStatistics(); // a long sum could overflow
            while (cursor.next()) {
                keys++;
                cursor.timeToLive().ifPresent(left -> ttls.accept((double) left.toMillis()));
            }
            return new Keyspace(keys, ttls.getCount(), (long) ttls.getAverage());
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    static long of(Snapshot snapshot) throws IOException {
        long count = 0;
        try (Cursor cursor = snapshot.scan(KeyRange.all())) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }
}
