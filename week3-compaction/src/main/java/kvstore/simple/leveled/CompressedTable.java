package kvstore.simple.leveled;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Closing;
import kvstore.io.ReadFile;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * A table of blocks, which may be compressed. Its index is sparse: it has one key for each {@link Block}, so a lookup is a binary search
 * in memory, and then a search in one block. Each of these parts is a {@link Section}, with a checksum:
 *
 * <pre>
 * blocks  one or more, in key order
 * hashes  [hash of the key u32] for each entry
 * index   [length u32][first key], and [length u32][last key][offset u64][length u32] for each block
 * footer  [offset of the hashes u64][offset of the index u64][version u32]; the magic number follows its checksum
 * </pre>
 */
final class CompressedTable implements TableFile {
    static final int MAGIC = 0x5A54564B; // "KVTZ"

    /** The version of a table whose blocks are zlib streams. */
    static final int DEFLATED = 1;

    /** The version of a table whose blocks are not compressed. */
    static final int UNCOMPRESSED = 2;

    static final int FOOTER_CONTENT_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private final ReadFile file;
    private final Path path;
    private final long fileBytes;
    private final Section hashes;
    private final byte[] firstKey;
    private final boolean isDeflated;
    private final BlockCache cache;

    /** One pointer for each block, in key order. */
    private final List<Block.Pointer> index = new ArrayList<>();

    /** The cache's slot for each block. */
    private final List<BlockCache.Slot> slots;

    private CompressedTable(ReadFile file, Path path, BlockCache cache) throws IOException {
        this.cache = cache;
        this.file = file;
        this.path = path;
        this.fileBytes = file.size();
        long footerOffset = fileBytes - Integer.BYTES - Section.CHECKSUM_BYTES - FOOTER_CONTENT_BYTES;
        ByteBuffer footer = Bytes.wrap(new Section(footerOffset, FOOTER_CONTENT_BYTES).read(file, path));
        long hashesOffset = footer.getLong();
        long indexOffset = footer.getLong();
        int version = footer.getInt();
        if (version != DEFLATED && version != UNCOMPRESSED) {
            throw new UnsupportedFormatException(path, "compressed table format", version, UNCOMPRESSED);
        }
        isDeflated = version == DEFLATED;
        hashes = Section.between(hashesOffset, indexOffset);
        ByteBuffer in = Bytes.wrap(Section.between(indexOffset, footerOffset).read(file, path));
        firstKey = Bytes.take(in, in.getInt());
        while (in.hasRemaining()) {
            index.add(new Block.Pointer(Bytes.take(in, in.getInt()), new Section(in.getLong(), in.getInt())));
        }
        slots = Stream.generate(BlockCache.Slot::new).limit(index.size()).toList();
    }

    /** Reads the index of a file that ends with {@link #MAGIC}. */
    static CompressedTable open(DataDirectory directory, long number, BlockCache cache) throws IOException {
        Path path = directory.file(FileNames.table(number));
        ReadFile file = directory.disk().openRead(path);
        try {
            return new CompressedTable(file, path, cache);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, file);
            throw e;
        }
    }

    /** Returns the position in {@link #index} of the first block whose last key is at least {@code key}, or its size. */
    private int blockOf(byte[] key) {
        // exercise week3/simple-block-read
        int low = 0;
        int high = index.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Bytes.compare(index.get(middle).lastKey(), key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
        // exercise ends
    }

    @Override
    public @Nullable KeyValue get(byte[] key) throws IOException {
        // exercise week3/simple-block-read
        int position = blockOf(key);
        return position < index.size() ? block(position).get(key) : null;
        // exercise ends
    }

    @Override
    public EntryIterator scan(byte[] from) {
        // exercise week3/simple-block-read
        return new EntryIterator() {
            private int nextBlock = blockOf(from);
            private EntryIterator current = EntryIterator.of(List.of());

            @Override
            public @Nullable KeyValue next() throws IOException {
                KeyValue entry = current.next();
                if (entry == null && nextBlock < index.size()) {
                    current = scanBlock(nextBlock, from);
                    nextBlock++;
                    entry = current.next();
                }
                return entry;
            }
        };
        // exercise ends
    }

    /** Returns the block at a position of {@link #index}, from the cache if possible. */
    private Block block(int position) throws IOException {
        Block block = cache.get(slots.get(position));
        if (block == null) {
            block = loadBlock(position);
            cache.put(slots.get(position), block);
        }
        return block;
    }

    /**
     * Iterates over one block, from a key on. A scan of the whole table, as for a merge, bypasses the cache: it would
     * evict the blocks in use for blocks that it needs only once.
     */
    private EntryIterator scanBlock(int position, byte[] from) throws IOException {
        return (from.length == 0 ? loadBlock(position) : block(position)).scan(from);
    }

    /** Reads, verifies and decompresses a block. */
    private Block loadBlock(int position) throws IOException {
        byte[] stored = index.get(position).section().read(file, path);
        return new Block(isDeflated ? Block.decompress(stored) : stored);
    }

    /** Decodes all entries of a block into a new list. */
    private List<KeyValue> readBlock(int position) throws IOException {
        return block(position).scan(Bytes.EMPTY).toList();
    }

    @Override
    public List<byte[]> keyHashes() throws IOException {
        List<byte[]> all = new ArrayList<>();
        for (ByteBuffer in = Bytes.wrap(hashes.read(file, path)); in.hasRemaining(); ) {
            all.add(Bytes.take(in, Integer.BYTES));
        }
        return all;
    }

    /** Reads the whole table, compares its keys with the index and the hashes, and returns their number. */
    long verify() throws IOException {
        List<byte[]> stored = keyHashes();
        byte[] previous = Bytes.EMPTY;
        int count = 0;
        for (int position = 0; position < index.size(); position++) {
            boolean matches = true;
            for (KeyValue entry : readBlock(position)) {
                byte[] key = entry.key();
                matches &= count == 0 ? Arrays.equals(key, firstKey) : Bytes.compare(previous, key) < 0;
                matches &= count < stored.size() && Arrays.equals(stored.get(count), TableFile.hashOf(key));
                previous = key;
                count++;
            }
            Block.Pointer pointer = index.get(position);
            if (!matches || !Arrays.equals(previous, pointer.lastKey())) {
                throw new CorruptionException(
                        path,
                        pointer.section().offset(),
                        "an intact table",
                        "a key that is out of order, or differs from the index or its hash");
            }
        }
        return count;
    }

    @Override
    public byte[] firstKey() {
        return firstKey;
    }

    @Override
    public byte[] lastKey() {
        return index.getLast().lastKey();
    }

    @Override
    public long entryCount() {
        return hashes.length() / Integer.BYTES;
    }

    @Override
    public long fileBytes() {
        return fileBytes;
    }

    @Override
    public void close() throws IOException {
        cache.remove(slots);
        file.close();
    }
}
