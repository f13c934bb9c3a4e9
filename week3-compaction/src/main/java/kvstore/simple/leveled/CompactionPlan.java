package kvstore.simple.leveled;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import kvstore.simple.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The tables of one merge, and their choice by leveled compaction.
 *
 * @param inputs the tables to merge, newest first
 * @param dropsTombstones whether no deeper table can have a value that a tombstone of the inputs must still hide
 */
record CompactionPlan(List<Table> inputs, int outputLevel, boolean dropsTombstones) {
    /** Level 0 is compacted when it has at least this many tables. */
    static final int LEVEL_0_TABLES = 4;

    private static final int GROWTH = 10;

    /** Returns the capacity of a level from 1 on. Each level holds ten times as much as the one above. */
    static long maxBytes(int level, long tableBytes) {
        return LEVEL_0_TABLES * tableBytes * (long) Math.pow(GROWTH, level - 1);
    }

    /**
     * Plans to push down all of level 0 if it is full, or else the oldest table of the first level that exceeds its
     * capacity. The last level has no limit. Returns {@code null} if no compaction is needed.
     */
    static @Nullable CompactionPlan pick(Version version, long tableBytes) {
        // exercise week3/simple-pick
        if (version.level(0).size() >= LEVEL_0_TABLES) {
            return pushDown(version, version.level(0), 1);
        }
        for (int level = 1; level < Version.LEVELS - 1; level++) {
            List<Table> tables = version.level(level);
            long bytes =
                    tables.stream().mapToLong(table -> table.file().fileBytes()).sum();
            if (bytes > maxBytes(level, tableBytes)) {
                Table oldest = Collections.min(tables, Comparator.comparingLong(Table::number));
                return pushDown(version, List.of(oldest), level + 1);
            }
        }
        return null;
        // exercise ends
    }

    /** Plans to merge {@code upper} with the overlapping tables of the output level. */
    private static CompactionPlan pushDown(Version version, List<Table> upper, int outputLevel) {
        // exercise week3/simple-pick
        List<Table> inputs = new ArrayList<>(upper);
        inputs.addAll(overlapping(version.level(outputLevel), upper));
        boolean dropsTombstones = true;
        for (int level = outputLevel + 1; level < Version.LEVELS; level++) {
            dropsTombstones &= overlapping(version.level(level), inputs).isEmpty();
        }
        return new CompactionPlan(inputs, outputLevel, dropsTombstones);
        // exercise ends
    }

    /** Returns the candidates that overlap the range from the least to the greatest key of {@code tables}, inclusive. */
    private static List<Table> overlapping(List<Table> candidates, List<Table> tables) {
        // exercise week3/simple-pick
        byte[] first = tables.stream().map(Table::firstKey).min(Bytes::compare).orElseThrow();
        byte[] last = tables.stream().map(Table::lastKey).max(Bytes::compare).orElseThrow();
        return candidates.stream()
                .filter(table -> Bytes.compare(table.lastKey(), first) >= 0)
                .filter(table -> Bytes.compare(table.firstKey(), last) <= 0)
                .toList();
        // exercise ends
    }

    /** Plans to merge all tables into the deepest level in use, for the command {@code COMPACT}. */
    static CompactionPlan full(Version version) {
        List<Table> all = version.tables();
        return new CompactionPlan(
                all, all.isEmpty() ? 1 : Math.max(1, all.getLast().level()), true);
    }

    /** Throws {@link IllegalArgumentException} if this merge could lose an entry, or bring back an older one. */
    void validate(Version version) {
        require(outputLevel >= 1 && outputLevel < Version.LEVELS, () -> "its output level is not 1 to 6");
        List<Table> others = new ArrayList<>(version.tables());
        for (Table input : inputs) {
            require(others.remove(input), () -> input + " is listed twice, or is not in the current version");
        }
        for (int i = 0; i < inputs.size(); i++) {
            Table input = inputs.get(i);
            for (Table later : inputs.subList(i + 1, inputs.size())) {
                require(
                        !later.overlaps(input) || input.isNewerThan(later),
                        () -> "its inputs are not newest first: " + later + " is newer than " + input);
            }
            for (Table other : others) {
                if (other.overlaps(input)) {
                    boolean isNewer = other.isNewerThan(input);
                    require(
                            isNewer ? other.level() < outputLevel : other.level() > outputLevel,
                            () -> "it leaves out " + other + ", which overlaps " + input + " and lies in its way");
                    require(isNewer || !dropsTombstones, () -> "it drops tombstones that may hide values of " + other);
                }
            }
        }
    }

    private void require(boolean condition, Supplier<String> problem) {
        if (!condition) {
            throw new IllegalArgumentException(
                    "the compaction plan is invalid, because " + problem.get() + ": " + this);
        }
    }
}
