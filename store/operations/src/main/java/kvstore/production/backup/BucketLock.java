package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.production.s3.Bucket;

/**
 * An inter-process lock in a bucket. Prevents one process from pruning files while another commits a backup that
 * references them.
 *
 * <p>Not every object store has conditional writes, so a process writes its own lock object and then lists all lock
 * objects. It holds the lock if it sees no other: of two concurrent contenders, at least one sees the other. The lock
 * object of a killed process expires according to the object store's clock.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class BucketLock implements Closeable {
    static final String PREFIX = "LOCK-";
    static final Duration EXPIRY = Duration.ofMinutes(10);

    private static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    private final Bucket bucket;
    private final String name = PREFIX + UUID.randomUUID();

    /** Time of the last write. Uses the wall clock, which keeps running while the machine is suspended. */
    private Instant written = Instant.now();

    private BucketLock(Bucket bucket) {
        this.bucket = bucket;
    }

    /** Acquires the lock, blocking while another process holds it. */
    static BucketLock take(Bucket bucket) throws IOException {
        Instant end = Instant.now().plus(TIMEOUT);
        for (long pause = 100; Instant.now().isBefore(end); pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            BucketLock lock = new BucketLock(bucket);
            lock.write();
            try {
                if (lock.isAlone()) {
                    return lock;
                }
            } catch (IOException | RuntimeException e) {
                try (lock) {
                    throw e;
                }
            }
            lock.close();
            // Jitter keeps two contenders from colliding repeatedly.
            RetryDelay.millis(ThreadLocalRandom.current().nextLong(pause), "the backups were locked");
        }
        throw new IOException("another backup in " + bucket.address() + " is still running; stop it, and try again");
    }

    private void write() throws IOException {
        written = Instant.now();
        bucket.put(name, "a backup is being added or removed\n".getBytes(US_ASCII));
    }

    private boolean isAlone() throws IOException {
        Map<String, Bucket.Listed> all = bucket.list("");
        Bucket.Listed own = all.get(name);
        if (own == null) {
            throw new IOException(
                    "the object store does not list what was just written, so backups are not safe there; use another one");
        }
        boolean alone = true;
        for (Map.Entry<String, Bucket.Listed> other : all.entrySet()) {
            if (other.getKey().startsWith(PREFIX) && !other.getKey().equals(name)) {
                if (other.getValue().written().plus(EXPIRY).isBefore(own.written())) {
                    bucket.delete(other.getKey());
                } else {
                    alone = false;
                }
            }
        }
        return alone;
    }

    /**
     * Ensures that the lock is valid for several more minutes. Must be called before each modification.
     *
     * @throws IOException if the lock may have expired
     */
    void renew() throws IOException {
        Instant before = written;
        if (Instant.now().isAfter(before.plus(RENEWAL))) {
            write();
            if (Instant.now().isAfter(before.plus(EXPIRY.dividedBy(2)))) {
                throw new IOException(
                        "this backup was held up, and has lost its lock in " + bucket.address() + "; try again");
            }
        }
    }

    @Override
    public void close() throws IOException {
        bucket.delete(name);
    }
}
