package kvstore.bench.workload;

/**
 * The keys and values of a workload, by their position in key order. A method that takes a buffer returns either that
 * buffer, or an array of its own, which the caller must not change. Implementations must be thread-safe.
 */
public interface DataSet {
    byte[] key(long position, byte[] buffer);

    /** Returns an absent key that sorts after the key at a position. */
    byte[] keyAfter(long position, byte[] buffer);

    /** Returns the value of a key's first write for version 1, of its second for version 2, and so on. */
    byte[] value(long position, int version, byte[] buffer);

    boolean isValue(long position, int version, byte[] value);

    /** Returns the size of a key and its value. */
    long bytes(long position, int version);

    /** Returns the numbered keys and the partly random values of a plan. */
    static DataSet generated(Plan plan) {
        return new GeneratedData(plan.values(), plan.valueBytes());
    }
}
