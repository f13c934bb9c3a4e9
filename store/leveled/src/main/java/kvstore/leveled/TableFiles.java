package kvstore.leveled;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.VerifyReport.FileReport;
import kvstore.codec.Crc32c;
import kvstore.compaction.Levels;
import kvstore.compaction.TableInfo;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.internal.ResourcePool;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.internal.EngineLog;
import kvstore.io.internal.OperatingSystem;
import kvstore.lsm.TableHandle;
import kvstore.memtable.Memtable;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.RangeTombstones;
import kvstore.sorted.SortedTable;
import kvstore.sstable.SsTable;
import kvstore.sstable.SsTableVerifier;
import kvstore.table.BlockCache;
import kvstore.table.BlockTable;
import kvstore.table.BlockTableVerifier;
import kvstore.table.BlockTableWriter;
import kvstore.table.CachePrepopulation;
import org.jspecify.annotations.Nullable;

/**
 * Manages a store's table files. Reads all table formats, and writes formats 2 and 3.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TableFiles {
    private static final EngineLog LOG = new EngineLog(TableFiles.class);

    private final DataDirectory directory;
    private final TableOptions options;
    private final BooleanSupplier partitioning;
    private final long groupBytes;
    private final BlockCache cache;
    private final LevelCounters counters;
    private final AtomicLong nextNumber;

    /** Not guarded by this object's lock: every edit polls it, and must not wait while a table is being deleted. */
    private final Queue<Long> abandoned = new ConcurrentLinkedQueue<>();

    /** The sizes of the tables that compaction has replaced, and that readers still retain, by number. */
    private final Map<Long, Long> obsolete = new ConcurrentHashMap<>();

    private boolean closed;
    private volatile boolean prepopulating;

    /** Supplies the entries of a new table. */
    @FunctionalInterface
    interface Content {
        /** Adds at least one entry to the writer. */
        void writeTo(BlockTableWriter writer) throws IOException;
    }

    TableFiles(DataDirectory directory, StoreOptions options, LevelCounters counters) throws IOException {
        this.directory = directory;
        this.options = options.tables();
        this.partitioning = options.partitioning().orElse(() -> true);
        this.groupBytes = options.memtableBytes() / 4; // one group for a usual table, and bounded for a tiered one
        this.cache = ResourcePool.of(options)
                .map(shared -> shared.cache(BlockCache.class, BlockCache::shared))
                .orElseGet(() -> new BlockCache(options.blockCacheBytes()));
        this.counters = counters;
        long most = FileNames.numbers(directory.list(), FileNames::tableNumber).stream()
                .mapToLong(Long::longValue)
                .max()
                .orElse(-1);
        this.nextNumber = new AtomicLong(most + 1);
    }

    BlockCache cache() {
        return cache;
    }

    /** Returns the heap that writing one table may need: the output buffer, and one group's index and key hashes. */
    long writerBytes() {
        return AppendFile.LARGE_PIECE_BYTES + groupBytes;
    }

    /** Caches the blocks of the tables written from now on. Recovery omits this, so that the store opens sooner. */
    void startPrepopulating() {
        CachePrepopulation.register(this, cache);
        prepopulating = true;
    }

    /** Returns the next table number. Every table started so far has a smaller number, and no future table does. */
    long nextNumber() {
        return nextNumber.get();
    }

    /**
     * Opens the tables listed in the manifest.
     *
     * @param names the names of the files in the directory
     */
    LevelSet open(Manifest manifest, List<String> names) throws IOException {
        Map<Long, TableHandle> handles = new HashMap<>();
        try {
            List<TableInfo> tables = new ArrayList<>();
            Set<String> present = new HashSet<>(names);
            for (ManifestEntry entry : manifest.state().tables().values()) {
                String name = FileNames.table(entry.number());
                if (!present.contains(name)) {
                    throw manifest.missing(directory.file(name), names);
                }
                TableHandle handle = open(entry);
                handles.put(entry.number(), handle);
                tables.add(LevelSet.info(handle, entry.level(), entry.age(), isOutdated(handle.table())));
            }
            return new LevelSet(levels(tables), handles, manifest.state().nextLog(), ranges(manifest));
        } catch (IOException | RuntimeException | Error e) {
            handles.values().forEach(handle -> handle.closeAfter(e));
            throw e;
        }
    }

    private RangeTombstones ranges(Manifest manifest) throws CorruptionException {
        RangeTombstones ranges = manifest.state().ranges();
        if (!ranges.isEmpty() && !directory.mayHaveRangeTombstones()) {
            throw new CorruptionException(
                    directory.file(FileNames.MANIFEST),
                    0,
                    "only tables, as the store's format has no range tombstones",
                    "a range deletion");
        }
        return ranges;
    }

    private boolean isOutdated(SortedTable table) {
        return !(table instanceof BlockTable blocks && blocks.isWrittenWith(options))
                || (blocks.lacksPartitions() && partitioning.getAsBoolean());
    }

    private Levels levels(List<TableInfo> tables) throws CorruptionException {
        try {
            return Levels.of(tables);
        } catch (IllegalArgumentException e) {
            CorruptionException damage = new CorruptionException(
                    directory.file(FileNames.MANIFEST),
                    0,
                    "tables that fit on their levels",
                    String.valueOf(e.getMessage()));
            damage.initCause(e);
            throw damage;
        }
    }

    /** Opens a table and checks that its size and checksum match the manifest entry. */
    private TableHandle open(ManifestEntry entry) throws IOException {
        Path path = directory.file(FileNames.table(entry.number()));
        TableHandle handle = open(entry.number(), entry.level());
        SortedTable table = handle.table();
        if (table.sizeBytes() != entry.bytes() || table.lastChecksum() != entry.checksum()) {
            CorruptionException other = new CorruptionException(
                    path,
                    table.lastChecksumOffset(),
                    "the table of the manifest: " + identity(entry.bytes(), entry.checksum()),
                    "one of " + identity(table.sizeBytes(), table.lastChecksum()));
            handle.closeAfter(other);
            throw other;
        }
        return handle;
    }

    private static String identity(long bytes, int checksum) {
        return bytes + " bytes with checksum " + Crc32c.toString(checksum);
    }

    /** Writes a memtable as a level-0 table. Returns {@code null} if no entry remains after its range deletions. */
    @Nullable
    TableHandle write(Memtable memtable) throws IOException {
        RangeTombstones deleted = memtable.deletedRanges(Long.MAX_VALUE);
        try (EntryCursor entries = memtable.ascending(KeyRange.all(), Long.MAX_VALUE)) {
            if (!nextToFlush(entries, deleted)) {
                return null;
            }
            return write(0, memtable.versions(), writer -> {
                do {
                    writer.add(entries);
                } while (nextToFlush(entries, deleted));
            });
        }
    }

    /** Advances a memtable's cursor, skipping the point tombstones that its range tombstones make redundant. */
    private static boolean nextToFlush(EntryCursor entries, RangeTombstones deleted) throws IOException {
        while (entries.next()) {
            if (!entries.isTombstone()
                    || deleted.stampAt(entries.keyArray(), entries.keyOffset(), entries.keyLength())
                            == RangeTombstones.UNCOVERED) {
                return true;
            }
        }
        return false;
    }

    /**
     * Durably writes a table under a new number, and opens it.
     *
     * @param maxEntries an upper bound on the number of entries
     */
    TableHandle write(int level, long maxEntries, Content content) throws IOException {
        long number = nextNumber.getAndIncrement();
        CachePrepopulation blocks = prepopulating ? new CachePrepopulation(cache) : null;
        TableHandle handle = null;
        try {
            directory.publish(FileNames.table(number), file -> {
                BlockTableWriter writer = new BlockTableWriter(
                        file,
                        options,
                        maxEntries,
                        partitioning.getAsBoolean() ? groupBytes : BlockTableWriter.UNPARTITIONED,
                        blocks);
                content.writeTo(writer);
                writer.finish();
            });
            handle = open(number, level);
            if (blocks != null && handle.table() instanceof BlockTable table) {
                table.prepopulate(blocks);
            }
            return handle;
        } catch (IOException | RuntimeException | Error e) {
            if (blocks != null) {
                blocks.release();
            }
            if (handle != null) {
                handle.closeAfter(e);
            }
            remove(number); // otherwise every retry of a compaction would leave a file behind
            throw e;
        }
    }

    /** Deletes a table that compaction has replaced, as soon as it has no readers. */
    void removeWhenUnused(TableHandle table) {
        long number = table.number();
        obsolete.put(number, table.table().sizeBytes());
        table.removeWhenUnused(() -> remove(number));
    }

    /** Returns the disk space that only snapshots and cursors still need. */
    long obsoleteBytes() {
        return obsolete.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Deletes a table that has no more readers. A failure is only logged, because it must not fail the reader, flush or
     * compaction that released the last reference. The next open deletes any leftover file.
     */
    synchronized void remove(long number) {
        if (closed) {
            return;
        }
        obsolete.remove(number);
        Path file = directory.file(FileNames.table(number));
        try {
            if (directory.disk().exists(file)) {
                directory.disk().delete(file);
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            LOG.warn("{} is no longer needed, but could not be removed", file, e);
        }
    }

    /**
     * Deletes the obsolete tables, and then disables deletion. A snapshot may outlive its store, and by the time it
     * releases a table, another store may own the directory and have reused the table number.
     */
    synchronized void close() {
        if (!OperatingSystem.isWindows()) { // Windows cannot delete an open file, so the next open does
            obsolete.keySet().forEach(this::remove);
        }
        closed = true;
        if (prepopulating) {
            CachePrepopulation.unregister(this);
        }
    }

    /** Closes a table whose edit failed with an unknown outcome. The file is kept until the outcome is known. */
    void abandon(TableHandle written, Throwable because) {
        written.closeAfter(because);
        abandoned.add(written.number());
    }

    /** Deletes the abandoned tables. Call only when the manifest is known not to contain their edits. */
    void removeAbandoned() {
        for (Long number = abandoned.poll(); number != null; number = abandoned.poll()) {
            remove(number);
        }
    }

    /** Closes and deletes the output tables of a failed merge. */
    void discard(List<TableHandle> tables, Throwable because) {
        for (TableHandle handle : tables) {
            handle.closeAfter(because);
            remove(handle.number());
        }
    }

    private TableHandle open(long number, int level) throws IOException {
        Disk disk = directory.disk();
        Path path = directory.file(FileNames.table(number));
        Optional<SortedTable> table = BlockTable.openIfRecognised(disk, path, cache, counters.reads(level));
        return new TableHandle(table.isPresent() ? table.get() : SsTable.open(disk, path), number);
    }

    /** Reads a whole table and returns the corruption found, if any. */
    Optional<CorruptionException> verify(long number) throws IOException {
        return verify(directory.disk(), directory.file(FileNames.table(number))).damage();
    }

    /** Throws if a table has changed since it was written. Opening it checks only its last bytes. */
    static void verifyChecksums(Disk disk, Path file) throws IOException {
        if (BlockTable.recognises(disk, file)) {
            BlockTableVerifier.verifyChecksums(disk, file, bytes -> {});
        } else {
            var _ = SsTableVerifier.verify(disk, file);
        }
    }

    static FileReport verify(Disk disk, Path file) throws IOException {
        try {
            long entries = BlockTable.recognises(disk, file)
                    ? BlockTableVerifier.verify(disk, file)
                    : SsTableVerifier.verify(disk, file);
            return new FileReport(file, "table", disk.size(file), entries, "", Optional.empty());
        } catch (CorruptionException e) {
            return new FileReport(file, "table", disk.size(file), 0, "", Optional.of(e));
        }
    }
}
