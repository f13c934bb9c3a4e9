package kvstore.bench.growth;

/**
 * The range of the sweep and the duration of each step.
 *
 * @param mostEntries the maximum number of keys in a store
 * @param dataBytes the maximum total size of keys and values
 * @param seconds the duration of the read workloads, and of repeatedly filling a small store
 */
public record GrowthSettings(
        long mostEntries, long dataBytes, long memtableBytes, long cacheBytes, long seconds, long seed) {
    /** Returns settings for a store that grows to {@code times} its cache size. */
    public static GrowthSettings beyondCache(int times, long memtableBytes, long cacheBytes, long seconds, long seed) {
        long dataBytes = times * cacheBytes;
        return new GrowthSettings(Sweep.entriesOf(dataBytes), dataBytes, memtableBytes, cacheBytes, seconds, seed);
    }
}
