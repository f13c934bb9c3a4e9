package kvstore.simulate;

import kvstore.Limits;
import kvstore.StoreOptions;

/**
 * The write workload of a simulation.
 *
 * @param writes the number of puts
 * @param keys the number of distinct keys to choose from
 * @param distribution the key distribution
 * @param valueBytes the value size; every key has {@value #KEY_BYTES} bytes
 * @param memtableBytes the number of bytes written between flushes
 * @param seed the random seed for key selection
 */
public record Load(long writes, int keys, Distribution distribution, int valueBytes, long memtableBytes, long seed) {
    public static final int KEY_BYTES = 16;
    public static final long MAX_WRITES = 100_000_000;
    public static final int MAX_KEYS = 10_000_000;

    /** The maximum number of flushes. A longer simulation would take minutes and show nothing new. */
    public static final long MAX_MEMTABLES = 20_000;

    public Load {
        check(writes >= 1 && writes <= MAX_WRITES, "writes are 1 to " + MAX_WRITES, "writes", writes);
        check(keys >= 1 && keys <= MAX_KEYS, "keys are 1 to " + MAX_KEYS, "keys", keys);
        check(
                valueBytes >= 0 && valueBytes <= Limits.MAX_VALUE_BYTES,
                "a value has 0 to " + Limits.MAX_VALUE_BYTES + " bytes",
                "valueBytes",
                valueBytes);
        check(
                memtableBytes >= StoreOptions.MIN_MEMTABLE_BYTES && memtableBytes <= StoreOptions.MAX_MEMTABLE_BYTES,
                "a memtable has " + StoreOptions.MIN_MEMTABLE_BYTES + " to " + StoreOptions.MAX_MEMTABLE_BYTES
                        + " bytes",
                "memtableBytes",
                memtableBytes);
        long memtables = writes * ((long) KEY_BYTES + valueBytes) / memtableBytes;
        check(
                memtables <= MAX_MEMTABLES,
                "fewer writes, smaller values or a larger memtable are needed: at most " + MAX_MEMTABLES
                        + " memtables are simulated",
                "memtables",
                memtables);
    }

    private static void check(boolean holds, String rule, String name, long value) {
        if (!holds) {
            throw new IllegalArgumentException(rule + ": " + name + "=" + value);
        }
    }

    /** Returns the size of an entry in a table, ignoring the overhead of the real table format. */
    public long entryBytes() {
        return (long) KEY_BYTES + valueBytes;
    }
}
