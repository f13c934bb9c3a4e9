package kvstore.compaction;

import java.util.Arrays;
import java.util.List;

/**
 * Splits the output of a compaction into tables. The current table ends:
 *
 * <ol>
 * <li>At the target size.
 * <li>At a table boundary of the next level (a grandparent boundary), once it has half the target size. The next
 * compaction then avoids rewriting a table that it only partly overlaps, which reduces writes by an eighth.
 * <li>Earlier, if it overlaps so much of the next level that compacting it later would be expensive.
 * </ol>
 *
 * <p><b>Threads.</b> Not thread-safe. An instance serves one pass over the keys in ascending order.
 */
public final class OutputCut {
    private final long targetBytes;
    private final long maxOverlapBytes;
    private final List<TableInfo> below;
    private int next;
    private long overlapBytes;

    /** @param below the tables of the level below the output level, in key order */
    OutputCut(long targetBytes, long maxOverlapBytes, List<TableInfo> below) {
        this.targetBytes = targetBytes;
        this.maxOverlapBytes = maxOverlapBytes;
        this.below = below;
    }

    /**
     * Returns whether the current output table should end before this key. Must be called for every key, in order.
     *
     * @param bytesSoFar the size of the current output table, or 0 if none has been started
     */
    public boolean before(byte[] bytes, int offset, int length, long bytesSoFar) {
        boolean atBorder = passTablesBefore(bytes, offset, length);
        boolean ends = bytesSoFar >= targetBytes
                || (atBorder && bytesSoFar >= targetBytes / 2)
                || overlapBytes > maxOverlapBytes;
        if (bytesSoFar > 0 && !ends) {
            return false;
        }
        overlapBytes = 0;
        return bytesSoFar > 0;
    }

    /** Skips the next-level tables that end before the key, and returns whether there were any. */
    private boolean passTablesBefore(byte[] bytes, int offset, int length) {
        int before = next;
        while (next < below.size() && isBehind(below.get(next).largestKey(), bytes, offset, length)) {
            overlapBytes += below.get(next).bytes();
            next++;
        }
        return next > before;
    }

    private static boolean isBehind(byte[] bound, byte[] bytes, int offset, int length) {
        return Arrays.compareUnsigned(bound, 0, bound.length, bytes, offset, offset + length) < 0;
    }
}
