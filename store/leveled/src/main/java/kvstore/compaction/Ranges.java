package kvstore.compaction;

import java.util.Arrays;
import kvstore.KeyRange;

/** Compares the API's key ranges, whose end is exclusive, with table ranges, whose end is inclusive. */
final class Ranges {
    private Ranges() {}

    /** Returns whether the range overlaps the table's key range. */
    static boolean mayHave(KeyRange range, TableInfo table) {
        byte[] from = range.from();
        byte[] to = range.to();
        return (from == null || Arrays.compareUnsigned(table.largestKey(), from) >= 0)
                && (to == null || Arrays.compareUnsigned(table.smallestKey(), to) < 0);
    }
}
