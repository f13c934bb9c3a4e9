package kvstore.simple.leveled;

import static kvstore.simple.leveled.CompactionPolicy.bytes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Size-tiered compaction: a level is one sorted run of any size, and is rewritten only with about as much newer data. */
final class TieredCompaction {
    private TieredCompaction() {}

    /**
     * Plans to merge levels 0 and 1, and each next level that has at most 1.5 times the bytes of the inputs so far. The
     * output goes to the last of these levels. Returns {@code null} while level 0 has fewer than {@code level0Tables}.
     */
    static @Nullable CompactionPlan pick(Version version, int level0Tables) {
        // exercise week3/simple-tiered
        if (version.level(0).size() < level0Tables) {
            return null;
        }
        List<Table> inputs = new ArrayList<>(version.level(0));
        inputs.addAll(version.level(1));
        int output = 1;
        while (output < Version.LEVELS - 1 && 2 * bytes(version.level(output + 1)) <= 3 * bytes(inputs)) {
            output++;
            inputs.addAll(version.level(output));
        }
        boolean includesOldest = inputs.size() == version.tables().size();
        return new CompactionPlan(inputs, output, includesOldest);
        // exercise ends
    }

    /**
     * Runs the merge that {@link #pick} plans, if any. Then merges everything if more than {@code maxRuns} of the levels
     * from 1 on are in use, because a read may search each of them.
     */
    static void run(LeveledTables tables, int level0Tables, int maxRuns) throws IOException {
        CompactionPlan plan = pick(tables.version(), level0Tables);
        if (plan != null) {
            tables.compact(plan);
        }
        Version version = tables.version();
        long runs = IntStream.range(1, Version.LEVELS)
                .filter(level -> !version.level(level).isEmpty())
                .count();
        if (runs > maxRuns) {
            tables.compact(CompactionPlan.full(version));
        }
    }
}
