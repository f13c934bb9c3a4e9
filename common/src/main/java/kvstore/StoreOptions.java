package kvstore;

import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.io.sim.SimulatedDisk;
import kvstore.watch.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * Options for opening a store. Immutable: start with {@link #defaults}, and change options with {@code with…}. Values
 * out of range are rejected.
 */
public final class StoreOptions {
    /** The smallest memtable: 4 KiB, for tests and lessons that need many flushes. */
    public static final long MIN_MEMTABLE_BYTES = 4L << 10;

    /** The largest memtable: 1 GiB. */
    public static final long MAX_MEMTABLE_BYTES = 1L << 30;

    private static final StoreOptions DEFAULTS = new StoreOptions(new Values());

    /** Never modified after construction, so the final field publishes it safely. */
    private final Values values;

    private StoreOptions(Values values) {
        this.values = values;
        if (values.memtableBytes < MIN_MEMTABLE_BYTES || values.memtableBytes > MAX_MEMTABLE_BYTES) {
            throw new IllegalArgumentException("a memtable has " + MIN_MEMTABLE_BYTES + " (4 KiB) to "
                    + MAX_MEMTABLE_BYTES + " (1 GiB) bytes: memtableBytes=" + values.memtableBytes);
        }
        if (values.blockCacheBytes < 0) {
            throw new IllegalArgumentException(
                    "the block cache size must not be negative: blockCacheBytes=" + values.blockCacheBytes);
        }
        if (values.compactionThreads < 1) {
            throw new IllegalArgumentException(
                    "at least one thread is required: compactionThreads=" + values.compactionThreads);
        }
        if (values.subcompactionBytes < 1) {
            throw new IllegalArgumentException(
                    "the size must be positive: subcompactionBytes=" + values.subcompactionBytes);
        }
    }

    /** The options, initialized to their defaults. */
    private static final class Values implements Cloneable {
        private Durability durability = Durability.SYNC;
        private long memtableBytes =
                DefaultSizes.memtableBytes(Runtime.getRuntime().maxMemory());
        private long blockCacheBytes =
                DefaultSizes.cacheBytes(Runtime.getRuntime().maxMemory());
        private TableOptions tables = TableOptions.DEFAULTS;
        private CompactionStrategy compaction = CompactionStrategy.LEVELED;
        private boolean compacting = true;
        private boolean compactingWhenIdle = true;
        private boolean backgroundWork = true;
        private int compactionThreads = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8);
        private long subcompactionBytes = 16 << 20;
        private Disk disk = RealDisk.instance();
        private StoreListener listener = StoreListener.NONE;
        private @Nullable StoreResources resources;
        private KeyFilter keyFilter = KeyFilter.ALL;
        private @Nullable BooleanSupplier partitioning;
        private TimeSource timeSource = TimeSource.SYSTEM;

        /** Returns a shallow copy. Unlike a list of assignments, cloning cannot miss a new field. */
        Values copy() {
            try {
                return (Values) super.clone();
            } catch (CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private StoreOptions with(Consumer<Values> change) {
        Values draft = values.copy();
        change.accept(draft);
        return new StoreOptions(draft);
    }

    /**
     * {@link Durability#SYNC}, a memtable of 64 MiB, a block cache of 256 MiB, {@link TableOptions#DEFAULTS}, the real
     * disk. In a heap of less than 672 MiB the cache is smaller, and below 384 MiB also the memtable, so that both
     * take at most two thirds of the heap.
     */
    public static StoreOptions defaults() {
        return DEFAULTS;
    }

    /**
     * The {@linkplain #defaults defaults} with a new, empty file system on the heap, for unit tests. A store that is
     * opened with these options touches no real file, and keeps its data when it is reopened with them.
     */
    public static StoreOptions inMemory() {
        return DEFAULTS.withDisk(SimulatedDisk.withoutHistory());
    }

    /**
     * How durable a write is when the call returns. Default {@link Durability#SYNC}; the others are faster, but less
     * safe.
     */
    public StoreOptions withDurability(Durability durability) {
        return with(draft -> draft.durability = Objects.requireNonNull(durability, "durability"));
    }

    /**
     * The size at which a memtable is flushed to a table. Default 64 MiB. Larger memtables produce fewer tables, but
     * need more memory (a store may hold three) and take longer to recover. For the {@code map} engine, this is the
     * minimum size at which a log of mostly overwritten data is rewritten.
     */
    public StoreOptions withMemtableBytes(long bytes) {
        return with(draft -> draft.memtableBytes = bytes);
    }

    /**
     * The size of the block cache, which also holds indexes and filters. Default 256 MiB. Engines without a cache
     * ignore it.
     */
    public StoreOptions withBlockCacheBytes(long bytes) {
        return with(draft -> draft.blockCacheBytes = bytes);
    }

    /** The format of new tables. Existing tables stay readable. Only the engine {@code leveled} uses it. */
    public StoreOptions withTables(TableOptions tables) {
        return with(draft -> draft.tables = Objects.requireNonNull(tables, "tables"));
    }

    /** The compaction strategy. Default {@link CompactionStrategy#LEVELED}. Only the engine {@code leveled} uses it. */
    public StoreOptions withCompaction(CompactionStrategy strategy) {
        return with(draft -> draft.compaction = Objects.requireNonNull(strategy, "compaction"));
    }

    /**
     * The maximum number of threads that merge the key ranges of one large compaction. Default: the number of
     * processors, but 2 to 8. Only {@link CompactionStrategy#LEVELED} uses it, and only without {@link #withResources}.
     */
    public StoreOptions withCompactionThreads(int threads) {
        return with(draft -> draft.compactionThreads = threads);
    }

    /**
     * The least input for which a compaction gets another key range that a {@linkplain #withCompactionThreads thread}
     * can merge. Default 16 MiB. A range also has at least the size of two memtables.
     */
    public StoreOptions withSubcompactionBytes(long bytes) {
        return with(draft -> draft.subcompactionBytes = bytes);
    }

    /**
     * Disables compaction and the write throttling that it causes. For a store that is only read, or will soon be
     * closed permanently.
     */
    public StoreOptions withoutCompaction() {
        return withCompacting(false);
    }

    /** Whether the store compacts. Default {@code true}; see {@link #withoutCompaction}. */
    public StoreOptions withCompacting(boolean enabled) {
        return with(draft -> draft.compacting = enabled);
    }

    /** Whether the course's engines flush and compact on background threads, as the others always do. Default on. */
    public StoreOptions withBackgroundWork(boolean enabled) {
        return with(draft -> draft.backgroundWork = enabled);
    }

    /**
     * Disables the flush and the compactions that start after a second without writes. For measurements whose counts
     * must not depend on the speed of the machine. Only the engine {@code leveled} uses it.
     */
    public StoreOptions withoutIdleCompaction() {
        return with(draft -> draft.compactingWhenIdle = false);
    }

    /** The file system abstraction. Defaults to the real disk; tests use a simulated one. */
    public StoreOptions withDisk(Disk disk) {
        return with(draft -> draft.disk = Objects.requireNonNull(disk, "disk"));
    }

    /** A listener for background work, such as flushes. Default none. */
    public StoreOptions withListener(StoreListener listener) {
        return with(draft ->
                draft.listener = Objects.requireNonNull(listener, "listener").harmless());
    }

    /**
     * Shares memory and threads with other stores. {@link #withBlockCacheBytes} is then ignored, and a memtable may be
     * flushed before it is full. Engines before week 2 ignore this option.
     */
    public StoreOptions withResources(StoreResources resources) {
        Objects.requireNonNull(resources, "resources");
        return with(draft -> draft.resources = resources);
    }

    /**
     * The compaction filter. Default {@link KeyFilter#ALL}. Only the {@code leveled} engine uses it. See {@link
     * KeyFilter} for the contract that the application must follow.
     */
    public StoreOptions withKeyFilter(KeyFilter keyFilter) {
        return with(draft -> draft.keyFilter = Objects.requireNonNull(keyFilter, "keyFilter"));
    }

    /**
     * For cluster nodes: whether a new table may have format 3, which release 0.7.0 cannot read. The engine asks for
     * each table. By default it may.
     */
    public StoreOptions withPartitioning(BooleanSupplier allowed) {
        return with(draft -> draft.partitioning = Objects.requireNonNull(allowed, "allowed"));
    }

    /** The clocks used for TTL expiry. Defaults to the system clocks; tests use controllable ones. */
    public StoreOptions withTimeSource(TimeSource timeSource) {
        return with(draft -> draft.timeSource = Objects.requireNonNull(timeSource, "timeSource"));
    }

    /**
     * Expires keys by the given clock, so that a test can advance it instead of sleeping. Every step forward counts as
     * elapsed time, so in production, keep the default, which ignores steps of the system clock.
     */
    public StoreOptions withClock(InstantSource clock) {
        return withTimeSource(new InstantTimeSource(Objects.requireNonNull(clock, "clock")));
    }

    public Durability durability() {
        return values.durability;
    }

    public long memtableBytes() {
        return values.memtableBytes;
    }

    public long blockCacheBytes() {
        return values.blockCacheBytes;
    }

    public TableOptions tables() {
        return values.tables;
    }

    public CompactionStrategy compaction() {
        return values.compaction;
    }

    public int compactionThreads() {
        return values.compactionThreads;
    }

    public long subcompactionBytes() {
        return values.subcompactionBytes;
    }

    public boolean isCompacting() {
        return values.compacting;
    }

    public boolean isCompactingWhenIdle() {
        return values.compactingWhenIdle;
    }

    public boolean hasBackgroundWork() {
        return values.backgroundWork;
    }

    public Disk disk() {
        return values.disk;
    }

    public StoreListener listener() {
        return values.listener;
    }

    public Optional<StoreResources> resources() {
        return Optional.ofNullable(values.resources);
    }

    public KeyFilter keyFilter() {
        return values.keyFilter;
    }

    public Optional<BooleanSupplier> partitioning() {
        return Optional.ofNullable(values.partitioning);
    }

    public TimeSource timeSource() {
        return values.timeSource;
    }

    @Override
    public String toString() {
        return "StoreOptions[durability=" + values.durability + ", memtableBytes=" + values.memtableBytes
                + ", blockCacheBytes=" + values.blockCacheBytes + ", tables=" + values.tables + ", compaction="
                + values.compaction + "]";
    }
}
