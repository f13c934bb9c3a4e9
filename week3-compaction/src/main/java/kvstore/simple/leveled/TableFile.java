package kvstore.simple.leveled;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.ReadFile;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.SSTable;
import org.jspecify.annotations.Nullable;

/**
 * An open, non-empty table of either format. New tables have blocks. An existing store may also have tables in week
 * 2's format, until compaction has rewritten them.
 */
sealed interface TableFile extends Closeable permits CompressedTable, TableFile.Plain {
    /** Opens {@code sstable_<number>.db}, whose last four bytes name its format. A missing file is corruption. */
    static TableFile open(DataDirectory directory, long number, BlockCache cache) throws IOException {
        Path path = directory.requireFile(FileNames.table(number));
        boolean isCompressed;
        try (ReadFile file = directory.disk().openRead(path)) {
            long at = file.size() - Integer.BYTES;
            isCompressed =
                    at >= 0 && Bytes.wrap(Bytes.read(file, at, Integer.BYTES)).getInt() == CompressedTable.MAGIC;
        }
        return isCompressed
                ? CompressedTable.open(directory, number, cache)
                : new Plain(SSTable.open(directory, number));
    }

    /** Reads a whole table, which verifies every checksum, and returns the number of its entries. */
    static long verify(DataDirectory directory, long number) throws IOException {
        try (TableFile file = open(directory, number, new BlockCache(0))) {
            return switch (file) {
                case CompressedTable table -> table.verify();
                case Plain _ -> SSTable.verify(directory, number);
            };
        }
    }

    /**
     * Returns the four bytes that stand for a key in a {@link Bloom} filter. Tables store them instead of the filter's
     * bits, so a change of the filter cannot hide the keys of an existing table.
     */
    @SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
    static byte[] hashOf(byte[] key) {
        return Bytes.allocate(Integer.BYTES).putInt(Bytes.checksum(key)).array();
    }

    /** Returns the key's entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) throws IOException;

    /** Iterates over the entries whose key is at least {@code from}, including tombstones. Reads them on demand. */
    EntryIterator scan(byte[] from);

    /** Returns {@link #hashOf} each key, including those of tombstones. */
    List<byte[]> keyHashes() throws IOException;

    byte[] firstKey();

    byte[] lastKey();

    long entryCount();

    long fileBytes();

    /** A table of week 2: uncompressed, and with every key in memory. */
    record Plain(SSTable table) implements TableFile {
        @Override
        public @Nullable KeyValue get(byte[] key) throws IOException {
            return table.get(key);
        }

        @Override
        public EntryIterator scan(byte[] from) {
            return table.scan(from);
        }

        @Override
        public List<byte[]> keyHashes() {
            return table.keys().stream().map(TableFile::hashOf).toList();
        }

        @Override
        public byte[] firstKey() {
            return table.firstKey();
        }

        @Override
        public byte[] lastKey() {
            return table.lastKey();
        }

        @Override
        public long entryCount() {
            return table.keys().size();
        }

        @Override
        public long fileBytes() {
            return table.fileBytes();
        }

        @Override
        public void close() throws IOException {
            table.close();
        }
    }
}
