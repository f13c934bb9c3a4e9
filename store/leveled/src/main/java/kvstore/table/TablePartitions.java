package kvstore.table;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Provides the index partitions and filter pages of one table, from the block cache or else from the file. In format 2
 * they are the table's root, so only its blocks are in the cache.
 *
 * <p><b>Threads.</b> Thread-safe. Two threads that miss the same part may both read it; only one copy is cached.
 */
final class TablePartitions {
    /** Blocks, partitions and pages each have their own range of IDs in the cache, unless a table is huge. */
    private static final long ID_RANGE = 1L << 30;

    private final TableFile file;
    private final TableMetadata metadata;
    private final BlockCache cache;
    private final long id = (long) System.identityHashCode(this) << Integer.SIZE;

    /** Not volatile: concurrent readers may briefly keep updating the previous counters after a replacement. */
    private ReadCounters counters;

    /** Created by the first reader, under this object's lock. */
    private volatile @Nullable Slots slots;

    /** Format 2 has slots only for blocks, and format 3 only for the others. */
    private record Slots(CacheSlots<TableBlocks> partitions, CacheSlots<byte[]> pages, CacheSlots<byte[]> blocks) {
        long memoryBytes() {
            return BlockCache.SLOT_BYTES * ((long) partitions.length() + pages.length() + blocks.length());
        }
    }

    TablePartitions(TableFile file, TableMetadata metadata, BlockCache cache, ReadCounters counters) {
        this.file = file;
        this.metadata = metadata;
        this.cache = cache;
        this.counters = counters;
    }

    TableRoot root() throws IOException {
        return metadata.root(file);
    }

    /** Returns a page of the filter. One that was read from the file is cached if the cache admits it. */
    byte[] page(TableRoot root, Group group, int page, @Nullable SharedReads shared) throws IOException {
        if (root instanceof WholeIndex) {
            return root.page(file, group, page);
        }
        CacheSlots<byte[]> pages = slots(root).pages;
        byte[] bits = cache.findIndex(pages, page);
        if (bits != null) {
            return bits;
        }
        Map<Integer, byte[]> kept = shared == null ? null : shared.pagesOf(group);
        bits = kept == null ? null : kept.get(page);
        if (bits == null) {
            bits = root.page(file, group, page);
            if (cache.admitsIndex(bits.length) && pages.compareAndSet(page, null, bits)) {
                cache.put(pages, page, bits);
            } else if (kept != null) {
                kept.put(page, bits);
            }
        }
        return bits;
    }

    /** Like {@link #get(TableRoot, int)}, and shares the partition with the next keys of a multi-get. */
    TableBlocks get(TableRoot root, int partition, @Nullable SharedReads shared) throws IOException {
        if (shared == null) {
            return get(root, partition);
        }
        TableBlocks blocks = shared.partition(partition);
        if (blocks == null) {
            blocks = get(root, partition);
            shared.keep(partition, blocks);
        }
        return blocks;
    }

    /** Returns a partition. One that was read from the file is cached if the cache admits it. */
    TableBlocks get(TableRoot root, int partition) throws IOException {
        if (root instanceof WholeIndex) {
            return blocksOf(root.partition(file, partition), slots(root).blocks);
        }
        TableBlocks cached = cache.findIndex(slots(root).partitions, partition);
        if (cached != null) {
            return cached;
        }
        TableBlocks read = read(root, partition);
        return keepIf(cache.admitsIndex(read.memoryBytes()), slots(root).partitions, partition, read);
    }

    /** Like {@link #get}, but for a partition that no reader has requested: it is cached only in free space. */
    TableBlocks prefetch(TableRoot root, int partition) throws IOException {
        if (root instanceof WholeIndex || slots(root).partitions.get(partition) != null) {
            return get(root, partition);
        }
        TableBlocks read = read(root, partition);
        return keepIf(cache.hasFree(read.memoryBytes()), slots(root).partitions, partition, read);
    }

    private TableBlocks read(TableRoot root, int partition) throws IOException {
        Partition read = root.partition(file, partition);
        return blocksOf(read, blockSlots(read.handle()));
    }

    private TableBlocks keepIf(boolean admitted, CacheSlots<TableBlocks> partitions, int partition, TableBlocks read) {
        if (admitted && partitions.compareAndSet(partition, null, read)) {
            cache.put(partitions, partition, read);
        } else {
            read.slots().close(); // its cached blocks would be unreachable
        }
        return read;
    }

    private TableBlocks blocksOf(Partition partition, CacheSlots<byte[]> blocks) {
        return new TableBlocks(file, partition, blocks, metadata.properties().compression, cache, counters);
    }

    private CacheSlots<byte[]> blockSlots(PartitionHandle partition) {
        return CacheSlots.forBlocks(cache.isEnabled() ? partition.blocks() : 0, id + partition.firstBlock());
    }

    /** Allocates the slots now, instead of in the first read. */
    void createSlots(TableRoot root) {
        var _ = slots(root);
    }

    private Slots slots(TableRoot root) {
        Slots known = slots;
        return known != null ? known : newSlots(root);
    }

    private synchronized Slots newSlots(TableRoot root) {
        Slots created = slots;
        if (created == null) {
            created = root instanceof PartitionDirectory directory
                    ? new Slots(
                            CacheSlots.forIndex(directory.partitions(), id + ID_RANGE),
                            CacheSlots.forIndex(directory.pages(), id + 2 * ID_RANGE),
                            CacheSlots.forBlocks(0, id))
                    : new Slots(CacheSlots.forIndex(0, id), CacheSlots.forIndex(0, id), blockSlots(root.handle(0)));
            slots = created;
            cache.account(created.memoryBytes(), 0);
        }
        return created;
    }

    /** Returns the memory usage of this object, excluding the root and the entries of the cache. */
    long memoryBytes() {
        Slots known = slots;
        return known == null ? 0 : known.memoryBytes();
    }

    ReadCounters counters() {
        return counters;
    }

    void countFor(ReadCounters others) {
        counters = others;
        Slots known = slots;
        for (int partition = 0; known != null && partition < known.partitions.length(); partition++) {
            TableBlocks cached = known.partitions.get(partition);
            if (cached != null) {
                cached.countFor(others);
            }
        }
    }

    /** Removes everything of this table from the cache. No reads may run during or after this call. */
    void clear() {
        Slots known = slots;
        if (known != null) {
            cache.removeAll(known.partitions);
            cache.removeAll(known.pages);
            cache.removeAll(known.blocks);
            cache.account(-known.memoryBytes(), 0);
        }
    }
}
