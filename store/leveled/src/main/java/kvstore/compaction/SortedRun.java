package kvstore.compaction;

import java.util.ArrayList;
import java.util.List;
import kvstore.KeyRange;

/** A sorted run as seen by size-tiered compaction: either one level-0 table, or all deeper tables together. */
record SortedRun(List<TableInfo> tables) {
    /** Returns all runs, newest first. */
    static List<SortedRun> of(Levels levels) {
        List<SortedRun> runs = new ArrayList<>(ofLevelZero(levels));
        List<TableInfo> deeper =
                levels.tables().stream().filter(table -> table.level() > 0).toList();
        if (!deeper.isEmpty()) {
            runs.add(new SortedRun(deeper));
        }
        return runs;
    }

    /** Returns one run per level-0 table, newest first. */
    static List<SortedRun> ofLevelZero(Levels levels) {
        return levels.level(0).stream()
                .map(table -> new SortedRun(List.of(table)))
                .toList();
    }

    /**
     * Returns the newest group of adjacent, similarly sized runs, or an empty list if there is none.
     *
     * @param times the maximum ratio of a run's size to the average size of the newer runs in the group
     * @param least the minimum number of runs in a group
     * @param tooManyBytes the exclusive upper bound on the total size of the group
     */
    static List<SortedRun> similar(List<SortedRun> newestFirst, double times, int least, long tooManyBytes) {
        for (int begin = 0; begin + least <= newestFirst.size(); begin++) {
            long bytes = newestFirst.get(begin).bytes();
            int end = begin + 1;
            while (end < newestFirst.size()
                    && newestFirst.get(end).bytes() * (double) (end - begin) <= times * bytes
                    && newestFirst.get(end).bytes() + bytes < tooManyBytes) {
                bytes += newestFirst.get(end).bytes();
                end++;
            }
            if (end - begin >= least) {
                return newestFirst.subList(begin, end);
            }
        }
        return List.of();
    }

    long bytes() {
        return tables.stream().mapToLong(TableInfo::bytes).sum();
    }

    /** Returns the age of the run's newest data. */
    long age() {
        return tables.stream().mapToLong(TableInfo::age).max().orElseThrow();
    }

    boolean mayHave(KeyRange range) {
        return tables.stream().anyMatch(table -> Ranges.mayHave(range, table));
    }

    boolean hasManyTombstones() {
        long entries = tables.stream().mapToLong(TableInfo::entries).sum();
        return tables.stream().mapToLong(TableInfo::tombstones).sum() * 2 > entries;
    }

    boolean isWithoutTombstones() {
        return tables.stream().allMatch(table -> table.tombstones() == 0);
    }

    boolean isUpToDate() {
        return tables.stream().noneMatch(TableInfo::outdated);
    }
}
