package kvstore.compaction;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The table metadata that compaction pickers use. Immutable: the record owns the key arrays, which must not be
 * modified.
 *
 * @param number the unique file number
 * @param level the level that contains the table
 * @param age the log number of the newest memtable that contributed data. On level 0, a larger value means a newer
 *     table. Every table on a deeper level is older than every table on level 0. On all levels, a range tombstone
 *     hides the entries of tables with a smaller age
 * @param bytes the file size
 * @param entries the number of keys, including tombstones
 * @param tombstones the number of tombstones
 * @param outdated whether the table differs from what would be written now: it has an older format or other options, or
 *     may contain keys that the store no longer retains
 */
@SuppressWarnings("ArrayRecordComponent") // copied once when a table is opened; equals() compares contents
public record TableInfo(
        long number,
        int level,
        long age,
        long bytes,
        long entries,
        long tombstones,
        byte[] smallestKey,
        byte[] largestKey,
        boolean outdated) {

    /** Creates the metadata of a table that is not outdated. */
    public TableInfo(
            long number,
            int level,
            long age,
            long bytes,
            long entries,
            long tombstones,
            byte[] smallestKey,
            byte[] largestKey) {
        this(number, level, age, bytes, entries, tombstones, smallestKey, largestKey, false);
    }

    public TableInfo {
        if (level < 0) {
            throw new IllegalArgumentException("the level must not be negative: level=" + level);
        }
        if (bytes < 0 || entries < 1 || tombstones < 0 || tombstones > entries) {
            throw new IllegalArgumentException("invalid size or entry counts for a table: bytes=" + bytes + ", entries="
                    + entries + ", tombstones=" + tombstones);
        }
        if (Arrays.compareUnsigned(smallestKey, largestKey) > 0) {
            throw new IllegalArgumentException("a table's first key must not be after its last key: number=" + number);
        }
    }

    /** Returns a copy with a different level. */
    public TableInfo atLevel(int other) {
        return new TableInfo(number, other, age, bytes, entries, tombstones, smallestKey, largestKey, outdated);
    }

    /** Returns a copy marked as outdated, so that a manual compaction rewrites the table. */
    public TableInfo asOutdated() {
        return new TableInfo(number, level, age, bytes, entries, tombstones, smallestKey, largestKey, true);
    }

    /** Returns whether the table's key range overlaps the given inclusive range. */
    public boolean overlaps(byte[] from, byte[] to) {
        return Arrays.compareUnsigned(smallestKey, to) <= 0 && Arrays.compareUnsigned(from, largestKey) <= 0;
    }

    /** Returns whether more than half of the entries are tombstones, which justifies a compaction to drop them. */
    public boolean hasManyTombstones() {
        return tombstones * 2 > entries;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TableInfo table
                && number == table.number
                && level == table.level
                && age == table.age
                && bytes == table.bytes
                && entries == table.entries
                && tombstones == table.tombstones
                && outdated == table.outdated
                && Arrays.equals(smallestKey, table.smallestKey)
                && Arrays.equals(largestKey, table.largestKey);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(number);
    }

    @Override
    public String toString() {
        return "table " + number + " (level " + level + ", age " + age + ", " + bytes + " bytes)";
    }
}
