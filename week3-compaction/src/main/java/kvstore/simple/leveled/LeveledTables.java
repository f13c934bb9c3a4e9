package kvstore.simple.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.lsm.MergeIterator;
import kvstore.simple.lsm.SSTable;
import kvstore.simple.lsm.Tables;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * Tables in levels. Compaction runs in the writer's thread after each flush.
 *
 * <p>Every change has three steps: write the new tables, replace the manifest, and delete the tables that it no longer
 * lists. The second step is the commit point. A crash before or after it leaves only unlisted files behind.
 */
final class LeveledTables implements Tables {
    private final DataDirectory directory;

    /** The total {@link KeyValue#size} at which a compaction ends an output table. */
    private final long tableBytes;

    /** All open files by table number, including those of a change that failed before its commit. */
    private final Map<Long, TableFile> openFiles = new HashMap<>();

    private Version version = new Version(List.of());
    private long nextNumber;

    LeveledTables(DataDirectory directory, long tableBytes) {
        this.directory = directory;
        this.tableBytes = tableBytes;
    }

    /** Adds a table to level 0, and calls {@link CompactionPolicy#afterFlush}. */
    @Override
    public void add(EntryIterator entries) throws IOException {
        addToLevel0(entries);
        CompactionPolicy.afterFlush(this, tableBytes);
    }

    /** Writes a table on level 0, and commits it. */
    void addToLevel0(EntryIterator entries) throws IOException {
        // exercise week3/simple-commit
        commit(version.with(List.of(), List.of(createTable(0, entries))));
        // exercise ends
    }

    /** Opens the tables that the manifest lists, and commits them again, which deletes the leftovers of a crash. */
    @Override
    public void recover() throws IOException {
        // exercise week3/simple-commit
        List<Table> tables = new ArrayList<>();
        for (Map.Entry<Long, Integer> listed : ManifestFile.read(directory).entrySet()) {
            tables.add(openTable(listed.getKey(), listed.getValue()));
        }
        commit(new Version(tables));
        // exercise ends
    }

    /** Records a version in the manifest, makes it the current one, and deletes all other table files. */
    private void commit(Version next) throws IOException {
        // exercise week3/simple-commit
        Map<Long, Integer> levelByTable = new TreeMap<>();
        next.tables().forEach(table -> levelByTable.put(table.number(), table.level()));
        ManifestFile.write(directory, levelByTable);
        version = next;
        for (long number : SSTable.numbersIn(directory)) {
            if (!levelByTable.containsKey(number)) {
                deleteTable(number);
            }
        }
        // exercise ends
    }

    /** Compacts until no level is too large. One compaction may overfill the next level. */
    void compactWhileNeeded() throws IOException {
        // exercise week3/simple-compact
        CompactionPlan plan = CompactionPlan.pick(version, tableBytes);
        while (plan != null) {
            compact(plan);
            plan = CompactionPlan.pick(version, tableBytes);
        }
        // exercise ends
    }

    /** Merges the inputs into tables of about {@link #tableBytes}, which replace the inputs in one commit. */
    void compact(CompactionPlan plan) throws IOException {
        // exercise week3/simple-compact
        MergeIterator merged = new MergeIterator(plan.inputs().stream()
                .map(table -> table.file().scan(Bytes.EMPTY))
                .toList());
        EntryIterator entries = plan.dropsTombstones() ? merged.withoutTombstones() : merged;
        List<Table> outputs = new ArrayList<>();
        KeyValue entry = entries.next();
        while (entry != null) {
            List<KeyValue> contents = new ArrayList<>();
            long bytes = 0;
            while (entry != null && bytes < tableBytes) {
                contents.add(entry);
                bytes += entry.size();
                entry = entries.next();
            }
            outputs.add(createTable(plan.outputLevel(), EntryIterator.of(contents)));
        }
        commit(version.with(plan.inputs(), outputs));
        // exercise ends
    }

    /** Durably writes a table with the next number. It is not part of the store until a commit lists it. */
    private Table createTable(int level, EntryIterator entries) throws IOException {
        return register(nextNumber, level, CompressedTable.create(directory, nextNumber, entries));
    }

    /** Opens an existing table. A missing file is reported as corruption. */
    private Table openTable(long number, int level) throws IOException {
        return register(number, level, TableFile.open(directory, number));
    }

    private Table register(long number, int level, TableFile file) throws IOException {
        openFiles.put(number, file);
        nextNumber = Math.max(nextNumber, number + 1);
        return new Table(number, level, file);
    }

    /** Closes a table if it is open, and deletes its file. */
    private void deleteTable(long number) throws IOException {
        TableFile file = openFiles.remove(number);
        if (file != null) {
            file.close();
        }
        directory.delete(FileNames.table(number));
    }

    Version version() {
        return version;
    }

    @Override
    public @Nullable KeyValue get(byte[] key) throws IOException {
        return version.get(key);
    }

    @Override
    public List<EntryIterator> scans(byte[] from) {
        return version.scans(from);
    }

    @Override
    public Optional<SimpleStore.Change> fullCompaction() {
        return Optional.of(() -> compact(CompactionPlan.full(version)));
    }

    @Override
    public List<TablePart> describe() {
        return version.tables().stream().map(Table::describe).toList();
    }

    @Override
    public void close() throws IOException {
        for (TableFile file : openFiles.values()) {
            file.close();
        }
    }
}
