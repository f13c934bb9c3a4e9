package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.TableOptions;
import kvstore.codec.LittleEndian;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.filter.KeyHash;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.KeyBatch;
import kvstore.sorted.SortedTable;
import org.jspecify.annotations.Nullable;

/**
 * A reader for a block-based SSTable (table format 2 or 3).
 *
 * <p><b>Format.</b> See {@code docs/formats/table.md}. Opening a table reads the footer, the properties, and at most
 * {@value #EAGER_ROOT_BYTES} bytes more. Blocks, partitions and pages are verified whenever they are read from the
 * file, but not on a cache hit.
 *
 * <p><b>Hard links.</b> If another link to the file is open with the same {@linkplain BlockCache#shared shared cache}, the
 * table uses that link's {@link TableRoot}. In format 2 it then caches no blocks, because even its empty slots would
 * take memory per block.
 *
 * <p><b>Threads.</b> Immutable and thread-safe without locking, until closed. Interrupting one reader does not affect
 * other readers.
 *
 * <p><b>Errors.</b> Invalid data causes a {@link CorruptionException}: for each part of the file when it is read. A
 * table of a newer version causes an {@link kvstore.UnsupportedFormatException}. Any other {@code IOException} comes
 * from the disk, and the call may be retried.
 *
 * <p><b>Lifecycle.</b> The caller of {@link #open} must close the table after all reads and cursors have finished.
 */
public final class BlockTable implements SortedTable {
    private static final int MAX_LZ4_RATIO = 255;

    /** A small table's root is read on open, which reveals corruption early. A store has too many large ones for that. */
    static final int EAGER_ROOT_BYTES = 4 << 10;

    /** Roughly what the index and the slots of a partition need for each block. */
    private static final int INDEX_BYTES_A_BLOCK = 48;

    private final TableFile file;
    private final TableProperties properties;
    private final TablePartitions partitions;
    private final BlockCache cache;
    private final MetadataPool pool;
    private final MetadataPool.Reference metadata;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Set by the thread that wrote the table, before other threads see it. */
    private @Nullable CachePrepopulation prepopulation;

    private BlockTable(TableFile file, MetadataPool.Reference metadata, BlockCache cache, ReadCounters counters) {
        this.file = file;
        this.metadata = metadata;
        this.pool = cache.metadata();
        this.properties = metadata.metadata().properties();
        this.cache = metadata.isFirst() || file.footer().isPartitioned() ? cache : new BlockCache(0);
        this.partitions = new TablePartitions(file, metadata.metadata(), this.cache, counters);
        account(1);
    }

    /**
     * Opens a table.
     *
     * @param cache the block cache, which may be shared with other tables
     * @param counters the read counters, which may be shared with other tables
     * @throws CorruptionException if the file is corrupt, truncated, empty or not a table
     * @throws kvstore.UnsupportedFormatException if the file was written by a newer version
     */
    public static BlockTable open(Disk disk, Path path, BlockCache cache, ReadCounters counters) throws IOException {
        try (TableFile once = TableFile.open(disk, path)) {
            return open(disk, once, cache, counters);
        }
    }

    /** Opens a table, unless {@link #recognises} would return false. It opens the file once for both steps. */
    public static Optional<SortedTable> openIfRecognised(Disk disk, Path path, BlockCache cache, ReadCounters counters)
            throws IOException {
        try (ReadFile file = disk.openRead(path)) {
            return TableFooter.isThere(file)
                    ? Optional.of(open(disk, TableFile.over(path, file, TableFooter.read(path, file)), cache, counters))
                    : Optional.empty();
        }
    }

    private static BlockTable open(Disk disk, TableFile once, BlockCache cache, ReadCounters counters)
            throws IOException {
        TableFile file = once.reopenImmutable(disk);
        MetadataPool.Reference metadata = null;
        try {
            metadata = cache.metadata().acquire(disk, once);
            TableFooter footer = once.footer();
            boolean eager =
                    !footer.isPartitioned() && footer.propertiesOffset() - footer.filterOffset() <= EAGER_ROOT_BYTES;
            TableRoot root = eager ? metadata.metadata().root(once) : null;
            BlockTable table = new BlockTable(file, metadata, cache, counters);
            if (root != null) {
                table.partitions.createSlots(root);
            }
            return table;
        } catch (IOException | RuntimeException | Error e) {
            if (metadata != null) {
                cache.metadata().release(metadata);
            }
            Closing.after(e, file);
            throw e;
        }
    }

    /**
     * Returns whether a file ends with this format's magic number, in any format version. The file may still be
     * corrupt.
     */
    public static boolean recognises(Disk disk, Path path) throws IOException {
        try (ReadFile file = disk.openRead(path)) {
            return TableFooter.isThere(file);
        }
    }

    /** Returns whether a file ends with the magic number and version of format 3. The file may still be corrupt. */
    public static boolean isPartitioned(ReadFile file) throws IOException {
        return TableFooter.isThere(file) && TableFooter.readUnchecked(file).isPartitioned();
    }

    /** Caches the blocks that this table's writer offered. Call it before sharing the table with other threads. */
    public void prepopulate(CachePrepopulation written) throws IOException {
        if (metadata.isFirst()) {
            prepopulation = written;
            written.transferTo(partitions);
        } else {
            written.release();
        }
    }

    /** Returns whether {@link #prepopulate} skipped blocks for which the cache now has space. */
    public boolean canResumePrepopulation() {
        return prepopulation != null && prepopulation.canResume();
    }

    /** Reads the blocks that {@link #prepopulate} skipped into the cache. Only one thread may call this. */
    public void resumePrepopulation(BooleanSupplier cancelled) throws IOException {
        if (prepopulation != null) {
            prepopulation.resume(partitions, cancelled);
        }
    }

    /** Returns whether the table was written with these options, so that rewriting it would not change it. */
    public boolean isWrittenWith(TableOptions options) {
        return properties.blockBytes == options.blockBytes()
                && properties.compression == options.compression()
                && properties.filterBits == options.filterBitsPerKey();
    }

    /** Returns whether the table has one index and filter, although it is large enough for several partitions. */
    public boolean lacksPartitions() {
        return !file.footer().isPartitioned() && properties.blocks > TableFormat.PARTITION_BLOCKS;
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        return get(key, null, trace);
    }

    @Override
    public KeyBatch.Source lookups() {
        SharedReads shared = new SharedReads();
        return key -> get(key, shared, null);
    }

    private byte @Nullable [] get(byte[] key, @Nullable SharedReads shared, @Nullable Trace trace) throws IOException {
        if (trace != null) {
            trace.at(Place.Kind.TABLE, name());
        }
        if (misses(key)) {
            LookupSteps.outOfRange(trace, key, properties);
            return null;
        }
        TableRoot root = partitions.root();
        Group group = root.groupOf(key);
        boolean filtered = group.pages() > 0;
        if (filtered && !mayContain(root, group, key, shared)) {
            partitions.counters().ruledOut();
            LookupSteps.ruledOut(trace);
            return null;
        }
        LookupSteps.letThrough(trace, filtered);
        TableBlocks blocks = partitions.get(root, root.partitionOf(key), shared);
        int block = blocks.index().blockOf(key);
        LookupSteps.indexed(trace, root, blocks.partition(), block, key);
        byte[] answer = blocks.get(block, key, shared, trace);
        blocks.counters().letThrough(filtered, answer != null);
        return answer;
    }

    private boolean mayContain(TableRoot root, Group group, byte[] key, @Nullable SharedReads shared)
            throws IOException {
        long hash = KeyHash.hash(key, 0, key.length);
        return group.mayContain(partitions.page(root, group, group.pageOf(hash), shared), hash);
    }

    @Override
    public EntryCursor ascending(KeyRange range) {
        return new AscendingCursor(blocksIn(range, true));
    }

    @Override
    public EntryCursor descending(KeyRange range) {
        return new DescendingCursor(blocksIn(range, false));
    }

    private BlockRange blocksIn(KeyRange range, boolean forward) {
        byte[] from = range.from();
        byte[] to = range.to();
        return new BlockRange(partitions, from, to, forward, misses(from, to));
    }

    @Override
    public long entries() {
        return properties.entries;
    }

    /**
     * Redirects subsequent read statistics to other counters, such as those of the level to which the table has moved.
     */
    public void countFor(ReadCounters others) {
        partitions.countFor(others);
    }

    /**
     * Estimates the deadline, in epoch milliseconds, by which more than half of the table's bytes have expired. Returns
     * {@link Long#MAX_VALUE} if they never do. Reads a sample of the blocks.
     */
    public long medianDeadline() throws IOException {
        return DeadlineSample.median(file, partitions.root(), properties.blocks);
    }

    /**
     * Estimates the uncompressed size of the largest block, which is exact above {@link TableFormat#PARTITION_BYTES}.
     * Reads the whole index, past the cache, and the unverified trailers of the blocks that may be that large.
     */
    public int largestBlockBytes() throws IOException {
        TableRoot root = partitions.root();
        byte[] trailer = new byte[TableFormat.TRAILER_BYTES];
        int largest = 0;
        for (int partition = 0; partition < root.partitions(); partition++) {
            BlockIndex index = root.partition(file, partition).index();
            for (int block = 0; block < index.blocks(); block++) {
                int stored = index.storedBytes(block);
                largest = Math.max(largest, stored - trailer.length);
                if (mayExpandBeyondPartition(index, block)) {
                    file.readUnchecked(index.offset(block) + stored - trailer.length, trailer, 0, trailer.length);
                    largest = Math.max(largest, LittleEndian.getInt(trailer, TableFormat.TRAILER_RAW_BYTES));
                }
            }
        }
        return largest;
    }

    /** Returns whether a block may decompress to more than a partition's size. In format 3, it then ends its partition. */
    private boolean mayExpandBeyondPartition(BlockIndex index, int block) {
        if (file.footer().isPartitioned() && block < index.blocks() - 1) {
            return false;
        }
        return switch (properties.compression) {
            case NONE -> false;
            case LZ4 -> index.storedBytes(block) > TableFormat.PARTITION_BYTES / MAX_LZ4_RATIO;
            case ZSTD -> true; // 64 MiB of zeros take 2 KiB
        };
    }

    /** Returns the number of tombstones. */
    public long tombstones() {
        return properties.tombstones;
    }

    @Override
    public long sizeBytes() {
        return file.sizeBytes();
    }

    @Override
    public long memoryBytes() {
        return metadata.isFirst()
                ? metadata.metadata().memoryBytes() + partitions.memoryBytes()
                : 0; // links count once
    }

    @Override
    public int lastChecksum() {
        return LittleEndian.getInt(file.footer().encode(), TableFormat.FOOTER_CHECKSUM);
    }

    @Override
    public long lastChecksumOffset() {
        return file.sizeBytes() - TableFormat.FOOTER_BYTES + TableFormat.FOOTER_CHECKSUM;
    }

    @Override
    public byte[] smallestKey() {
        return properties.smallest.clone();
    }

    @Override
    public byte[] largestKey() {
        return properties.largest.clone();
    }

    @Override
    public Path path() {
        return file.path();
    }

    /** Closes the file and removes the table's entries from the cache. Idempotent. */
    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            partitions.clear();
            account(-1);
            pool.release(metadata);
            if (prepopulation != null) {
                prepopulation.release();
            }
            file.close();
        }
    }

    TableFile file() {
        return file;
    }

    TableRoot root() throws IOException {
        return partitions.root();
    }

    TableProperties properties() {
        return properties;
    }

    /** Returns whether a range lies entirely before the table's first key or after its last key. */
    private boolean misses(byte @Nullable [] from, byte @Nullable [] to) {
        return properties.entries == 0
                || (from != null && Arrays.compareUnsigned(from, properties.largest) > 0)
                || (to != null && Arrays.compareUnsigned(to, properties.smallest) <= 0);
    }

    private boolean misses(byte[] key) {
        return properties.entries == 0
                || Arrays.compareUnsigned(key, properties.largest) > 0
                || Arrays.compareUnsigned(key, properties.smallest) < 0;
    }

    /** @param sign 1 when the table is opened, and -1 when it is closed */
    private void account(int sign) {
        cache.account(0, sign * cacheableBytes());
        if (file.footer().isPartitioned()) {
            cache.countLargeTables(sign);
        }
    }

    private long cacheableBytes() {
        long blocks = properties.blocks;
        long partitionBytes = file.footer().isPartitioned()
                ? properties.entries * properties.filterBits / Byte.SIZE + blocks * INDEX_BYTES_A_BLOCK
                : 0;
        return properties.contentBytes + blocks * (TableFormat.TRAILER_BYTES + BlockCache.ENTRY_BYTES) + partitionBytes;
    }
}
