package kvstore.simple.raft;

import java.io.IOException;
import java.util.function.Function;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.memory.ScratchStore;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;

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

    /** Excludes a state machine's own keys, which start with a zero byte. */
    private static final KeyRange CLIENT_KEYS = KeyRange.of(new byte[] {1}, null);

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
            allowance = Math.min(MAX_BYTES - measure(state, KeyRange.all()), BYTES_BETWEEN_SCANS);
        }
        return allowance >= 0;
    }

    /**
     * Returns whether a command would enlarge the clients' data, by a dry run on a copy of the state. Only the state
     * machine knows what its commands mean. Its own keys do not count, because even a deletion may add a record there.
     * The lock allows one copy at a time.
     */
    synchronized boolean wouldGrow(Command command, Function<KeyValueStore, Handler> stateMachine) throws IOException {
        ScratchStore copy = new ScratchStore(state, FULL);
        long before = measure(copy, CLIENT_KEYS);
        try {
            stateMachine.apply(copy).handle(command);
        } catch (IllegalArgumentException ignored) {
            // This node's state may be stale, so only the real execution may report an invalid command.
        }
        return measure(copy, CLIENT_KEYS) > before;
    }

    private static long measure(Reader store, KeyRange range) throws IOException {
        long bytes = 0;
        try (Cursor cursor = store.scan(range)) {
            while (cursor.next()) {
                bytes += cursor.key().length + cursor.value().length + PAIR_BYTES;
            }
        }
        return bytes;
    }
}
