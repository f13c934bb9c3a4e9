package kvstore.leveled;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import kvstore.CompactionStrategy;
import kvstore.CorruptionException;
import kvstore.Durability;
import kvstore.KeyFilter;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.clock.ReadTime;
import kvstore.compaction.CompactionPicker;
import kvstore.compaction.Edit;
import kvstore.compaction.LeveledPicker;
import kvstore.compaction.Settings;
import kvstore.compaction.TableInfo;
import kvstore.compaction.TieredPicker;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.filter.MemtableFilter;
import kvstore.internal.ResourcePool;
import kvstore.io.internal.EngineLog;
import kvstore.lsm.TableHandle;
import kvstore.lsm.TableLayer;
import kvstore.lsm.TableSet;
import kvstore.memtable.Memtable;
import kvstore.sorted.RangeTombstones;
import kvstore.sorted.RangeTombstones.Fragment;
import kvstore.watch.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * The table layer of the {@code leveled} engine (week 3). Memtables are flushed to level 0, the {@link Compactor}
 * merges tables into deeper levels, and the {@link Manifest} records the live tables.
 *
 * <p>Every change to the set of tables is one edit, applied in this order: sync the new tables; sync the edit to the
 * manifest; publish the new set to readers; delete each obsolete file when its last reader releases it. Snapshots and
 * cursors count as readers. A crash between any two steps can leave unreferenced files, which the next open deletes,
 * but never a reference to a missing file.
 *
 * <p><b>Threads.</b> Thread-safe. The manifest and the current set change only under this object's lock, which keeps
 * them consistent. Readers get the current set without locking. Tables are written before the lock is acquired.
 */
final class LevelTables implements TableLayer {
    private static final EngineLog LOG = new EngineLog(LevelTables.class);

    /** An idle store flushes its memtable once the memtable exceeds 1/n of its size limit; this value is n. */
    private static final int WORTH_A_FLUSH = 16;

    /** Less space than this is not worth flushing a memtable early. */
    private static final long MIN_SHADOWED_BYTES = 1 << 20;

    /**
     * With shared memory, a memtable's filter is sized for at most this fraction (1/n) of the free memtable budget.
     * Filters are allocated at full size up front, and when many stores share memory, few memtables grow large.
     */
    private static final int FILTER_SHARE = 16;

    private static final Edit NO_TABLES = new Edit(List.of(), List.of());

    private final DataDirectory directory;
    private final List<String> namesAtOpening;
    private final Manifest manifest;
    private final TableFiles files;
    private final LevelCounters counters = new LevelCounters();
    private final WriteDelay delay;
    private final Compactor compactor;
    private final MergeParallelism parallelism;
    private final long memtableBytes;
    private final boolean needsLogs;
    private final boolean compacting;
    private final @Nullable ResourcePool shared;
    private final StoreListener listener;
    private final KeyFilter keyFilter;
    private volatile LevelSet current;
    /**
     * Whether an edit failed, so that the manifest may or may not contain an edit that was not published to readers.
     */
    private boolean uncertain;

    /**
     * Whether all existing logs were flushed or reopened. Until then, the manifest must not record that there is no
     * log.
     */
    private boolean recovered;

    private volatile @Nullable StoreCallbacks callbacks;

    /** Opens the tables listed in the manifest, without modifying anything on disk. */
    LevelTables(DataDirectory directory, StoreOptions options) throws IOException {
        Settings settings = Settings.forMemtable(options.memtableBytes());
        CompactionPicker picker = options.compaction() == CompactionStrategy.TIERED
                ? new TieredPicker(settings)
                : new LeveledPicker(settings);
        this.directory = directory;
        this.memtableBytes = options.memtableBytes();
        this.compacting = options.isCompacting();
        this.shared = ResourcePool.of(options).orElse(null);
        this.needsLogs = options.durability() != Durability.NONE;
        this.listener = options.listener();
        this.keyFilter = options.keyFilter();
        this.delay = new WriteDelay(picker, options.memtableBytes());
        this.compactor = new Compactor(this, picker, settings, options);
        this.manifest = Manifest.open(directory);
        this.files = new TableFiles(directory, options, counters);
        this.parallelism = MergeParallelism.of(options, files);
        this.namesAtOpening = directory.list();
        this.current = files.open(manifest, namesAtOpening);
        current.retain();
        try {
            delay.look(current.levels());
        } catch (RuntimeException | Error e) {
            current.handles().values().forEach(handle -> handle.closeAfter(e));
            throw e;
        }
    }

    @Override
    public TableSet tables() {
        return current;
    }

    @Override
    public long durableOperation() {
        return manifest.state().lastOperation();
    }

    @Override
    public boolean needsLogs() {
        return needsLogs;
    }

    @Override
    public boolean hasNoLog() {
        return !manifest.state().hasLog();
    }

    @Override
    public boolean supportsRanges() {
        return true;
    }

    @Override
    public Memtable newMemtable() {
        long share = shared == null ? memtableBytes : shared.memtables().freeBytes() / FILTER_SHARE;
        return new Memtable(new MemtableFilter(Math.min(memtableBytes, share)));
    }

    @Override
    public CorruptionException missingLog(Path log) {
        return manifest.missing(log, namesAtOpening);
    }

    @Override
    public synchronized void makeDurable() throws IOException {
        manifest.makeDurable();
    }

    @Override
    public long add(Memtable memtable, long log, long lastOperation, Consumer<TableSet> publishFlushed)
            throws IOException {
        Flushed flushed = new Flushed(log, lastOperation, memtable.deletedRanges(Long.MAX_VALUE));
        TableHandle handle = files.write(memtable);
        if (handle == null) { // the memtable has only range deletions, or recovery found an empty sealed log
            installFlush(NO_TABLES, Map.of(), flushed, publishFlushed);
            compactor.wake();
            return 0;
        }
        try {
            Edit edit = new Edit(List.of(LevelSet.info(handle, 0, log, false)), List.of());
            installFlush(edit, Map.of(handle.number(), handle), flushed, publishFlushed);
        } catch (IOException | RuntimeException | Error e) {
            abandonUnlessShown(handle, e);
            throw e;
        }
        counters.flushed(handle.table().sizeBytes());
        compactor.wake();
        return handle.table().sizeBytes();
    }

    /** The source of a level-0 table: the log number, last operation and deleted ranges of its memtable. */
    private record Flushed(long log, long lastOperation, RangeTombstones deleted) {}

    /** Installs a flush together with its range tombstones, except those that overlap no older table. */
    private synchronized void installFlush(
            Edit edit, Map<Long, TableHandle> added, Flushed flushed, Consumer<TableSet> publishAfter)
            throws IOException {
        RangeTombstones ranges = current.ranges();
        for (Fragment tombstone : current.needed(flushed.deleted, table -> RangeTombstones.UNCOVERED)) {
            ranges = ranges.with(tombstone.range(), flushed.log);
        }
        install(edit, added, ranges, flushed, publishAfter);
    }

    /** Removes the range tombstones that are no longer {@linkplain LevelSet#needed needed}. */
    synchronized void retainRanges(ToLongFunction<TableInfo> age) throws IOException {
        Collection<Fragment> needed = current.needed(current.ranges(), age);
        if (needed.size() < current.ranges().size()) {
            RangeTombstones ranges = RangeTombstones.EMPTY;
            for (Fragment tombstone : needed) {
                ranges = ranges.with(tombstone.range(), tombstone.stamp());
            }
            install(NO_TABLES, Map.of(), ranges, null, this::publish);
        }
    }

    /** Replaces tables with others that hold the same data, and publishes the new set to readers. */
    synchronized void replace(Edit edit, Map<Long, TableHandle> added) throws IOException {
        install(edit, added, current.ranges(), null, this::publish);
    }

    /**
     * Abandons a new table after a failure, unless it was committed to the manifest and published: readers own it then.
     */
    void abandonUnlessShown(TableHandle written, Throwable because) {
        if (current.handles().get(written.number()) != written) {
            files.abandon(written, because);
        }
    }

    /**
     * If an edit failed with an unknown outcome, rewrites the manifest to match the set that readers see. Then deletes
     * the tables written for the failed edit, which frees their space if the disk was full.
     */
    synchronized void heal() throws IOException {
        if (uncertain) {
            manifest.change(current.inManifest(manifest.state().lastOperation()).withLog(!hasNoLog()));
            uncertain = false;
        }
        files.removeAbandoned();
    }

    /** @param flushed {@code null} for a compaction */
    private synchronized void install(
            Edit edit,
            Map<Long, TableHandle> added,
            RangeTombstones ranges,
            @Nullable Flushed flushed,
            Consumer<TableSet> publishAfter)
            throws IOException {
        heal(); // another thread's edit may have just failed
        LevelSet before = current;
        LevelSet after = before.with(edit, added, flushed == null ? before.nextLog() : flushed.log + 1, ranges);
        uncertain = true; // stays set if the manifest write fails, since its outcome is then unknown
        manifest.change(flushedWithoutLog(flushed)
                .with(after.entriesOf(edit.added()), edit.removed())
                .withRanges(ranges)
                .withNextLog(after.nextLog()));
        after.retain();
        current = after;
        uncertain = false; // only now does the published set match the manifest
        files.removeAbandoned();
        for (long number : edit.removed()) {
            if (!after.handles().containsKey(number)) {
                files.removeWhenUnused(before.handle(number));
            }
        }
        try {
            publishAfter.accept(after);
        } finally {
            before.release();
        }
        delay.look(after.levels());
    }

    /**
     * Returns the manifest state on which to base an edit. In a store without logs, each flush records the last
     * operation in the tables, and the first flush makes any earlier log obsolete.
     */
    private ManifestState flushedWithoutLog(@Nullable Flushed flushed) {
        ManifestState state = manifest.state();
        return flushed == null || needsLogs || !recovered
                ? state
                : state.withLastOperation(flushed.lastOperation).withLog(false);
    }

    @Override
    public synchronized void recovered(long lastOperation) throws IOException {
        recovered = true;
        manifest.change(manifest.state().withLastOperation(lastOperation).withLog(needsLogs || !hasNoLog()));
        for (String name : directory.list()) {
            boolean unnamed = FileNames.tableNumber(name).stream()
                    .anyMatch(number -> !current.handles().containsKey(number));
            if (unnamed || name.equals(FileNames.INVENTORY)) {
                directory.delete(name); // the output of an uncommitted edit, or week 2's inventory
            }
        }
    }

    @Override
    public void beginWork(StoreCallbacks store) {
        callbacks = store;
        files.startPrepopulating();
        if (compacting) {
            compactor.start();
        } else {
            compactor.stop();
        }
    }

    private void publish(TableSet merged) {
        StoreCallbacks store = callbacks;
        if (store != null) {
            store.publish(merged);
        }
    }

    /**
     * Flushes a sufficiently large memtable while the store is idle. A table is faster to read and speeds up recovery.
     */
    void flushWhenIdle() throws IOException {
        StoreCallbacks store = callbacks;
        if (store != null) {
            store.flushBeyond(memtableBytes / WORTH_A_FLUSH);
        }
    }

    /**
     * Flushes the memtable if it has range deletions, or may shadow more than its own capacity. Their space is
     * reclaimed only after a flush.
     */
    void flushDeletions() throws IOException {
        StoreCallbacks store = callbacks;
        if (store != null) {
            store.flushBeyond(Math.max(memtableBytes, MIN_SHADOWED_BYTES));
        }
    }

    @Override
    public void endWork() {
        compactor.close();
    }

    @Override
    public boolean isBusy() {
        return compactor.isBusy();
    }

    @Override
    public synchronized void closing(long lastOperation) {
        try {
            manifest.change(manifest.state().withLastOperation(lastOperation));
            manifest.mark();
        } catch (IOException e) {
            LOG.warn("the manifest in {} remains at an earlier state, which is still valid", directory.path(), e);
        }
    }

    @Override
    public long delayNanos(long bytes) {
        compactor.noteWrite();
        return delay.nanosFor(bytes);
    }

    @Override
    public boolean compacts() {
        return true;
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        compactor.compact(range);
    }

    @Override
    public void checkBeforeCopy(Path table) throws IOException {
        TableFiles.verifyChecksums(directory.disk(), table);
    }

    @Override
    public void writeList(Path target, TableSet copied, long lastOperation) throws IOException {
        Manifest.create(target, directory.disk(), ((LevelSet) copied).inManifest(lastOperation));
    }

    @Override
    public StoreStats addTo(StoreStats stats) {
        StoreStats all = new LevelStats(
                        current.levels(), counters, files.cache().stats(), delay, compactor.hasStopped())
                .addTo(stats)
                .with("pinned_table_size", files.obsoleteBytes(), "bytes");
        return mayHaveRanges() ? all.with("range_tombstones", current.ranges().size(), "ranges") : all;
    }

    @Override
    public synchronized void close() throws IOException {
        files.close();
        try {
            manifest.close();
        } finally {
            current.release();
        }
    }

    LevelSet current() {
        return current;
    }

    long memtableBytes() {
        return memtableBytes;
    }

    TableFiles files() {
        return files;
    }

    MergeParallelism parallelism() {
        return parallelism;
    }

    StoreListener listener() {
        return listener;
    }

    KeyFilter keyFilter() {
        return keyFilter;
    }

    /** Returns whether any entry may have a TTL. */
    boolean mayExpire() {
        return directory.mayHaveExpiringEntries();
    }

    /** Returns whether the store has ever had a range deletion. */
    private boolean mayHaveRanges() {
        return directory.mayHaveRangeTombstones();
    }

    /** Returns the time against which merges evaluate expiry. */
    ReadTime now() {
        return Objects.requireNonNull(callbacks, "merges begin after the store").now();
    }

    LevelCounters counters() {
        return counters;
    }

    WriteDelay delay() {
        return delay;
    }

    Path path() {
        return directory.path();
    }
}
