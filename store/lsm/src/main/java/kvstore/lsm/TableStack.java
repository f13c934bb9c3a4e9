package kvstore.lsm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import kvstore.StoreStats;
import kvstore.directory.DataDirectory;
import kvstore.files.Inventory;
import kvstore.files.InventoryFile;
import kvstore.io.internal.EngineLog;
import kvstore.memtable.Memtable;
import kvstore.sstable.SsTableVerifier;

/**
 * The table layer of week 2: each flush adds a table, and tables are never compacted. The directory listing determines
 * which tables exist, and the inventory records those that must exist.
 *
 * @see kvstore.simple.lsm.TableStack the simple version, to read first
 */
final class TableStack implements TableLayer {
    private static final EngineLog LOG = new EngineLog(TableStack.class);

    /** Warning threshold. A get of an absent key searches every table, which takes about 1 ms with this many. */
    private static final int MANY = 1000;

    private final DataDirectory directory;
    private final long durableOperation;
    private final InventoryFile inventory;
    private volatile StackedTables tables;

    private TableStack(DataDirectory directory, Inventory durable, StackedTables tables) {
        this.directory = directory;
        this.durableOperation = durable.lastOperation();
        this.inventory = new InventoryFile(directory, durable, seals(tables));
        this.tables = tables;
        tables.retain();
    }

    static TableStack open(DataDirectory directory) throws IOException {
        TableFiles files = TableFiles.of(directory);
        List<TableHandle> handles = new ArrayList<>();
        try {
            for (long number = 0; number < files.count(); number++) {
                TableHandle handle = MemtableWriter.open(directory, number);
                handles.add(handle);
                files.check(handle);
            }
            Collections.reverse(handles);
            return new TableStack(directory, files.inventory(), new StackedTables(handles));
        } catch (IOException | RuntimeException | Error e) {
            handles.forEach(handle -> handle.closeAfter(e));
            throw e;
        }
    }

    @Override
    public TableSet tables() {
        return tables;
    }

    @Override
    public long durableOperation() {
        return durableOperation;
    }

    @Override
    public long add(Memtable memtable, long log, long lastOperation, Consumer<TableSet> publish) throws IOException {
        TableHandle table = MemtableWriter.write(directory, memtable, log);
        note(table);
        StackedTables before = tables;
        StackedTables after = before.with(table);
        after.retain();
        tables = after;
        publish.accept(after);
        before.release();
        warnOfMany(after.count());
        return table.table().sizeBytes();
    }

    /** Adds the table to the inventory. Closes it on failure, because no table set owns it yet. */
    private void note(TableHandle table) throws IOException {
        try {
            inventory.add(table.seal());
        } catch (IOException | RuntimeException | Error e) {
            table.closeAfter(e);
            throw e;
        }
    }

    private void warnOfMany(int count) {
        if (count % MANY == 0) {
            LOG.warn(
                    "the store in {} has {} tables, and reads get slower with each, because the engine lsm never merges them;"
                            + " 'kv upgrade' makes it a store of leveled, which does",
                    directory.path(),
                    count);
        }
    }

    @Override
    public void recovered(long lastOperation) throws IOException {
        inventory.reached(lastOperation);
    }

    @Override
    public void closing(long lastOperation) {
        inventory.reachedIfPossible(lastOperation);
    }

    @Override
    public void checkBeforeCopy(Path table) throws IOException {
        var _ = SsTableVerifier.verify(directory.disk(), table);
    }

    @Override
    public void writeList(Path target, TableSet copied, long lastOperation) throws IOException {
        InventoryFile.write(target, directory.disk(), new Inventory(lastOperation, seals((StackedTables) copied)));
    }

    @Override
    public StoreStats addTo(StoreStats stats) {
        return stats.with(
                "upgrade_advised",
                tables.count() >= MANY ? 1 : 0,
                "(1: yes, so many tables slow down reads; see 'kv upgrade')");
    }

    @Override
    public void close() {
        tables.release();
    }

    /** Returns the seals in order of table number. */
    private static List<Inventory.TableSeal> seals(StackedTables tables) {
        List<Inventory.TableSeal> seals = new ArrayList<>();
        tables.newestFirst().forEach(table -> seals.add(table.seal()));
        Collections.reverse(seals);
        return seals;
    }
}
