package kvstore.compaction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * An immutable assignment of tables to levels. Applying an {@link Edit} returns a new instance. The invariants are:
 *
 * <ol>
 * <li>Level-0 tables may overlap. They are ordered newest first and have distinct ages.
 * <li>The tables of each deeper level are in key order and do not overlap.
 * <li>A version of a key on one level is newer than any version of that key on a deeper level.
 * </ol>
 *
 * <p>This class validates the first two. The compaction pickers must preserve the third.
 */
public final class Levels {
    private static final Comparator<TableInfo> NEWEST_FIRST =
            Comparator.comparingLong(TableInfo::age).reversed();
    private static final Comparator<TableInfo> BY_KEY =
            Comparator.comparing(TableInfo::smallestKey, Arrays::compareUnsigned);

    private final List<List<TableInfo>> levels;
    private final long[] bytes;

    private Levels(List<List<TableInfo>> levels) {
        this.levels = levels;
        this.bytes = levels.stream()
                .mapToLong(level -> level.stream().mapToLong(TableInfo::bytes).sum())
                .toArray();
    }

    /** Returns an instance without tables. */
    public static Levels empty() {
        return of(List.of());
    }

    /**
     * Returns an instance with the given tables, which may be in any order.
     *
     * @throws IllegalArgumentException if two tables have the same number or violate the invariant of their level
     */
    public static Levels of(Collection<TableInfo> tables) {
        Map<Long, TableInfo> byNumber = new HashMap<>();
        List<List<TableInfo>> levels = new ArrayList<>();
        levels.add(new ArrayList<>());
        for (TableInfo table : tables) {
            TableInfo same = byNumber.put(table.number(), table);
            check(same == null, "two tables have the same number", table, table);
            while (levels.size() <= table.level()) {
                levels.add(new ArrayList<>());
            }
            levels.get(table.level()).add(table);
        }
        levels.replaceAll(Levels::sorted);
        return new Levels(List.copyOf(levels));
    }

    private static List<TableInfo> sorted(List<TableInfo> level) {
        if (level.isEmpty()) {
            return List.of();
        }
        boolean isFirst = level.get(0).level() == 0;
        level.sort(isFirst ? NEWEST_FIRST : BY_KEY);
        for (int i = 1; i < level.size(); i++) {
            TableInfo left = level.get(i - 1);
            TableInfo right = level.get(i);
            if (isFirst) {
                check(left.age() > right.age(), "two tables of level 0 have the same age", left, right);
            } else {
                boolean apart = Arrays.compareUnsigned(left.largestKey(), right.smallestKey()) < 0;
                check(apart, "two tables of one level overlap", left, right);
            }
        }
        return List.copyOf(level);
    }

    private static void check(boolean holds, String mistake, TableInfo one, TableInfo other) {
        if (!holds) {
            throw new IllegalArgumentException(mistake + ": one=" + one + ", other=" + other);
        }
    }

    /**
     * Returns the tables of a level: newest first on level 0, otherwise in key order. Empty if the level does not
     * exist.
     */
    public List<TableInfo> level(int level) {
        return level < levels.size() ? levels.get(level) : List.of();
    }

    /** Returns the deepest non-empty level plus one, or 1 if there are no tables. */
    public int count() {
        return levels.size();
    }

    /** Returns all tables, ordered by level. */
    public List<TableInfo> tables() {
        return levels.stream().flatMap(List::stream).toList();
    }

    /** Returns the total file size of a level. */
    public long bytes(int level) {
        return level < bytes.length ? bytes[level] : 0;
    }

    /** Returns the total file size of all levels. */
    public long bytes() {
        return Arrays.stream(bytes).sum();
    }

    /**
     * Returns whether the tombstones may hide more than a quarter of the entries. Merging them down then frees enough
     * space to be worth the rewrite, even while the store is busy.
     */
    public boolean hideMuchData() {
        long tombstones = 0;
        long entries = 0;
        for (TableInfo table : tables()) {
            tombstones += table.tombstones();
            entries += table.entries();
        }
        return tombstones * 4 > entries - tombstones;
    }

    /** Returns the tables of a level that overlap the inclusive key range, in the order of {@link #level}. */
    public List<TableInfo> overlapping(int level, byte[] from, byte[] to) {
        List<TableInfo> tables = level(level);
        if (level == 0) {
            return tables.stream().filter(table -> table.overlaps(from, to)).toList();
        }
        int begin = firstEndingAtOrAfter(tables, from);
        int end = begin;
        while (end < tables.size() && Arrays.compareUnsigned(tables.get(end).smallestKey(), to) <= 0) {
            end++;
        }
        return tables.subList(begin, end);
    }

    private static int firstEndingAtOrAfter(List<TableInfo> tables, byte[] key) {
        int low = 0;
        int high = tables.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(tables.get(middle).largestKey(), key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns the result of applying an edit.
     *
     * @throws IllegalArgumentException if a removed table does not exist, or an added table conflicts with another
     */
    public Levels with(Edit edit) {
        Map<Long, TableInfo> tables = new HashMap<>();
        tables().forEach(table -> tables.put(table.number(), table));
        for (long number : edit.removed()) {
            if (tables.remove(number) == null) {
                throw new IllegalArgumentException("there is no such table: number=" + number);
            }
        }
        List<TableInfo> after = new ArrayList<>(tables.values());
        after.addAll(edit.added());
        return of(after);
    }

    /** Returns a copy in which all tables numbered below {@code number} are marked as outdated. */
    public Levels outdatedBefore(long number) {
        return outdatedIf(table -> table.number() < number);
    }

    /** Returns a copy in which the tables that meet the condition are marked as outdated. */
    public Levels outdatedIf(Predicate<TableInfo> condition) {
        return of(tables().stream()
                .map(table -> condition.test(table) ? table.asOutdated() : table)
                .toList());
    }

    @Override
    public String toString() {
        return levels.toString();
    }
}
