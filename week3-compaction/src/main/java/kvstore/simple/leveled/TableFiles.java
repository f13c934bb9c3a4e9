package kvstore.simple.leveled;

import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.simple.EntryIterator;

/** Creates, opens and deletes the table files of a store, with the store's settings. Thread-safe. */
final class TableFiles implements Closeable {
    private final DataDirectory directory;
    private final Settings settings;
    private final BlockCache cache;
    private final AtomicLong nextNumber = new AtomicLong();

    /** All open files by table number, including those of a change that failed before its commit. */
    private final Map<Long, TableFile> open = new ConcurrentHashMap<>();

    TableFiles(DataDirectory directory, Settings settings) {
        this.directory = directory;
        this.settings = settings;
        this.cache = new BlockCache(settings.cacheBytes());
    }

    long nextNumber() {
        return nextNumber.get();
    }

    Table create(int level, EntryIterator entries) throws IOException {
        // Deflate is slower than the writer, which would wait for every flush. Compaction soon rewrites level 0 anyway.
        boolean isTemporary = level == 0 && settings.compaction() != Settings.Compaction.NONE;
        boolean compresses = settings.compresses() && !isTemporary;
        long number = nextNumber.getAndIncrement();
        CompressedTableWriter.publish(directory, number, entries, compresses);
        return open(number, level);
    }

    Table open(long number, int level) throws IOException {
        TableFile file = TableFile.open(directory, number, cache);
        open.put(number, file);
        nextNumber.accumulateAndGet(number + 1, Math::max);
        return Table.of(number, level, file, settings.filterBitsPerKey());
    }

    /** Closes a table if it is open, and deletes its file. */
    void delete(long number) throws IOException {
        TableFile file = open.remove(number);
        if (file != null) {
            file.close();
        }
        directory.delete(FileNames.table(number));
    }

    @Override
    public void close() throws IOException {
        for (TableFile file : open.values()) {
            file.close();
        }
    }
}
