package kvstore.simple.leveled;

/**
 * The lessons of week 3 that can be switched off or changed.
 *
 * @param filterBitsPerKey 0 for no filters
 * @param cacheBytes 0 for no cache
 */
public record Settings(Compaction compaction, int filterBitsPerKey, boolean compresses, long cacheBytes) {
    /** For a store that is opened without options. Its cache is small enough for any heap. */
    public static final Settings DEFAULTS = new Settings(Compaction.LEVELED, Bloom.BITS_PER_KEY, true, 16 << 20);

    /** The policy that chooses the merges. */
    public enum Compaction {
        NONE,
        LEVELED,
        TIERED
    }

    public Settings withCompaction(Compaction other) {
        return new Settings(other, filterBitsPerKey, compresses, cacheBytes);
    }

    public Settings withCacheBytes(long bytes) {
        return new Settings(compaction, filterBitsPerKey, compresses, bytes);
    }
}
