package kvstore.table;

/**
 * The current usage of a {@link BlockCache}, and its counters since creation.
 *
 * @param maxBytes the memory budget
 * @param usedBytes the memory used by cached blocks, including those of tables that are being written
 * @param pinnedBytes the memory used by the indexes and filters of open tables; these count against the budget, but
 *     stay in memory even if they exceed it
 * @param hits the number of block lookups that hit the cache
 * @param misses the number of block lookups that missed the cache
 * @param evictions the number of blocks evicted to free space
 */
public record CacheStats(long maxBytes, long usedBytes, long pinnedBytes, long hits, long misses, long evictions) {}
