package kvstore.lsm;

import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.wal.Committer;
import kvstore.wal.FailureLatch;

/** Collects a store's statistics from its components, under readable names and in a stable order. */
record LsmStats(Committer committer, FailureLatch latch, Flusher flusher, Throttle throttle, TableLayer tables) {
    /** Returns the current statistics, followed by those of the table layer. */
    StoreStats at(CurrentView view, StoreOptions options, long logBytes, long tornTailBytes) {
        ReadView current = view.peek();
        StoreStats stats = StoreStats.of(
                        current.active().memoryBytes(), current.tables().count())
                .with("memtable_used", current.active().usedBytes(), "bytes")
                .with("memtable_limit", options.memtableBytes(), "bytes")
                .with("frozen_memtables", current.frozen().size(), "memtables")
                .with("frozen_size", current.frozenBytes(), "bytes")
                .with("pinned_memtable_size", view.pinnedBytes(), "bytes")
                .with("open_views", view.readers(), "snapshots and cursors")
                .with("table_size", current.tables().bytes(), "bytes")
                .with("table_entries", current.tables().entries(), "entries")
                .with("log_size", logBytes, "bytes")
                .with("torn_tail", tornTailBytes, "bytes")
                .with("flushes", flusher.flushes(), "times")
                .with("flushed_size", flusher.flushedBytes(), "bytes")
                .with("flush_time", flusher.flushMillis(), "ms")
                .with("writers_slowed", throttle.slowedMillis(), "ms")
                .with("writers_held", throttle.heldMillis(), "ms")
                .with("batches", committer.batches(), "batches")
                .with("commit_groups", committer.groups(), "groups")
                .with("background_work", flusher.isBusy() || tables.isBusy() ? 1 : 0, "(1: yes)")
                .with("writes_stopped", latch.failed() ? 1 : 0, "(1: yes)");
        return tables.addTo(stats);
    }
}
