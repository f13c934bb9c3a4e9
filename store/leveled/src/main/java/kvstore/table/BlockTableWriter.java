package kvstore.table;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import kvstore.Limits;
import kvstore.TableOptions;
import kvstore.codec.Printable;
import kvstore.filter.BloomFilterBuilder;
import kvstore.io.AppendFile;
import kvstore.sorted.EntryCursor;
import org.jspecify.annotations.Nullable;

/**
 * A streaming writer for a block-based SSTable (table format 2 or 3). Entries must be added in key order.
 *
 * <p><b>Format.</b> See {@code docs/formats/table.md}. The file is not a valid table until {@link #finish} returns.
 *
 * <p><b>Durability.</b> The writer does not fsync, close or rename the file. The caller must publish it.
 *
 * <p><b>Errors.</b> An invalid entry causes an {@link IllegalArgumentException} before any part of it is written. After
 * a failed write, the file's contents are unknown and the writer rejects all further writes.
 *
 * <p><b>Threads.</b> Not thread-safe. The writer holds one block, an output buffer (initially 64 KiB), the index and
 * the key hashes of one group, and the directory in memory.
 */
public final class BlockTableWriter {
    private enum State {
        OPEN,
        FINISHED,
        FAILED
    }

    /** Selects format 2 whatever the size of the table. */
    public static final long UNPARTITIONED = 0;

    /** Enough for two million keys. Even with a last partition, the filter builder then keeps all hashes. */
    static final long MAX_GROUP_BYTES = 16 << 20;

    private static final long MAX_FILTER_BYTES = TableFormat.MAX_SECTION_BYTES - (4 << 10);

    private final TableOutput out;
    private final TableOptions options;
    private final BlockWriter blocks;
    private final PartitionWriter partitions;
    private final long maxEntries;
    private final @Nullable CachePrepopulation prepopulation;
    private final BlockBuilder block = new BlockBuilder();
    private final TableProperties.Totals totals = new TableProperties.Totals();
    private byte[] firstKey = new byte[0];
    private byte[] lastKey = new byte[64];
    private int lastKeyLength;
    private State state = State.OPEN;

    /**
     * @param file a new, empty file
     * @param mostEntries the maximum number of entries, which bounds the memory needed for the filter
     */
    public BlockTableWriter(AppendFile file, TableOptions options, long mostEntries) {
        this(file, options, mostEntries, MAX_GROUP_BYTES, null);
    }

    /**
     * @param groupBytes about how much memory the writer may use for the index and the filter, or {@link
     *     #UNPARTITIONED}
     * @param prepopulation is offered each block, unless it is null
     */
    public BlockTableWriter(
            AppendFile file,
            TableOptions options,
            long mostEntries,
            long groupBytes,
            @Nullable CachePrepopulation prepopulation) {
        if (file.size() != 0) {
            throw new IllegalArgumentException("a table begins at the start of its file: sizeBytes=" + file.size());
        }
        this.out = new TableOutput(file);
        this.options = options;
        this.prepopulation = prepopulation;
        this.blocks = new BlockWriter(out, options.compression());
        int bits = options.filterBitsPerKey();
        this.maxEntries = bits == 0 ? mostEntries : Math.min(mostEntries, MAX_FILTER_BYTES * Byte.SIZE / bits);
        this.partitions = new PartitionWriter(
                out,
                bits == 0 ? null : new BloomFilterBuilder(bits, maxEntries),
                Math.min(groupBytes, MAX_GROUP_BYTES));
    }

    /**
     * Adds a key-value pair, copying both.
     *
     * @throws IllegalArgumentException if the key is not greater than the previous key, a length violates {@link
     *     Limits}, or the table is full (the index and the filter must each stay below 2 GiB)
     */
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException {
        add(key, keyOffset, keyLength, value, valueOffset, valueLength, null);
    }

    /**
     * Adds a cursor's current entry, which may be a tombstone. A large value that already has a block of its own is
     * not compressed again: if its table has the same compression, the stored block is copied.
     */
    public void add(EntryCursor entry) throws IOException {
        if (entry.isTombstone()) {
            addTombstone(entry.keyArray(), entry.keyOffset(), entry.keyLength());
            return;
        }
        PackedBlock source =
                entry.valueLength() >= options.blockBytes() && entry.origin() instanceof AscendingCursor table
                        ? table.packedBlock(options.compression())
                        : null;
        add(
                entry.keyArray(),
                entry.keyOffset(),
                entry.keyLength(),
                entry.valueArray(),
                entry.valueOffset(),
                entry.valueLength(),
                source);
    }

    /** @param source a block that contains the entry, and possibly others */
    private void add(
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int valueOffset,
            int valueLength,
            @Nullable PackedBlock source)
            throws IOException {
        Objects.checkFromIndexSize(valueOffset, valueLength, value.length);
        if (valueLength > Limits.MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "a value has at most " + Limits.MAX_VALUE_BYTES + " bytes (64 MiB): valueBytes=" + valueLength);
        }
        int shared = checkKey(key, keyOffset, keyLength);
        state = State.FAILED;
        if (valueLength >= options.blockBytes()) {
            endBlock();
            beginEntry(key, keyOffset, keyLength, shared);
            block.addAlone(key, keyOffset, keyLength, value, valueOffset, valueLength);
            remember(key, keyOffset, keyLength, shared);
            // A block with any other entry is longer.
            endBlock(source != null && source.rawBytes() == block.contentBytes() ? source : null);
        } else {
            append(key, keyOffset, keyLength, shared, value, valueOffset, valueLength);
        }
        totals.valueBytes += valueLength;
        state = State.OPEN;
    }

    /** Adds a tombstone for a key. Otherwise behaves like {@link #add}. */
    public void addTombstone(byte[] key, int keyOffset, int keyLength) throws IOException {
        int shared = checkKey(key, keyOffset, keyLength);
        state = State.FAILED;
        append(key, keyOffset, keyLength, shared, null, 0, 0);
        totals.tombstones++;
        state = State.OPEN;
    }

    /** Completes the table by writing the filter, index, properties and footer. No entries may be added afterwards. */
    public void finish() throws IOException {
        checkOpen();
        state = State.FAILED;
        endBlock();
        totals.blocksChecksum = blocks.blocksChecksum();
        partitions.finish(properties().encode());
        out.flush();
        state = State.FINISHED;
    }

    /** Returns the number of entries added, including tombstones. */
    public long entries() {
        return totals.entries;
    }

    /** Returns the approximate size that the file would have if it were finished now, including buffered data. */
    public long fileBytes() {
        if (state == State.FINISHED) {
            return out.position();
        }
        int pending = block.isEmpty() ? 0 : block.contentBytes();
        return out.position() + pending + partitions.byteSize();
    }

    private TableProperties properties() {
        byte[] largest = Arrays.copyOf(lastKey, lastKeyLength);
        return new TableProperties(
                totals, options.blockBytes(), options.filterBitsPerKey(), options.compression(), new byte[][] {
                    firstKey, largest
                });
    }

    private void append(
            byte[] key, int offset, int length, int shared, byte @Nullable [] value, int valueOffset, int valueLength)
            throws IOException {
        // If the entry starts a restart point, the block may exceed the target size by a few bytes.
        if (!block.isEmpty() && block.contentBytes() + 3 + length - shared + valueLength > options.blockBytes()) {
            endBlock();
        }
        beginEntry(key, offset, length, shared);
        block.add(key, offset, length, shared, value, valueOffset, valueLength);
        remember(key, offset, length, shared);
    }

    private void beginEntry(byte[] key, int offset, int length, int shared) throws IOException {
        if (block.isEmpty()) {
            partitions.beginBlock(key, offset, totals.entries == 0 ? 0 : shared + 1);
        }
        if (totals.entries == 0) {
            firstKey = Arrays.copyOfRange(key, offset, offset + length);
        }
        partitions.addKey(key, offset, length);
        totals.entries++;
        totals.keyBytes += length;
    }

    private void remember(byte[] key, int offset, int length, int shared) {
        if (lastKey.length < length) {
            lastKey = Arrays.copyOf(lastKey, Math.max(length, 2 * lastKey.length));
        }
        System.arraycopy(key, offset + shared, lastKey, shared, length - shared);
        lastKeyLength = length;
    }

    private void endBlock() throws IOException {
        endBlock(null);
    }

    /** @param packed a stored block with the same entries, which is then copied */
    private void endBlock(@Nullable PackedBlock packed) throws IOException {
        if (block.isEmpty()) {
            return;
        }
        block.finish(lastKey, lastKeyLength);
        totals.blocks++;
        totals.contentBytes += block.contentBytes();
        partitions.endBlock(packed == null ? blocks.write(block) : blocks.copy(packed), block.contentBytes());
        if (prepopulation != null) {
            prepopulation.offer(block);
        }
        block.clear();
    }

    private void checkOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException(
                    state == State.FINISHED
                            ? "the table is finished"
                            : "an earlier write failed: the file is unusable");
        }
    }

    /** Validates the next key, and returns the length of the prefix that it shares with the previous key. */
    private int checkKey(byte[] key, int offset, int length) {
        checkOpen();
        Objects.checkFromIndexSize(offset, length, key.length);
        if (length == 0 || length > Limits.MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key has 1 to " + Limits.MAX_KEY_BYTES + " bytes (64 KiB): keyBytes=" + length);
        }
        int shared = Arrays.mismatch(lastKey, 0, lastKeyLength, key, offset, offset + length);
        boolean above = shared >= 0
                && shared < length
                && (shared == lastKeyLength || Byte.compareUnsigned(key[offset + shared], lastKey[shared]) > 0);
        if (!above) {
            throw new IllegalArgumentException("keys must be strictly ascending: last="
                    + Printable.of(lastKey, 0, lastKeyLength) + ", key=" + Printable.of(key, offset, length));
        }
        if (totals.entries == maxEntries || totals.blocks >= Integer.MAX_VALUE - 1 || !partitions.hasRoom()) {
            throw new IllegalArgumentException("the table is full: entries=" + totals.entries);
        }
        return shared;
    }
}
