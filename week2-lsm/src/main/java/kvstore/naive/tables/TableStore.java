package kvstore.naive.tables;

import java.io.Closeable;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.MergeIterator;
import kvstore.simple.lsm.SSTable;
import org.jspecify.annotations.Nullable;

/**
 * A store for data that rarely changes. It has no log: each batch becomes a table. Four tables are merged into one,
 * which has only the live values.
 *
 * <p>A batch is atomic, and durable when {@link #write} returns. Not thread-safe.
 */
final class TableStore implements Closeable {
    // exercise week2/debug-store
    private static final int MAX_TABLES = 4;

    private final DataDirectory directory;
    private final NavigableMap<Long, SSTable> tables = new TreeMap<>(Comparator.reverseOrder());

    TableStore(DataDirectory directory) throws IOException {
        this.directory = directory;
        for (long number : SSTable.numbersIn(directory)) {
            tables.put(number, SSTable.open(directory, number));
        }
    }

    /** Returns the value, or {@code null} if the key is absent or deleted. */
    byte @Nullable [] get(byte[] key) throws IOException {
        for (SSTable table : tables.values()) {
            KeyValue entry = table.get(key);
            if (entry != null) {
                return entry.value();
            }
        }
        return null;
    }

    void write(List<KeyValue> batch) throws IOException {
        NavigableMap<byte[], KeyValue> sorted = new TreeMap<>(Bytes::compare);
        batch.forEach(entry -> sorted.put(entry.key(), entry));
        add(List.copyOf(sorted.values()));
        if (tables.size() >= MAX_TABLES) {
            merge();
        }
    }

    private void merge() throws IOException {
        var inputs = List.copyOf(tables.descendingKeySet()); // flaw: var inputs = List.copyOf(tables.keySet());
        List<EntryIterator> scans =
                tables.values().stream().map(table -> table.scan(Bytes.EMPTY)).toList();
        add(new MergeIterator(scans).withoutTombstones().toList());
        for (long number : inputs) {
            remove(number);
        }
    }

    private void add(List<KeyValue> entries) throws IOException {
        if (!entries.isEmpty()) {
            long number = tables.isEmpty() ? 0 : tables.firstKey() + 1;
            tables.put(number, SSTable.create(directory, number, EntryIterator.of(entries)));
        }
    }

    private void remove(long number) throws IOException {
        SSTable table = tables.remove(number);
        if (table != null) {
            table.close();
            directory.delete(FileNames.table(number));
            directory.disk().forceDirectory(directory.path());
        }
    }

    @Override
    public void close() throws IOException {
        for (SSTable table : tables.values()) {
            table.close();
        }
    }
    // exercise ends
}
