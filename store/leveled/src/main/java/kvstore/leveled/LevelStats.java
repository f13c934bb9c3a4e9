package kvstore.leveled;

import kvstore.StoreStats;
import kvstore.compaction.Levels;
import kvstore.compaction.TableInfo;
import kvstore.table.CacheStats;
import kvstore.table.ReadCounters;

/**
 * Reports the statistics of the {@code leveled} engine, by name and in a stable order. Counters start when the store
 * opens.
 */
final class LevelStats {
    private final Levels levels;
    private final LevelCounters counters;
    private final CacheStats cache;
    private final WriteDelay delay;
    private final boolean compactionStopped;

    LevelStats(Levels levels, LevelCounters counters, CacheStats cache, WriteDelay delay, boolean compactionStopped) {
        this.levels = levels;
        this.counters = counters;
        this.cache = cache;
        this.delay = delay;
        this.compactionStopped = compactionStopped;
    }

    StoreStats addTo(StoreStats stats) {
        StoreStats more = stats.with("write_amplification", writeAmplification(), "percent")
                .with("space_amplification", spaceAmplification(), "percent")
                .with("read_amplification", tablesForOneKey(), "tables at most")
                .with("filter_ruled_out", counters.filterRuledOut(), "times")
                .with("filter_found", counters.filterFound(), "times")
                .with("filter_false_positives", counters.filterFalsePositives(), "times")
                .with("cache_hits", cache.hits(), "blocks")
                .with("cache_misses", cache.misses(), "blocks")
                .with("cache_evictions", cache.evictions(), "blocks")
                .with("cache_size", cache.usedBytes(), "bytes")
                .with("cache_pinned", cache.pinnedBytes(), "bytes")
                .with("cache_limit", cache.maxBytes(), "bytes")
                .with("index_size", cache.indexBytes(), "bytes")
                .with("index_misses", cache.indexMisses(), "times")
                .with("compactions", counters.compactions(), "times")
                .with("compaction_moves", counters.moves(), "times")
                .with("compactions_given_up", counters.givenUp(), "times")
                .with("compaction_time", counters.compactionNanos() / 1_000_000, "ms")
                .with("compaction_read", counters.mergedBytes(), "bytes")
                .with("compaction_written", counters.compactedBytes(), "bytes")
                .with("compaction_progress", counters.progressPercent(), "percent of the running compaction")
                .with("compaction_stopped", compactionStopped ? 1 : 0, "(1: yes)")
                .with("write_pressure", delay.pressurePercent(), "percent");
        for (int level = 0; level < levels.count(); level++) {
            ReadCounters reads = counters.reads(level);
            String name = "level_" + level;
            more = more.with(name + "_tables", levels.level(level).size(), "files")
                    .with(name + "_size", levels.bytes(level), "bytes")
                    .with(name + "_read", reads.bytesRead(), "bytes")
                    .with(name + "_merged", counters.mergedFrom(level), "bytes")
                    .with(name + "_written", counters.writtenTo(level), "bytes")
                    .with(name + "_compactions", counters.compactionsTo(level), "times")
                    .with(name + "_compaction_time", counters.nanosTo(level) / 1_000_000, "ms")
                    .with(name + "_moved", counters.movedTo(level), "files");
        }
        return more;
    }

    /**
     * Returns the bytes written by flushes and compactions as a percentage of flushed bytes. Excludes the one write to
     * the log.
     */
    private long writeAmplification() {
        long flushed = counters.flushedBytes();
        return flushed == 0 ? 100 : 100 * (flushed + counters.compactedBytes()) / flushed;
    }

    /**
     * Returns the size of all tables as a percentage of the largest sorted run. That run approximates the live data: it
     * contains each key once, and most of its keys are live. Each level-0 table is a run of its own.
     */
    private long spaceAmplification() {
        long largest =
                levels.level(0).stream().mapToLong(TableInfo::bytes).max().orElse(0);
        for (int level = 1; level < levels.count(); level++) {
            largest = Math.max(largest, levels.bytes(level));
        }
        return largest == 0 ? 100 : 100 * levels.bytes() / largest;
    }

    /** Returns the maximum number of tables that a lookup checks: all of level 0 and one per non-empty deeper level. */
    private long tablesForOneKey() {
        long tables = levels.level(0).size();
        for (int level = 1; level < levels.count(); level++) {
            tables += levels.level(level).isEmpty() ? 0 : 1;
        }
        return tables;
    }
}
