package kvstore.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * In-memory model of a store. Tables map keys to versions, with negative versions for tombstones. It runs the
 * compactions that a picker chooses, and checks that they do not change the visible contents.
 */
final class ModelStore {
    static final int ENTRY_BYTES = 10;

    /**
     * Average verification budget per step. A full check is slow, so large stores are checked only after some steps.
     */
    private static final int ENTRIES_LOOKED_AT_EACH_STEP = 2000;

    private CompactionPicker picker;
    private final Map<Long, NavigableMap<Integer, Long>> contents = new HashMap<>();
    private final Map<Integer, Long> truth = new HashMap<>();
    private NavigableMap<Integer, Long> memtable = new TreeMap<>();
    private Levels levels = Levels.empty();
    private long lastNumber;
    private long lastVersion;
    private long userBytes;
    private long tableBytes;
    private int stepsSinceLook;

    ModelStore(CompactionPicker picker) {
        this.picker = picker;
    }

    /** Switches the picker, as reopening the store with another strategy would. */
    void reopenWith(CompactionPicker other) {
        picker = other;
    }

    void put(int key) {
        memtable.put(key, ++lastVersion);
        truth.put(key, lastVersion);
        userBytes += ENTRY_BYTES;
    }

    void delete(int key) {
        memtable.put(key, - ++lastVersion);
        truth.remove(key);
        userBytes += ENTRY_BYTES;
    }

    int memtableEntries() {
        return memtable.size();
    }

    void flush() {
        if (!memtable.isEmpty()) {
            apply(new Edit(List.of(table(memtable, 0, lastNumber + 1)), List.of()));
            memtable = new TreeMap<>();
        }
    }

    /** Runs all due compactions and returns their number. */
    int compact() {
        int steps = 0;
        for (Optional<Compaction> next = picker.pick(levels); next.isPresent(); next = picker.pick(levels)) {
            run(next.get());
            assertThat(++steps).as("steps without an end: %s", next.get()).isLessThan(10_000);
        }
        return steps;
    }

    /** Runs all compactions, including idle-time ones. */
    void settle() {
        int steps = 0;
        for (Optional<Compaction> next = whenIdle(); next.isPresent(); next = whenIdle()) {
            run(next.get());
            assertThat(++steps).as("steps without an end: %s", next.get()).isLessThan(10_000);
        }
        look("everything");
    }

    private Optional<Compaction> whenIdle() {
        return picker.pick(levels).or(() -> picker.pickWhenIdle(levels));
    }

    void run(Compaction compaction) {
        List<Long> inputs = compaction.inputs().stream().map(TableInfo::number).toList();
        assertThat(new HashSet<>(inputs)).as("inputs of %s", compaction).hasSameSizeAs(inputs);
        if (compaction.isTrivialMove()) {
            apply(compaction.move());
        } else {
            apply(compaction.replacedBy(merged(compaction)));
        }
        if (++stepsSinceLook > truth.size() / ENTRIES_LOOKED_AT_EACH_STEP) {
            look(compaction.toString());
        }
    }

    private void look(String after) {
        stepsSinceLook = 0;
        assertThat(visible()).as("what is visible after %s", after).isEqualTo(truth);
    }

    private List<TableInfo> merged(Compaction compaction) {
        NavigableMap<Integer, Long> merged = new TreeMap<>();
        for (List<TableInfo> run : compaction.runs()) {
            assertThat(KeySpan.areApart(run)).as("run %s", run).isTrue();
            for (TableInfo table : run) {
                contentsOf(table).forEach(merged::putIfAbsent);
            }
        }
        List<TableInfo> outputs = new ArrayList<>();
        OutputCut cut = compaction.outputCut();
        NavigableMap<Integer, Long> output = new TreeMap<>();
        for (Map.Entry<Integer, Long> entry : merged.entrySet()) {
            byte[] key = key(entry.getKey());
            if (entry.getValue() < 0 && compaction.hidesNothing(key, 0, key.length)) {
                continue;
            }
            if (cut.before(key, 0, key.length, (long) output.size() * ENTRY_BYTES)) {
                outputs.add(table(output, compaction.outputLevel(), compaction.outputAge()));
                output = new TreeMap<>();
            }
            output.put(entry.getKey(), entry.getValue());
        }
        if (!output.isEmpty()) {
            outputs.add(table(output, compaction.outputLevel(), compaction.outputAge()));
        }
        return outputs;
    }

    private TableInfo table(NavigableMap<Integer, Long> entries, int level, long age) {
        contents.put(++lastNumber, entries);
        tableBytes += (long) entries.size() * ENTRY_BYTES;
        return new TableInfo(
                lastNumber,
                level,
                age,
                (long) entries.size() * ENTRY_BYTES,
                entries.size(),
                entries.values().stream().filter(version -> version < 0).count(),
                key(entries.firstKey()),
                key(entries.lastKey()));
    }

    private void apply(Edit edit) {
        levels = levels.with(edit);
        contents.keySet()
                .retainAll(levels.tables().stream().map(TableInfo::number).collect(Collectors.toSet()));
    }

    private NavigableMap<Integer, Long> contentsOf(TableInfo table) {
        return Optional.ofNullable(contents.get(table.number())).orElseThrow();
    }

    /**
     * Returns the contents visible to a reader. The first table with a key wins; asserts that no later table has a
     * newer version.
     */
    private Map<Integer, Long> visible() {
        Map<Integer, Long> found = new HashMap<>(memtable);
        for (TableInfo table : levels.tables()) {
            contentsOf(table).forEach((key, version) -> {
                Long newer = found.putIfAbsent(key, version);
                if (newer != null && Math.abs(newer) <= Math.abs(version)) { // an assertion per entry is too slow
                    fail("version %s of key %s lies below %s, in %s", version, key, newer, table);
                }
            });
        }
        found.values().removeIf(version -> version < 0);
        return found;
    }

    Levels levels() {
        return levels;
    }

    /** Returns the size of the live data, without obsolete versions or tombstones. */
    long liveBytes() {
        return (long) truth.size() * ENTRY_BYTES;
    }

    double spaceAmplification() {
        return (double) levels.bytes() / liveBytes();
    }

    /** Returns the bytes written to tables per byte written by the user. */
    double writeAmplification() {
        return (double) tableBytes / userBytes;
    }

    static byte[] key(int number) {
        return ByteBuffer.allocate(4).putInt(number).array();
    }
}
