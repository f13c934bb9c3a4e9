package kvstore.table;

/**
 * The current usage of a {@link BlockCache}, and its counters since creation.
 *
 * @param maxBytes the memory budget
 * @param usedBytes the memory used by cached blocks, partitions and pages, including the blocks of tables that are
 *     being written
 * @param pinnedBytes the memory used by the roots of open tables; these count against the budget, but
 *     stay in memory even if they exceed it
 * @param hits the number of block lookups that hit the cache
 * @param misses the number of block lookups that missed the cache
 * @param evictions the number of entries evicted to free space
 * @param indexBytes the memory used by indexes and filters: the pinned bytes, and the cached partitions and pages
 * @param indexMisses the number of partitions and pages that lookups and scans have read from files
 */
public record CacheStats(
        long maxBytes,
        long usedBytes,
        long pinnedBytes,
        long hits,
        long misses,
        long evictions,
        long indexBytes,
        long indexMisses) {}
