package kvstore.simple.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import kvstore.directory.DataDirectory;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.lsm.BackgroundTask;
import kvstore.simple.lsm.MergeIterator;
import kvstore.simple.lsm.SSTable;
import kvstore.simple.lsm.Tables;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * Tables in levels. Every change has three steps: write the new tables, replace the manifest, and delete the tables that
 * it no longer lists. The second step is the commit point. A crash before or after it leaves only unlisted files behind.
 *
 * <p><b>Threads.</b> One flush, one merge and any number of reads may run at once. A flush holds this object's lock
 * throughout, a merge only while it begins and commits, and a read never.
 */
final class LeveledTables implements Tables {
    /** A flush waits for compaction at this many tables on level 0, because each of them slows down the reads. */
    static final int MAX_LEVEL_0_TABLES = 12;

    private final DataDirectory directory;
    private final Settings settings;

    /** The total {@link KeyValue#size} at which a compaction ends an output table. */
    private final long tableBytes;

    private final TableFiles files;
    private final Readers readers = new Readers(this::version);
    private final BackgroundTask compaction;
    private final BackgroundTask cleanup;

    /** The tables that the manifest no longer lists, but that a reader still uses. */
    private final Set<Long> obsolete = new TreeSet<>();

    private volatile Version version = new Version(List.of());

    /** The tables from this number on were created after the latest merge began: by that merge, or by a flush. */
    private long mergeStart = Long.MAX_VALUE;

    /** @param executor runs the compactions, and deletes tables after their last reader */
    LeveledTables(DataDirectory directory, long tableBytes, Settings settings, Executor executor) {
        this.directory = directory;
        this.settings = settings;
        this.tableBytes = tableBytes;
        this.files = new TableFiles(directory, settings);
        this.compaction = new BackgroundTask("compaction", executor, this::runPolicy);
        this.cleanup = new BackgroundTask("deletion of a table", executor, this::deleteObsolete);
    }

    /** Adds a table to level 0, and starts a compaction. Throws if an earlier one has failed. */
    @Override
    public void add(EntryIterator entries) throws IOException {
        if (version.level(0).size() >= MAX_LEVEL_0_TABLES) {
            compaction.await();
        }
        synchronized (this) {
            addToLevel0(entries);
        }
        compaction.start();
        compaction.throwIfFailed();
        cleanup.throwIfFailed();
    }

    private void runPolicy() throws IOException {
        switch (settings.compaction()) {
            case NONE -> {}
            case LEVELED -> compactWhileNeeded();
            case TIERED -> CompactionPolicy.afterFlush(this, tableBytes);
        }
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
    private synchronized void commit(Version proposed) throws IOException {
        Version next = withRecentFlushes(proposed);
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
        beginMerge(plan);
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

    private synchronized void beginMerge(CompactionPlan plan) {
        plan.validate(version);
        mergeStart = files.nextNumber();
    }

    /** A merge derives its version without the lock, so that version may lack the tables of concurrent flushes. */
    private Version withRecentFlushes(Version proposed) {
        List<Table> missing = version.level(0).stream()
                .filter(table ->
                        table.number() >= mergeStart && !proposed.level(0).contains(table))
                .toList();
        return proposed.with(List.of(), missing);
    }

    /** Durably writes a table with the next number. It is not part of the store until a commit lists it. */
    private Table createTable(int level, EntryIterator entries) throws IOException {
        return files.create(level, entries);
    }

    /** Opens an existing table. A missing file is reported as corruption. */
    private Table openTable(long number, int level) throws IOException {
        return files.open(number, level);
    }

    /** Closes and deletes an unlisted table, after its last reader. Spares the outputs of a running merge. */
    private void deleteTable(long number) throws IOException {
        if (readers.use(number)) {
            obsolete.add(number);
        } else if (number < mergeStart) {
            obsolete.remove(number);
            files.delete(number);
        }
    }

    private synchronized void deleteObsolete() throws IOException {
        for (long number : List.copyOf(obsolete)) {
            deleteTable(number);
        }
    }

    Version version() {
        return version;
    }

    @Override
    public @Nullable KeyValue get(byte[] key) throws IOException {
        Version current = readers.enter();
        try {
            return current.get(key);
        } finally {
            leave(current);
        }
    }

    @Override
    public List<EntryIterator> scans(byte[] from) {
        return version.scans(from);
    }

    @Override
    public Pinned pin() {
        Version current = readers.enter();
        return new Pinned() {
            @Override
            public List<EntryIterator> scans(byte[] from) {
                return current.scans(from);
            }

            @Override
            public void close() {
                leave(current);
            }
        };
    }

    private void leave(Version used) {
        if (readers.leave(used)) {
            cleanup.start();
        }
    }

    @Override
    public boolean isBusy() {
        return compaction.isBusy() || cleanup.isBusy();
    }

    @Override
    public Optional<SimpleStore.Change> fullCompaction() {
        return Optional.of(() -> compaction.runAlone(() -> compact(CompactionPlan.full(version))));
    }

    @Override
    public List<TablePart> describe() {
        return version.tables().stream().map(Table::describe).toList();
    }

    @Override
    public void close() throws IOException {
        try (files;
                cleanup) {
            compaction.close();
        }
    }
}
