package kvstore.sorted;

import java.util.function.Function;
import kvstore.KeyRange;

/**
 * The range tombstones that hide entries of one data source: those with a higher stamp than the source.
 *
 * @param stamp the stamp of the source
 * @param reportsSkips whether a cursor returns the first hidden key of each range as a point tombstone. Scans need
 *     this: a merge then never reads far ahead in one source, and can count the deleted ranges that it passes
 */
public record RangeMask(RangeTombstones tombstones, long stamp, boolean reportsSkips) {
    /** Returns the mask for scanning a source that is older than all of the tombstones. */
    public static RangeMask of(RangeTombstones tombstones) {
        return new RangeMask(tombstones, RangeTombstones.UNCOVERED, true);
    }

    public boolean hides(byte[] key) {
        return tombstones.stampAt(key, 0, key.length) > stamp;
    }

    /**
     * Returns a cursor over the source's entries that are not hidden.
     *
     * @param source opens a cursor over a part of the range, in the given direction
     */
    public EntryCursor scan(KeyRange range, boolean descending, Function<KeyRange, EntryCursor> source) {
        return new MaskedCursor(this, range, descending, source);
    }
}
