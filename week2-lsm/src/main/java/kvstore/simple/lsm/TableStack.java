package kvstore.simple.lsm;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kvstore.directory.DataDirectory;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/** Tables that are numbered 0, 1, 2 and so on in the order of their flushes, and never merged or deleted. */
final class TableStack implements Tables {
    private final DataDirectory directory;

    /** The open tables, newest first. A change replaces the list's array, so readers need no lock. */
    private final List<SSTable> tables = new CopyOnWriteArrayList<>();

    TableStack(DataDirectory directory) {
        this.directory = directory;
    }

    /** Opens all tables. A gap in their numbers is corruption. */
    @Override
    public void recover() throws IOException {
        // exercise week2/simple-stack
        int count = SSTable.numbersIn(directory).size();
        for (int number = 0; number < count; number++) {
            tables.add(0, SSTable.open(directory, number));
        }
        // exercise ends
    }

    /** Creates the table with the next number. */
    @Override
    public void add(EntryIterator entries) throws IOException {
        // exercise week2/simple-stack
        tables.add(0, SSTable.create(directory, tables.size(), entries));
        // exercise ends
    }

    /** Returns the key's newest entry, which may be a tombstone, or {@code null} if there is none. */
    @Override
    public @Nullable KeyValue get(byte[] key) throws IOException {
        List<SSTable> tables = List.copyOf(this.tables); // from chapter 5 on, a flush may add a table meanwhile
        // exercise week2/simple-stack
        for (SSTable table : tables) {
            KeyValue entry = table.get(key);
            if (entry != null) {
                return entry;
            }
        }
        return null;
        // exercise ends
    }

    /** Returns a scan of each table, newest first. */
    @Override
    public List<EntryIterator> scans(byte[] from) {
        // exercise week2/simple-stack
        return tables.stream().map(table -> table.scan(from)).toList();
        // exercise ends
    }

    /** A table is never deleted, so a copy of the list suffices. */
    @Override
    public Pinned pin() {
        TableStack copy = new TableStack(directory);
        copy.tables.addAll(tables);
        return copy::scans;
    }

    @Override
    public List<TablePart> describe() {
        return tables.stream()
                .map(table -> table.describe(StorePicture.NO_LEVEL))
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (SSTable table : tables) {
            table.close();
        }
    }
}
