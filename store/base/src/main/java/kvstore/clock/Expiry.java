package kvstore.clock;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import kvstore.TimeSource;
import kvstore.codec.ExpiringValue;
import kvstore.codec.Operations;
import kvstore.directory.DataDirectory;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/**
 * TTL support for a store. Converts TTLs to deadlines at the start of the write path, and hides expired keys at the end
 * of the read path. Logs, memtables and tables treat such values like any other: see {@link ExpiringValue}.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Expiry implements Closeable {
    private final DataDirectory directory;
    private final StoreClock clock;
    private final ExpiryHolds holds;

    /** Whether the store may contain keys with a TTL. Set before the first one is written. */
    private volatile boolean used;

    /** Guarded by this. After close, another process may own the directory. */
    private boolean closed;

    private Expiry(DataDirectory directory, StoreClock clock) {
        this.directory = directory;
        this.clock = clock;
        this.holds = new ExpiryHolds(clock);
        this.used = directory.mayHaveExpiringEntries();
    }

    /** The action that performs a write. */
    @FunctionalInterface
    public interface Write {
        void run() throws IOException;
    }

    /**
     * Opens the store's clock. May block for up to a second if the previous process was killed: see {@link StoreClock}.
     */
    public static Expiry open(DataDirectory directory, TimeSource source) throws IOException {
        return new Expiry(directory, StoreClock.open(directory, source));
    }

    /** Writes operations, some of which {@linkplain Operations#isExpiring expire}. */
    public void write(Operations operations, Write write) throws IOException {
        if (!used) {
            var _ = clock.now(); // follows any step so far, which would count as a lag from now on
            begin();
        }
        long now = clock.nowForWrite();
        byte[] given = operations.moveDeadlines(-operations.assumedLag().orElse(clock.lagMillis()));
        boolean counted = operations.countFrom(now);
        try {
            write.run();
        } finally {
            if (counted) {
                operations.countAnew();
            }
            operations.restore(given);
        }
    }

    private synchronized void begin() throws IOException {
        if (closed) {
            throw new IllegalStateException("the store is closed: directory=" + directory.path());
        }
        if (!used) {
            directory.allowExpiringEntries();
            used = true;
        }
    }

    /** Returns whether the store may contain keys with a TTL. */
    public boolean isUsed() {
        return used;
    }

    /**
     * Decodes a stored value as of now. Returns {@code null} if it is absent or has expired. A value that is live
     * now was also live when it was read. But an expired value may have been renewed in between, so the caller must
     * read the key again from a snapshot before it reports the key as absent.
     *
     * @param stored must be read before this call, so that a reader of the store's first key with a TTL already sees
     *     {@link #isUsed}
     * @param trace notified if the key has expired
     */
    public byte @Nullable [] value(byte @Nullable [] stored, @Nullable Trace trace) {
        return stored != null && used && ExpiringValue.is(stored, 0, stored.length)
                ? now().value(stored, trace)
                : stored;
    }

    /**
     * Returns the time for a read of the current state. Call it after obtaining the read's sequence number, and then
     * check that the sequence number or the time has not changed, so that both belong to one instant.
     */
    public ReadTime now() {
        return used ? new ReadTime(clock, holds.readTime()) : ReadTime.NOTHING_EXPIRES;
    }

    /** Implements {@link kvstore.internal.ExpiryClock#holdExpiry}. */
    public Runnable hold(long steadyMillis) {
        return used ? holds.hold(steadyMillis) : () -> {};
    }

    /** Returns the store's current time, even if no key has a TTL. */
    public Instant time() {
        return Instant.ofEpochMilli(clock.now() + clock.lagMillis());
    }

    /** Implements {@link kvstore.internal.ExpiryClock#monotonicTime}. */
    public Instant monotonicTime() {
        return Instant.ofEpochMilli(clock.monotonicMillis());
    }

    /** Implements {@link kvstore.internal.ExpiryClock#clockLag}. */
    public Duration lag() {
        var _ = clock.now();
        return Duration.ofMillis(clock.lagMillis());
    }

    /** Call it after the last read, and before the directory is closed. */
    @Override
    public synchronized void close() {
        closed = true;
        clock.close();
    }
}
