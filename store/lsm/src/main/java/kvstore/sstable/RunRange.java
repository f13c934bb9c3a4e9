package kvstore.sstable;

import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * A key range resolved against the {@link SparseIndex}: the runs that may overlap it, and the bounds to check in the
 * first and last run. Keys in the runs between need no comparison.
 */
final class RunRange {
    final byte @Nullable [] from;
    final byte @Nullable [] to;
    final int firstRun;

    /** The last run, inclusive; less than {@link #firstRun} if the range is empty. */
    final int lastRun;

    /** The file offset of the first run. */
    final long start;

    /** The file offset of the last run, which extends to {@link #end}. */
    final long lastStart;

    final long end;

    private RunRange(byte @Nullable [] from, byte @Nullable [] to, int firstRun, int lastRun, SparseIndex index) {
        this.from = from;
        this.to = to;
        this.firstRun = firstRun;
        this.lastRun = lastRun;
        this.start = index.offset(firstRun);
        this.lastStart = index.offset(Math.max(lastRun, 0));
        this.end = lastRun < firstRun ? start : index.offset(lastRun + 1);
    }

    static RunRange of(KeyRange range, SsTable table, SparseIndex index) {
        byte[] from = range.from();
        byte[] to = range.to();
        if (table.misses(from, to)) {
            return new RunRange(null, null, 0, -1, index);
        }
        int first = from == null ? 0 : index.runOf(from);
        int last = to == null ? index.runs() - 1 : index.runOf(to);
        return new RunRange(from, to, first, last, index);
    }
}
