package kvstore.table;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.base.HeapGauge;
import kvstore.io.internal.BackgroundThreads;
import kvstore.io.internal.EngineLog;
import org.jspecify.annotations.Nullable;

/**
 * A cache of uncompressed data blocks and of the partitions of indexes and pages of filters, with one memory budget
 * shared by all tables of a store.
 *
 * <p>Eviction uses Caffeine's W-TinyLFU policy (Einziger, Friedman, Manes: TinyLFU: A Highly Efficient Cache Admission
 * Policy, 2017). A new block can displace a more frequently used block only briefly, so a long scan does not evict hot
 * blocks.
 *
 * <p>A Caffeine lookup costs more than searching the block. Each table therefore finds its cached blocks through its
 * own array of references, and reports only one hit in {@value #SAMPLE} to Caffeine, which is enough to identify hot
 * blocks. Eviction also clears the table's reference.
 *
 * <p>Caching a block costs more than reading it: an allocation, a Caffeine entry, and often an eviction. Admission is
 * therefore sampled. After a thread's gets have missed {@value #TAKEN_AT_FIRST} blocks, only one missed block in
 * {@value #LOTS} is admitted, unless the table appears long-lived and the cache has free space. Hot blocks are admitted
 * soon, and blocks read once or twice rarely are. This helps when the data exceeds the cache, and in a new process,
 * where caching a block is most expensive.
 *
 * <p>New tables bypass admission while the cache has free space: see {@link CachePrepopulation}.
 *
 * <p>A partition or page is admitted whenever the cache has free space, and otherwise by sampling too. Each use of a
 * block is also a use of its partition, so the policy prefers partitions. A partition holds the references to its
 * cached blocks, which therefore leave the cache with it.
 *
 * <p>The {@linkplain TableRoot roots} of open tables are pinned in memory and count against the budget, up to half of
 * it: the large roots of format 2 must leave room for the partitions of newer tables.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class BlockCache {
    private static final EngineLog LOG = new EngineLog(BlockCache.class);

    /** Per-block overhead: the array header, the key and the Caffeine entry. */
    static final int ENTRY_BYTES = 160;

    /** The overhead of a partition: its objects, their array headers, and its Caffeine entry. */
    static final int PARTITION_BYTES = 512;

    /** What an open table needs besides its root: its file, its properties, and the store's records of it. */
    static final int OPEN_TABLE_BYTES = 4 << 10;

    /** The size of a reference. */
    static final int SLOT_BYTES = 8;

    static final int SAMPLE = 16;

    static final int TAKEN_AT_FIRST = 128;
    static final int LOTS = 16;

    /** Blocks larger than the budget divided by this value are not cached. */
    private static final int LARGEST_PART = 16;

    /** Prepopulation leaves this fraction (1/n) of the budget free, for reads and for the indexes of new tables. */
    private static final int HEADROOM_PART = 16;

    private static final int HITS = 0;
    private static final int MISSES = 1;
    private static final int EVICTIONS = 2;
    private static final int ASKED = 3;
    private static final int INDEX_HITS = 4;
    private static final int INDEX_MISSES = 5;

    /**
     * Avoids the common pool, which could deadlock: writers may occupy all its threads while they wait for a compaction
     * that is waiting for the cache.
     */
    private static final Executor THREADS = BackgroundThreads.named("kvstore-cache");

    /** 2^64 divided by the golden ratio, for Fibonacci hashing, which spreads inputs evenly whatever their stride. */
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private final long maxBytes;
    private final MetadataPool metadata;

    /** Null until the first table is opened, or if initialization failed. */
    private volatile @Nullable Cache<Key, Object> blocks;

    /** Initializes Caffeine. This takes 50 ms, so it runs in the background while the first table opens. */
    private final FutureTask<@Nullable Void> start = new FutureTask<>(this::start, null);

    private final AtomicBoolean begun = new AtomicBoolean();

    private final StripedCounters counters = new StripedCounters();
    private final AtomicLong pinned = new AtomicLong();
    private final AtomicLong largeTables = new AtomicLong();

    /** The part of the used space that partitions and pages take. */
    private final AtomicLong indexBytes = new AtomicLong();

    /** The blocks of partitions that have left the cache. Caffeine's listener must not remove them itself. */
    private final Queue<CacheSlots<?>> orphans = new ConcurrentLinkedQueue<>();

    /** The space set aside for the blocks of tables that are being written. */
    private final AtomicLong reserved = new AtomicLong();

    /** The space that all blocks, partitions and pages of all open tables would need. */
    private final AtomicLong tableBytes = new AtomicLong();

    /** Whether the open tables exceed the budget. Written under this object's lock. */
    private volatile boolean mayEvict;

    /** Whether a block was evicted since the last explicit removal. */
    private volatile boolean full;

    /** @param maxBytes the memory budget; 0 disables caching */
    public BlockCache(long maxBytes) {
        this(maxBytes, false);
    }

    private BlockCache(long maxBytes, boolean shared) {
        if (maxBytes < 0) {
            throw new IllegalArgumentException("the cache size must not be negative: maxBytes=" + maxBytes);
        }
        this.maxBytes = maxBytes;
        this.metadata = new MetadataPool(shared, bytes -> account(bytes, 0));
    }

    /** Creates a cache for several stores, which may have hard links to the same tables. */
    public static BlockCache shared(long maxBytes) {
        return new BlockCache(maxBytes, true);
    }

    MetadataPool metadata() {
        return metadata;
    }

    private void start() {
        try {
            blocks = create(maxBytes);
            resize();
        } catch (OutOfMemoryError withoutCache) { // reads continue uncached; logging would need memory too
            full = true;
        } catch (RuntimeException | Error e) { // for example, a class that is missing from a minimized jar
            full = true;
            LOG.warn(
                    "cannot create the block cache, so reads are slower; check that the class path has all of Caffeine",
                    e);
        }
    }

    private void startBeside() {
        try {
            THREADS.execute(start);
        } catch (OutOfMemoryError e) {
            LOG.debug("cannot start a thread; the cache will be initialized on first use", e);
        }
    }

    private @Nullable Cache<Key, Object> blocks() {
        if (blocks == null) {
            start.run(); // runs on this thread unless another thread has already started it
            BackgroundThreads.resultOf(start);
        }
        return blocks;
    }

    /** Returns the current usage and counters. */
    public CacheStats stats() {
        return new CacheStats(
                maxBytes,
                usedBytes() + reserved.get(),
                pinned.get(),
                counters.sum(HITS),
                counters.sum(MISSES),
                counters.sum(EVICTIONS),
                pinned.get() + indexBytes.get(),
                counters.sum(INDEX_MISSES));
    }

    /** Returns whether a block of this size is eligible for caching. */
    boolean keeps(int bytes) {
        return isEnabled() && bytes <= unpinnedBytes() / LARGEST_PART;
    }

    private long unpinnedBytes() {
        return maxBytes - Math.min(pinned.get() + largeTables.get() * OPEN_TABLE_BYTES, maxBytes / 2);
    }

    /** Returns whether the cache has a non-zero budget. */
    boolean isEnabled() {
        return maxBytes > 0;
    }

    /** Counts a hit, and returns whether the hit is sampled and should be passed to {@link #recordUse}. */
    boolean countHit() {
        return isDrawn(counters.add(HITS, 1), SAMPLE);
    }

    void countMiss() {
        counters.add(MISSES, 1);
    }

    /**
     * Counts a block that a get must read from disk, and returns whether to cache it. A block is admitted if it is
     * sampled, or if its table is long-lived and the cache has free space.
     */
    boolean admits(boolean lasting) {
        long before = counters.add(ASKED, 1);
        return before < TAKEN_AT_FIRST || (lasting && !full) || isDrawn(before, LOTS);
    }

    /** Returns a cached partition or page, or null. */
    <T> @Nullable T findIndex(CacheSlots<T> slots, int slot) {
        T entry = slots.getAcquire(slot);
        if (entry != null && mayEvict && isDrawn(counters.add(INDEX_HITS, 1), SAMPLE)) {
            recordUse(slots, slot);
        }
        return entry;
    }

    /** Counts a partition or page that was read from its file, and returns whether to cache it. */
    boolean admitsIndex(long bytes) {
        long before = counters.add(INDEX_MISSES, 1);
        return bytes <= unpinnedBytes() / 2 && (!full || isDrawn(before, LOTS));
    }

    /**
     * Returns true for one in {@code lots} numbers, whatever the stride of the inputs. {@code lots} is a power of two.
     */
    private static boolean isDrawn(long number, int lots) {
        return (number * GOLDEN) >>> (Long.SIZE - Integer.numberOfTrailingZeros(lots)) == 0;
    }

    /**
     * Reports a sampled hit to Caffeine. It also represents the hits that were not sampled. While all blocks fit, there
     * is no eviction to inform, so readers save this work.
     */
    void recordUse(CacheSlots<?> slots, int slot) {
        Cache<Key, Object> cache = mayEvict ? blocks() : null;
        if (cache != null) {
            var _ = cache.getIfPresent(new Key(slots, slot));
        }
    }

    /** Adds a block that is in its slot. It may be evicted before this method returns. */
    void put(TableBlocks partition, int block, byte[] bytes) {
        put(partition.slots(), block, bytes);
    }

    /** Adds an entry that is in its slot. It may be evicted before this method returns. */
    void put(CacheSlots<?> slots, int slot, Object entry) {
        countIndex(slots, weight(entry));
        Cache<Key, Object> cache = isEnabled() && !slots.isClosed() ? blocks() : null;
        if (cache != null) {
            cache.put(new Key(slots, slot), entry);
        }
        if (cache == null || slots.isClosed()) { // a concurrent removal may have passed this slot already
            remove(slots, slot, entry);
        }
        removeOrphans();
    }

    /** Removes the entries of a table that is closed. */
    void removeAll(CacheSlots<?> slots) {
        slots.close();
        if (removeEntries(slots)) {
            full = false;
        }
        removeOrphans();
    }

    /** Returns whether there was an entry. */
    private boolean removeEntries(CacheSlots<?> slots) {
        boolean found = false;
        for (int slot = 0; slot < slots.length(); slot++) {
            Object entry = slots.get(slot);
            if (entry != null) {
                remove(slots, slot, entry);
                found = true;
            }
        }
        return found;
    }

    private void remove(CacheSlots<?> slots, int slot, Object entry) {
        Cache<Key, Object> cache = blocks;
        if (cache != null) {
            cache.asMap().remove(new Key(slots, slot), entry);
        }
        clearSlot(slots, slot, entry);
    }

    private void clearSlot(CacheSlots<?> slots, int slot, Object entry) {
        if (slots.clear(slot, entry)) {
            countIndex(slots, -weight(entry));
            if (entry instanceof TableBlocks partition) {
                partition.slots().close();
                orphans.add(partition.slots());
            }
        }
    }

    private void removeOrphans() {
        for (CacheSlots<?> slots; (slots = orphans.poll()) != null; ) {
            var _ = removeEntries(slots);
        }
    }

    private void countIndex(CacheSlots<?> slots, long bytes) {
        if (slots.holdsIndex()) {
            indexBytes.addAndGet(bytes);
            HeapGauge.INDEXES.add(bytes);
        }
    }

    /** Returns whether the cache could hold every block of every open table. */
    boolean fitsAllTables() {
        return isEnabled() && tableBytes.get() <= prepopulationLimit();
    }

    /** Returns whether this many bytes can be added without an eviction, and without using the headroom. */
    boolean hasFree(long bytes) {
        return usedBytes() + reserved.get() + bytes <= prepopulationLimit();
    }

    private long prepopulationLimit() {
        return unpinnedBytes() - maxBytes / HEADROOM_PART;
    }

    /** Sets free space aside. Returns false if there is too little. */
    synchronized boolean reserve(long bytes) {
        if (!hasFree(bytes)) {
            return false;
        }
        reserved.addAndGet(bytes);
        resize();
        return true;
    }

    void unreserve(long bytes) {
        reserved.addAndGet(-bytes);
        resize();
    }

    /**
     * Accounts for a table that is opened or, with negative amounts, closed.
     *
     * @param pinnedBytes the memory that the table pins
     * @param blockBytes the space that all its blocks, partitions and pages would need
     */
    void account(long pinnedBytes, long blockBytes) {
        pinned.addAndGet(pinnedBytes);
        HeapGauge.INDEXES.add(pinnedBytes);
        tableBytes.addAndGet(blockBytes);
        if (isEnabled() && begun.compareAndSet(false, true)) {
            startBeside();
        }
        resize();
    }

    /**
     * Counts tables of format 3 that are opened or closed, whose own memory reduces the budget like a root. A large
     * store in a small heap has thousands.
     */
    void countLargeTables(int change) {
        largeTables.addAndGet(change);
        resize();
    }

    private synchronized void resize() {
        mayEvict = isEnabled() && tableBytes.get() + reserved.get() > prepopulationLimit();
        Cache<Key, Object> cache = blocks;
        if (cache != null) {
            long left = Math.max(0, unpinnedBytes() - reserved.get());
            cache.policy().eviction().ifPresent(eviction -> eviction.setMaximum(left));
            removeOrphans();
        }
    }

    private long usedBytes() {
        Cache<Key, Object> cache = blocks;
        return cache == null
                ? 0
                : cache.policy()
                        .eviction()
                        .map(eviction -> eviction.weightedSize().orElse(0))
                        .orElse(0L);
    }

    /**
     * Creates the Caffeine cache. Maintenance runs on the inserting threads, so the budget is exceeded only briefly.
     */
    private Cache<Key, Object> create(long bytes) {
        return Caffeine.newBuilder()
                .maximumWeight(bytes)
                .weigher((Key key, Object entry) -> weight(entry))
                .executor(Runnable::run)
                .evictionListener(this::evicted)
                .build();
    }

    private static int weight(Object entry) {
        return entry instanceof byte[] block
                ? block.length + ENTRY_BYTES
                : (int) Math.min(Integer.MAX_VALUE, ((TableBlocks) entry).memoryBytes());
    }

    private void evicted(@Nullable Key key, @Nullable Object entry, RemovalCause cause) {
        if (key != null && entry != null) {
            counters.add(EVICTIONS, 1);
            full = true;
            clearSlot(key.slots, key.slot, entry);
        }
    }

    /**
     * Identifies an entry. The hash is stable, so an evicted entry keeps its frequency estimate when it is loaded
     * again.
     */
    private static final class Key {
        final CacheSlots<?> slots;
        final int slot;

        Key(CacheSlots<?> slots, int slot) {
            this.slots = slots;
            this.slot = slot;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && key.slots == slots && key.slot == slot;
        }

        @Override
        public int hashCode() {
            return (int) ((slots.id(slot) * GOLDEN) >>> Integer.SIZE);
        }
    }
}
