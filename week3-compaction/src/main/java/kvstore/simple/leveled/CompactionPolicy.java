package kvstore.simple.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Decides when to compact, and which tables. */
final class CompactionPolicy {
    private CompactionPolicy() {}

    /**
     * Runs any number of compactions, after a flush has added a table to level 0. Each must keep the invariants of
     * {@link Version}.
     *
     * @param tableBytes the size of the memtable
     */
    static void afterFlush(LeveledTables tables, long tableBytes) throws IOException {
        // exercise week3/write-budget
        // Size-tiered: a level is rewritten only together with about as much newer data. The output goes as deep as
        // possible, which leaves the levels above it for later, smaller merges.
        Version version = tables.version();
        if (version.level(0).size() < CompactionPlan.LEVEL_0_TABLES) {
            return;
        }
        List<Table> inputs = new ArrayList<>(version.level(0));
        inputs.addAll(version.level(1));
        int output = 1;
        while (output < Version.LEVELS - 1 && 2 * bytes(version.level(output + 1)) <= 3 * bytes(inputs)) {
            output++;
            inputs.addAll(version.level(output));
        }
        boolean includesOldest = inputs.size() == version.tables().size();
        tables.compact(new CompactionPlan(inputs, output, includesOldest));
        // exercise ends
    }

    /** Returns the total size of the tables' files. */
    static long bytes(List<Table> tables) {
        return tables.stream().mapToLong(table -> table.file().fileBytes()).sum();
    }
}
