package kvstore.simple.leveled;

import java.io.IOException;
import java.util.List;

/** The policy of the setting {@code compaction=tiered}: decides when to compact, and which tables. */
final class CompactionPolicy {
    private CompactionPolicy() {}

    /**
     * Runs any number of compactions, after flushes have added tables to level 0. Each must keep the invariants of
     * {@link Version}.
     *
     * @param tableBytes the size of the memtable
     */
    static void afterFlush(LeveledTables tables, long tableBytes) throws IOException {
        // exercise week3/write-budget
        TieredCompaction.run(tables, CompactionPlan.LEVEL_0_TABLES, Version.LEVELS - 1);
        // exercise ends
    }

    /** Returns the total size of the tables' files. */
    static long bytes(List<Table> tables) {
        return tables.stream().mapToLong(table -> table.file().fileBytes()).sum();
    }
}
