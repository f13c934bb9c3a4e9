package kvstore.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import kvstore.base.MemoryPlan;
import org.jspecify.annotations.Nullable;

/**
 * Caches the blocks of one new table before they are read, like RocksDB's {@code prepopulate_block_cache}. The writer
 * offers each uncompressed block, and the copies enter the cache when the table is opened.
 *
 * <ol>
 *   <li>Only free cache space is used, and it is reserved before a block is copied.
 *   <li>Nothing is copied while the open tables exceed the cache. Most copies would then be evicted unread.
 *   <li>All stores of a process together use at most a quarter of the heap. With separate caches, they use 1/32 of
 *       the heap above 128 MiB: each is sized as if it were the only one, so their memtables may need nearly all of it.
 *   <li>They also use at most 1/16 of the memory outside the heap. The heap grows by about twice the copies and rarely
 *       shrinks, so a store that later outgrows the memory would lose that much of the page cache.
 * </ol>
 *
 * <p>A compaction's inputs stay cached until it commits, so its outputs may find no space. {@link #resume} loads the
 * skipped blocks afterwards.
 *
 * <p><b>Threads.</b> One thread at a time: the writer, then the compaction thread, then the thread that closes the table.
 *
 * <p><b>Lifecycle.</b> The table releases this object when it is closed. If there is no table, the creator must.
 */
public final class CachePrepopulation {
    private static final long MAX_HEAP_BYTES = MemoryPlan.OF_PROCESS.heapBytes();
    private static final AtomicLong HEAP_ALLOWANCE = new AtomicLong(MAX_HEAP_BYTES);

    /** The cache of each open store. Guarded by the class. */
    private static final Map<Object, BlockCache> CACHES = new WeakHashMap<>();

    private final BlockCache cache;
    private final AtomicLong heapAllowance;

    /** The part of the allowance that must stay unused. */
    private final long withheldBytes;

    /** The copies by block number; null for a block that is too large to cache. */
    private List<byte @Nullable []> copies = new ArrayList<>();

    private long neededBytes;
    private long reservedBytes;
    private long heapBytes;

    /** Whether blocks were skipped for lack of space. */
    private boolean suspended;

    public CachePrepopulation(BlockCache cache) {
        this(
                cache,
                HEAP_ALLOWANCE,
                MAX_HEAP_BYTES - limitBytes(MAX_HEAP_BYTES, PhysicalMemory.BYTES, isOnlyCache(cache)));
    }

    CachePrepopulation(BlockCache cache, AtomicLong heapAllowance, long withheldBytes) {
        this.cache = cache;
        this.heapAllowance = heapAllowance;
        this.withheldBytes = withheldBytes;
        this.suspended = !cache.fitsAllTables();
    }

    /** Returns the limit for the copies of all stores together. */
    static long limitBytes(long maxHeapBytes, long memoryBytes, boolean onlyCache) {
        long ofHeap = onlyCache ? maxHeapBytes / 4 : (maxHeapBytes - (128 << 20)) / 32;
        return Math.max(0, Math.min(ofHeap, (memoryBytes - maxHeapBytes) / 16));
    }

    /** Records that a store is open and uses this cache. */
    public static synchronized void register(Object store, BlockCache cache) {
        CACHES.put(store, cache);
    }

    /** Records that a store is closed. Idempotent. */
    public static synchronized void unregister(Object store) {
        CACHES.remove(store);
    }

    private static synchronized boolean isOnlyCache(BlockCache cache) {
        return CACHES.values().stream().allMatch(cache::equals);
    }

    /** Copies the table's next block, if there is space for it. */
    void offer(BlockBuilder block) {
        if (suspended) {
            return;
        }
        int length = block.contentBytes() + TableFormat.TRAILER_BYTES;
        if (!cache.keeps(length)) {
            copies.add(null);
        } else if (reserve(length)) {
            byte[] copy = new byte[length];
            block.copyTo(copy);
            copies.add(copy);
        } else {
            suspended = true;
        }
    }

    /** Moves the copies into the cache, with their partitions. */
    void transferTo(TablePartitions table) throws IOException {
        unreserve();
        int moved = 0;
        for (int partition = 0; moved < copies.size(); partition++) {
            TableBlocks blocks = table.prefetch(table.root(), partition);
            for (int block = 0; block < blocks.index().blocks() && moved < copies.size(); block++) {
                byte[] copy = copies.get(moved++);
                if (copy != null && !blocks.cacheIfFree(block, copy)) {
                    suspended = true;
                    moved = copies.size();
                }
            }
        }
        copies = List.of();
    }

    /** Returns whether blocks were skipped that would now fit. */
    boolean canResume() {
        return suspended && cache.fitsAllTables();
    }

    /** Reads the uncached blocks from the file into free cache space. This is attempted only once. */
    void resume(TablePartitions table, BooleanSupplier cancelled) throws IOException {
        suspended = false;
        TableRoot root = table.root();
        boolean more = true;
        for (int partition = 0; partition < root.partitions() && more; partition++) {
            more = resume(table.prefetch(root, partition), cancelled);
        }
    }

    /** Returns false if it stopped before the end of the partition. */
    private boolean resume(TableBlocks blocks, BooleanSupplier cancelled) throws IOException {
        for (int block = 0; block < blocks.index().blocks(); block++) {
            if (cancelled.getAsBoolean()) {
                return false;
            }
            if (!blocks.isCached(block) && cache.keeps(blocks.index().storedBytes(block))) {
                byte[] bytes = blocks.read(block);
                if (cache.keeps(bytes.length) && !(takeHeap(bytes.length) && blocks.cacheIfFree(block, bytes))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the reserved cache space and the share of the heap. Idempotent. */
    public void release() {
        copies = List.of();
        heapAllowance.addAndGet(heapBytes);
        heapBytes = 0;
        unreserve();
    }

    /** Reserves an eighth ahead if possible, because each reservation locks and resizes the cache. */
    private boolean reserve(int length) {
        neededBytes += length + BlockCache.ENTRY_BYTES;
        long missing = neededBytes - reservedBytes;
        return (missing <= 0 || extendReservation(missing + neededBytes / 8) || extendReservation(missing))
                && takeHeap(length);
    }

    private boolean extendReservation(long bytes) {
        boolean extended = cache.reserve(bytes);
        reservedBytes += extended ? bytes : 0;
        return extended;
    }

    private boolean takeHeap(int length) {
        if (heapAllowance.addAndGet(-length) < withheldBytes) {
            heapAllowance.addAndGet(length);
            return false;
        }
        heapBytes += length;
        return true;
    }

    private void unreserve() {
        long bytes = reservedBytes;
        reservedBytes = 0;
        cache.unreserve(bytes);
    }
}
