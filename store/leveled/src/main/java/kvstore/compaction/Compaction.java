package kvstore.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.KeyRange;

/**
 * A compaction plan: the input tables to merge and the level that receives the output. Immutable.
 *
 * <p>If several inputs contain a key, the version in the first of {@link #runs} wins and the other versions are
 * dropped. A tombstone is also dropped if it {@link #hidesNothing}.
 */
public final class Compaction {
    /** Each range ends with a table that is not full, so more ranges would fragment the level. */
    private static final int MAX_RANGES = 8;

    private final List<TableInfo> newer;
    private final List<TableInfo> older;
    private final int outputLevel;
    private final KeyCoverage beneath;
    private final List<TableInfo> grandparents;
    private final Settings settings;
    private final String reason;

    private Compaction(
            Levels levels,
            List<TableInfo> newer,
            List<TableInfo> older,
            int outputLevel,
            Settings settings,
            String reason) {
        this.newer = List.copyOf(newer);
        this.older = List.copyOf(older);
        this.outputLevel = outputLevel;
        this.settings = settings;
        this.reason = reason;
        this.beneath = KeyCoverage.of(tablesBeneath(levels));
        this.grandparents =
                outputLevel == 0 ? List.of() : levels.overlapping(outputLevel + 1, smallestKey(), largestKey());
    }

    private Compaction(Compaction plan, String reason) {
        this.newer = plan.newer;
        this.older = plan.older;
        this.outputLevel = plan.outputLevel;
        this.settings = plan.settings;
        this.beneath = plan.beneath;
        this.grandparents = plan.grandparents;
        this.reason = reason;
    }

    /** Returns the same plan with another {@link #reason}. */
    public Compaction because(String other) {
        return new Compaction(this, other);
    }

    /** Plans a merge of {@code newer} with the tables that it overlaps on the output level. */
    static Compaction down(Levels levels, List<TableInfo> newer, int outputLevel, Settings settings, String reason) {
        KeySpan span = KeySpan.of(newer);
        List<TableInfo> older = newer.get(0).level() == outputLevel
                ? List.of()
                : levels.overlapping(outputLevel, span.smallest(), span.largest());
        return new Compaction(levels, newer, older, outputLevel, settings, reason);
    }

    /** Plans the rewrite of one table on its own level. */
    public static Compaction inPlace(Levels levels, TableInfo table, Settings settings, String reason) {
        return down(levels, List.of(table), table.level(), settings, reason);
    }

    /** Plans a merge of adjacent sorted runs into one level-0 table. */
    static Compaction ofRuns(Levels levels, List<List<TableInfo>> runs, Settings settings, String reason) {
        Stream<TableInfo> tables = runs.stream().flatMap(List::stream);
        return new Compaction(levels, tables.toList(), List.of(), 0, settings, reason);
    }

    /** Returns the tables outside this compaction that may contain older versions of the input keys. */
    private List<TableInfo> tablesBeneath(Levels levels) {
        Set<TableInfo> inputs = Set.copyOf(inputs());
        long oldest = outputLevel == 0 ? outputAge() : Long.MIN_VALUE;
        return levels.tables().stream()
                .filter(table -> !inputs.contains(table))
                .filter(table -> table.level() > outputLevel || (table.level() == 0 && table.age() < oldest))
                .filter(table -> table.overlaps(smallestKey(), largestKey()))
                .toList();
    }

    /** Returns the inputs that triggered the compaction. They are newer than those on the output level. */
    public List<TableInfo> newer() {
        return newer;
    }

    public List<TableInfo> inputs() {
        return Stream.concat(newer.stream(), older.stream()).toList();
    }

    /** Returns the inputs as sorted runs, newest first. Within a run, tables are in key order and do not overlap. */
    public List<List<TableInfo>> runs() {
        List<List<TableInfo>> runs = new ArrayList<>();
        for (TableInfo table : inputs()) {
            List<TableInfo> last = runs.isEmpty() ? List.of() : runs.getLast();
            if (table.level() == 0 || last.isEmpty() || last.get(0).level() != table.level()) {
                last = new ArrayList<>();
                runs.add(last);
            }
            last.add(table);
        }
        return runs.stream().map(List::copyOf).toList();
    }

    /** Returns the level of the output tables. */
    public int outputLevel() {
        return outputLevel;
    }

    /** Returns the age of the output tables, which is that of the newest input. */
    public long outputAge() {
        return inputs().stream().mapToLong(TableInfo::age).max().orElseThrow();
    }

    public long inputBytes() {
        return inputs().stream().mapToLong(TableInfo::bytes).sum();
    }

    public long inputEntries() {
        return inputs().stream().mapToLong(TableInfo::entries).sum();
    }

    public byte[] smallestKey() {
        return KeySpan.of(inputs()).smallest();
    }

    public byte[] largestKey() {
        return KeySpan.of(inputs()).largest();
    }

    /** Returns a human-readable reason for the compaction. */
    public String reason() {
        return reason;
    }

    /**
     * Returns whether all tombstones can be dropped, because no other table may contain older versions of the input
     * keys.
     */
    public boolean dropsTombstones() {
        return beneath.isEmpty();
    }

    /**
     * Returns whether a tombstone for the key can be dropped, because no older version can exist outside the inputs.
     */
    public boolean hidesNothing(byte[] bytes, int offset, int length) {
        return !beneath.mayHave(bytes, offset, length);
    }

    /**
     * Returns whether the inputs can be moved to the output level by {@link #move}, without being read or rewritten.
     */
    public boolean isTrivialMove() {
        return older.isEmpty()
                && newer.get(0).level() < outputLevel
                && KeySpan.areApart(newer)
                && !(dropsTombstones() && newer.stream().anyMatch(TableInfo::hasManyTombstones));
    }

    /** Returns the edit that performs the trivial move. */
    public Edit move() {
        if (!isTrivialMove()) {
            throw new IllegalStateException("the tables have to be merged: inputs=" + inputs());
        }
        return new Edit(newer.stream().map(table -> table.atLevel(outputLevel)).toList(), numbers(newer));
    }

    /** Returns the edit that replaces the inputs with {@code outputs}, which is empty if every entry was dropped. */
    public Edit replacedBy(List<TableInfo> outputs) {
        return new Edit(outputs, numbers(inputs()));
    }

    private static List<Long> numbers(List<TableInfo> tables) {
        return tables.stream().map(TableInfo::number).collect(Collectors.toList());
    }

    /**
     * Divides all keys into ascending ranges that can be merged independently. The ranges begin at table boundaries of
     * the output level or the level below, whichever has more. Their number is a power of two, so that two or four
     * threads finish together. An output on level 0 must be a single table, so it has one range.
     *
     * @param minBytes the least average input of a range, which is also at least the size of two output tables
     */
    public List<KeyRange> split(long minBytes) {
        List<TableInfo> borders = older.size() > grandparents.size() ? older : grandparents;
        long bySize = inputBytes() / Math.max(minBytes, 2 * settings.tableBytes());
        int count = Integer.highestOneBit(Math.clamp(Math.min(bySize, borders.size()), 1, MAX_RANGES));
        List<KeyRange> ranges = new ArrayList<>();
        byte[] from = null;
        for (int i = 1; i <= count; i++) {
            byte[] to =
                    i == count ? null : borders.get(i * borders.size() / count).smallestKey();
            ranges.add(KeyRange.of(from, to));
            from = to;
        }
        return ranges;
    }

    /** Returns a new splitter that chooses the output table boundaries during one pass over the merged entries. */
    public OutputCut outputCut() {
        return outputLevel == 0
                ? new OutputCut(Long.MAX_VALUE, Long.MAX_VALUE, List.of())
                : new OutputCut(settings.tableBytes(), settings.multiplier() * settings.tableBytes(), grandparents);
    }

    @Override
    public String toString() {
        return reason + ": " + newer + " and " + older + " to level " + outputLevel;
    }
}
