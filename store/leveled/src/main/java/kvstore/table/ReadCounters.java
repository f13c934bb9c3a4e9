package kvstore.table;

/**
 * Low-overhead read counters for a group of tables, usually one level.
 *
 * <p><b>Threads.</b> Thread-safe but approximate. The getters do not form an atomic snapshot during concurrent reads,
 * and with very many threads an increment may be lost.
 */
public final class ReadCounters {
    private static final int RULED_OUT = 0;
    private static final int FOUND = 1;
    private static final int NOT_FOUND = 2;
    private static final int UNFILTERED = 3;
    private static final int BLOCKS = 4;
    private static final int BYTES = 5;

    private final StripedCounters counters = new StripedCounters();

    /** Returns the number of lookups that a filter rejected (true negatives). */
    public long filterRuledOut() {
        return counters.sum(RULED_OUT);
    }

    /** Returns the number of lookups that passed a filter and found the key (true positives). */
    public long filterFound() {
        return counters.sum(FOUND);
    }

    /** Returns the number of lookups that passed a filter but did not find the key (false positives). */
    public long filterFalsePositives() {
        return counters.sum(NOT_FOUND);
    }

    /** Returns the number of lookups in tables without a filter. */
    public long unfiltered() {
        return counters.sum(UNFILTERED);
    }

    /** Returns the number of blocks read from files. */
    public long blocksRead() {
        return counters.sum(BLOCKS);
    }

    /** Returns the on-disk size of the blocks read from files. */
    public long bytesRead() {
        return counters.sum(BYTES);
    }

    void ruledOut() {
        counters.add(RULED_OUT, 1);
    }

    void letThrough(boolean filtered, boolean found) {
        counters.add(filtered ? found ? FOUND : NOT_FOUND : UNFILTERED, 1);
    }

    void read(long blocks, long bytes) {
        counters.add(BLOCKS, blocks);
        counters.add(BYTES, bytes);
    }
}
