package kvstore.simple.leveled;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.AppendFile;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;

/** Writes one file in the format of {@link CompressedTable}. */
@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
final class CompressedTableWriter {
    private final AppendFile file;
    private final boolean compresses;
    private final ByteArrayOutputStream hashes = new ByteArrayOutputStream();
    private byte[] firstKey = Bytes.EMPTY;

    CompressedTableWriter(AppendFile file, boolean compresses) {
        this.file = file;
        this.compresses = compresses;
    }

    /** Writes {@code sstable_<number>.db} atomically and durably. */
    static void publish(DataDirectory directory, long number, EntryIterator entries, boolean compresses)
            throws IOException {
        if (!compresses) {
            directory.allowCourseLayout();
        }
        directory.publish(FileNames.table(number), file -> new CompressedTableWriter(file, compresses).write(entries));
    }

    /** Writes a whole table. There is at least one entry, and the keys are strictly ascending. */
    void write(EntryIterator entries) throws IOException {
        List<Block.Pointer> index = writeBlocks(entries);
        if (index.isEmpty()) {
            throw new IllegalArgumentException("a table needs at least one block: blocks=0");
        }
        long hashesOffset = Section.append(file, hashes.toByteArray()).offset();
        long indexOffset = Section.append(file, encode(index)).offset();
        ByteBuffer footer = Bytes.allocate(CompressedTable.FOOTER_CONTENT_BYTES);
        footer.putLong(hashesOffset).putLong(indexOffset);
        footer.putInt(compresses ? CompressedTable.DEFLATED : CompressedTable.UNCOMPRESSED);
        Section.append(file, footer.array());
        Bytes.append(file, littleEndian(CompressedTable.MAGIC));
    }

    /** Splits the entries into blocks of about {@link Block#BYTES}, appends them, and returns the sparse index. */
    List<Block.Pointer> writeBlocks(EntryIterator entries) throws IOException {
        // exercise week3/simple-block-write
        List<Block.Pointer> index = new ArrayList<>();
        KeyValue entry = entries.next();
        while (entry != null) {
            List<KeyValue> block = new ArrayList<>();
            long bytes = 0;
            while (entry != null && bytes < Block.BYTES) {
                block.add(entry);
                bytes += entry.size();
                entry = entries.next();
            }
            index.add(new Block.Pointer(block.getLast().key(), appendBlock(block)));
        }
        return index;
        // exercise ends
    }

    /** Encodes and appends one block, and remembers its keys for the filter. Returns the block's place. */
    private Section appendBlock(List<KeyValue> block) throws IOException {
        if (hashes.size() == 0) {
            firstKey = block.getFirst().key();
        }
        block.forEach(entry -> hashes.writeBytes(TableFile.hashOf(entry.key())));
        byte[] bytes = Block.encode(block);
        return Section.append(file, compresses ? Block.compress(bytes) : bytes);
    }

    private byte[] encode(List<Block.Pointer> index) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(littleEndian(firstKey.length));
        out.writeBytes(firstKey);
        for (Block.Pointer pointer : index) {
            byte[] key = pointer.lastKey();
            ByteBuffer entry = Bytes.allocate(Integer.BYTES + key.length + Long.BYTES + Integer.BYTES);
            entry.putInt(key.length).put(key);
            entry.putLong(pointer.section().offset()).putInt(pointer.section().length());
            out.writeBytes(entry.array());
        }
        return out.toByteArray();
    }

    private static byte[] littleEndian(int number) {
        return Bytes.allocate(Integer.BYTES).putInt(number).array();
    }
}
