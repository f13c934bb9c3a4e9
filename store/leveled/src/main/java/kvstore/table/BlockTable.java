package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.TableOptions;
import kvstore.codec.LittleEndian;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.filter.BloomFilter;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.SortedTable;
import org.jspecify.annotations.Nullable;

/**
 * A reader for a block-based SSTable (table format 2).
 *
 * <p><b>Format.</b> See {@code docs/formats/table.md}. Opening a table loads the footer, properties, index and filter,
 * which stay in memory. A block is verified whenever it is read from the file, but not on a cache hit.
 *
 * <p><b>Hard links.</b> If another link to the file is open with the same {@linkplain BlockCache#shared shared cache}, the
 * table uses that index and filter. It then caches no blocks, because even its empty slots would take memory per block.
 *
 * <p><b>Threads.</b> Immutable and thread-safe without locking, until closed. Interrupting one reader does not affect
 * other readers.
 *
 * <p><b>Errors.</b> Invalid data causes a {@link CorruptionException}: for data blocks when they are read, and for all
 * other sections on open. A table of a newer version causes an {@link kvstore.UnsupportedFormatException}. Any other
 * {@code IOException} comes from the disk, and the call may be retried.
 *
 * <p><b>Lifecycle.</b> The caller of {@link #open} must close the table after all reads and cursors have finished.
 */
public final class BlockTable implements SortedTable {
    private final TableFile file;
    private final TableProperties properties;
    private final BlockIndex index;
    private final TableBlocks blocks;
    private final @Nullable BloomFilter filter;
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
        this.index = metadata.metadata().index();
        this.filter = metadata.metadata().filter();
        this.cache = metadata.isFirst() ? cache : new BlockCache(0);
        this.blocks = new TableBlocks(file, index, properties.compression, this.cache, counters);
        this.cache.account(blocks.memoryBytes(), cacheableBytes());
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
            TableFile file = once.reopenImmutable(disk);
            MetadataPool.Reference metadata = null;
            try {
                metadata = cache.metadata().acquire(disk, once);
                return new BlockTable(file, metadata, cache, counters);
            } catch (IOException | RuntimeException | Error e) {
                if (metadata != null) {
                    cache.metadata().release(metadata);
                }
                Closing.after(e, file);
                throw e;
            }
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

    /** Caches the blocks that this table's writer offered. Call it before sharing the table with other threads. */
    public void prepopulate(CachePrepopulation written) {
        if (metadata.isFirst()) {
            prepopulation = written;
            written.transferTo(blocks);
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
            prepopulation.resume(blocks, cancelled);
        }
    }

    /** Returns whether the table was written with these options, so that rewriting it would not change it. */
    public boolean isWrittenWith(TableOptions options) {
        return properties.blockBytes == options.blockBytes()
                && properties.compression == options.compression()
                && properties.filterBits == options.filterBitsPerKey();
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        if (trace != null) {
            trace.at(Place.Kind.TABLE, name());
        }
        if (misses(key)) {
            LookupSteps.outOfRange(trace, key, properties);
            return null;
        }
        if (!mayContain(key)) {
            blocks.counters().ruledOut();
            LookupSteps.ruledOut(trace);
            return null;
        }
        LookupSteps.letThrough(trace, filter != null);
        int block = index.blockOf(key);
        LookupSteps.indexed(trace, index, block, key);
        byte[] answer = blocks.get(block, key, trace);
        blocks.counters().letThrough(filter != null, answer != null);
        return answer;
    }

    @Override
    public EntryCursor ascending(KeyRange range) {
        return new AscendingCursor(blocks, BlockRange.of(range, this));
    }

    @Override
    public EntryCursor descending(KeyRange range) {
        return new DescendingCursor(blocks, BlockRange.of(range, this));
    }

    @Override
    public long entries() {
        return properties.entries;
    }

    /**
     * Redirects subsequent read statistics to other counters, such as those of the level to which the table has moved.
     */
    public void countFor(ReadCounters others) {
        blocks.countFor(others);
    }

    /**
     * Estimates the deadline, in epoch milliseconds, by which more than half of the table's bytes have expired. Returns
     * {@link Long#MAX_VALUE} if they never do. Reads a sample of the blocks.
     */
    public long medianDeadline() throws IOException {
        return DeadlineSample.median(blocks);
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
        return metadata.isFirst() ? metadata.metadata().memoryBytes() + blocks.memoryBytes() : 0; // links count once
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

    /** Closes the file and removes the table's blocks from the cache. Idempotent. */
    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            blocks.clear();
            cache.account(-blocks.memoryBytes(), -cacheableBytes());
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

    BlockIndex index() {
        return index;
    }

    TableProperties properties() {
        return properties;
    }

    /** Returns false if the Bloom filter rules the key out. */
    boolean mayContain(byte[] key) {
        return filter == null || filter.mayContain(key);
    }

    /** Returns whether a range lies entirely before the table's first key or after its last key. */
    boolean misses(byte @Nullable [] from, byte @Nullable [] to) {
        return properties.entries == 0
                || (from != null && Arrays.compareUnsigned(from, properties.largest) > 0)
                || (to != null && Arrays.compareUnsigned(to, properties.smallest) <= 0);
    }

    private boolean misses(byte[] key) {
        return properties.entries == 0
                || Arrays.compareUnsigned(key, properties.largest) > 0
                || Arrays.compareUnsigned(key, properties.smallest) < 0;
    }

    private long cacheableBytes() {
        return properties.contentBytes + (long) index.blocks() * (TableFormat.TRAILER_BYTES + BlockCache.ENTRY_BYTES);
    }
}
