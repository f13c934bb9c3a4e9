package kvstore.simple.raft;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;

/**
 * Limits the size of a node's state, because a snapshot is one message held in memory. An LSM tree does not know the
 * size of its live data, so the state is measured by a scan, once per MiB written. Thread-safe.
 */
public final class Capacity {
    static final long MAX_BYTES = 16L << 20;
    public static final String FULL = "it is full, with " + (MAX_BYTES >> 20) + " MiB; delete something";

    private static final long BYTES_BETWEEN_SCANS = 1L << 20;

    /** The approximate memory overhead of a key-value pair. */
    private static final int PAIR_BYTES = 32;

    private final Reader state;

    /** The bytes that may be written before the next scan. Guarded by this object's lock. */
    private long allowance;

    public Capacity(Reader state) {
        this.state = state;
    }

    /** Accounts for a write, and returns whether the state is still within its limit. */
    public synchronized boolean admits(long bytes) throws IOException {
        allowance -= bytes + PAIR_BYTES;
        if (allowance < 0) {
            allowance = Math.min(MAX_BYTES - measure(), BYTES_BETWEEN_SCANS);
        }
        return allowance >= 0;
    }

    private long measure() throws IOException {
        long bytes = 0;
        try (Cursor cursor = state.scan(KeyRange.all())) {
            while (cursor.next()) {
                bytes += cursor.key().length + cursor.value().length + PAIR_BYTES;
            }
        }
        return bytes;
    }
}
