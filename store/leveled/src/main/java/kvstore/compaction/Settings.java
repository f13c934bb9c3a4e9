package kvstore.compaction;

/**
 * Size targets and triggers for compaction.
 *
 * @param levelZeroTables the number of level-0 tables, or of similarly sized runs, that triggers a merge; a read checks
 *     all of them
 * @param maxRuns size-tiered only: the maximum number of sorted runs
 * @param baseBytes leveled only: the maximum target size of the base level, the first level used below level 0
 * @param multiplier leveled only: the size ratio between adjacent levels
 * @param tableBytes leveled only: the target size of an output table
 * @param maxLevels leveled only: the number of levels, including level 0
 */
public record Settings(
        int levelZeroTables, int maxRuns, long baseBytes, int multiplier, long tableBytes, int maxLevels) {

    public Settings {
        check(levelZeroTables >= 2, "levelZeroTables", levelZeroTables);
        check(maxRuns >= levelZeroTables, "maxRuns", maxRuns);
        check(baseBytes >= 1, "baseBytes", baseBytes);
        check(multiplier >= 2, "multiplier", multiplier);
        check(tableBytes >= 1, "tableBytes", tableBytes);
        check(maxLevels >= 2, "maxLevels", maxLevels);
    }

    private static void check(boolean holds, String name, long value) {
        if (!holds) {
            throw new IllegalArgumentException("the setting is too small: " + name + "=" + value);
        }
    }

    /**
     * Derives all settings from the memtable size. The base level holds up to twelve memtables because four are
     * compacted into it at a time; a smaller base level would add a level, which rewrites as much data again.
     */
    public static Settings forMemtable(long memtableBytes) {
        return new Settings(4, 12, 12 * memtableBytes, 10, memtableBytes, 7);
    }
}
