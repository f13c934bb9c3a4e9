package kvstore.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import kvstore.KeyRange;
import kvstore.compaction.Edit;
import kvstore.compaction.Levels;
import kvstore.compaction.TableInfo;
import kvstore.explain.Trace;
import kvstore.lsm.TableHandle;
import kvstore.lsm.TableSet;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.KeyBatch;
import kvstore.sorted.RangeMask;
import kvstore.sorted.RangeTombstones;
import kvstore.sorted.RangeTombstones.Fragment;
import kvstore.sorted.SortedTable;
import kvstore.sorted.TracedCursor;
import kvstore.table.BlockTable;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * An immutable version of the store's open tables, organized by level. A lookup searches the level-0 tables, newest
 * first, and then the one candidate table of each deeper level.
 *
 * <p>The set also holds the flushed range tombstones, each stamped with the age of its memtable. Only the tables that a
 * younger tombstone overlaps are read through a {@link MaskedTable}.
 */
final class LevelSet implements TableSet {
    private final Levels levels;
    private final Map<Long, TableHandle> handles;
    private final long nextLog;
    private final RangeTombstones ranges;
    private final TableHandle[] levelZero;
    private final SortedLevel[] deeper;
    private final long entries;

    /** Creates a set without range tombstones. */
    LevelSet(Levels levels, Map<Long, TableHandle> handles, long nextLog) {
        this(levels, handles, nextLog, RangeTombstones.EMPTY);
    }

    /**
     * @param handles the handles of all tables in {@code levels}, by table number
     * @param nextLog the number of the first log that has not been flushed to these tables
     */
    LevelSet(Levels levels, Map<Long, TableHandle> handles, long nextLog, RangeTombstones ranges) {
        this.levels = levels;
        this.ranges = ranges;
        this.handles = Map.copyOf(handles);
        this.nextLog = nextLog;
        this.levelZero = levels.level(0).stream().map(this::forReads).toArray(TableHandle[]::new);
        List<SortedLevel> sorted = new ArrayList<>();
        for (int level = 1; level < levels.count(); level++) {
            if (!levels.level(level).isEmpty()) {
                sorted.add(new SortedLevel(
                        level, levels.level(level).stream().map(this::forReads).toList()));
            }
        }
        this.deeper = sorted.toArray(SortedLevel[]::new);
        this.entries = levels.tables().stream().mapToLong(TableInfo::entries).sum();
    }

    Levels levels() {
        return levels;
    }

    Map<Long, TableHandle> handles() {
        return handles;
    }

    /** Returns the result of applying an edit. {@code added} must contain the handles of the new tables. */
    LevelSet with(Edit edit, Map<Long, TableHandle> added, long newNextLog, RangeTombstones newRanges) {
        Map<Long, TableHandle> after = new HashMap<>(handles);
        after.keySet().removeAll(edit.removed());
        for (TableInfo table : edit.added()) {
            TableHandle fresh = added.get(table.number());
            after.put(table.number(), fresh == null ? handle(table) : fresh);
        }
        return new LevelSet(levels.with(edit), after, newNextLog, newRanges);
    }

    RangeTombstones ranges() {
        return ranges;
    }

    /** Returns the highest age of the range tombstones that overlap the table. */
    long newestRangeIn(TableInfo table) {
        return ranges.newestIn(table.smallestKey(), table.largestKey());
    }

    /** Returns whether a range tombstone may hide entries of the table. */
    boolean isMasked(TableInfo table) {
        return newestRangeIn(table) > table.age();
    }

    /**
     * Returns the tombstones of a set that may hide entries of these tables.
     *
     * @param age returns the age up to which tombstones hide nothing in a table
     */
    Collection<Fragment> needed(RangeTombstones tombstones, ToLongFunction<TableInfo> age) {
        Map<byte[], Fragment> byStart = new TreeMap<>(Arrays::compareUnsigned);
        for (TableInfo table : levels.tables()) {
            long unaffectedUpTo = age.applyAsLong(table);
            for (Fragment tombstone : tombstones.overlapping(table.smallestKey(), table.largestKey())) {
                if (tombstone.stamp() > unaffectedUpTo) {
                    byStart.put(tombstone.from(), tombstone);
                }
            }
        }
        return byStart.values();
    }

    /** Returns a new table with uncached blocks for which the cache now has space. */
    Optional<BlockTable> awaitingPrepopulation() {
        for (TableInfo info : levels.tables()) {
            if (handle(info).table() instanceof BlockTable table && table.canResumePrepopulation()) {
                return Optional.of(table);
            }
        }
        return Optional.empty();
    }

    /** Returns a handle whose table omits hidden entries. The original handle keeps the file open. */
    private TableHandle forReads(TableInfo table) {
        return isMasked(table) ? new TableHandle(masked(table, true), table.number()) : handle(table);
    }

    /** Returns a table without its hidden entries. A merge must drop them, because its output may be younger. */
    SortedTable forMerge(TableInfo table) {
        return isMasked(table) ? masked(table, false) : handle(table).table();
    }

    private SortedTable masked(TableInfo table, boolean reportsSkips) {
        return new MaskedTable(handle(table).table(), new RangeMask(ranges, table.age(), reportsSkips));
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        if (trace != null) {
            trace.onLevel(0);
        }
        for (TableHandle handle : levelZero) {
            byte[] answer = handle.table().get(key, trace);
            if (answer != null) {
                return answer;
            }
        }
        for (SortedLevel level : deeper) {
            byte[] answer = level.get(key, trace);
            if (answer != null) {
                return answer;
            }
        }
        return null;
    }

    @Override
    public void getAll(KeyBatch batch) throws IOException {
        batch.sort();
        for (TableHandle handle : levelZero) {
            batch.search(handle.table().lookups());
        }
        for (SortedLevel level : deeper) {
            batch.search(level.lookups());
        }
    }

    @Override
    public void addCursors(KeyRange range, boolean descending, List<EntryCursor> newestFirst, @Nullable Trace trace) {
        for (TableHandle handle : levelZero) {
            newestFirst.add(TracedCursor.of(handle.table(), 0, range, descending, trace));
        }
        for (SortedLevel level : deeper) {
            newestFirst.add(level.walk(range, descending, trace));
        }
    }

    @Override
    public Collection<Long> numbers() {
        return handles.keySet();
    }

    @Override
    public long nextLog() {
        return nextLog;
    }

    @Override
    public int count() {
        return handles.size();
    }

    @Override
    public long bytes() {
        return levels.bytes();
    }

    @Override
    public long entries() {
        return entries;
    }

    @Override
    public List<StorePicture.TablePart> picture() {
        return levels.tables().stream()
                .map(table -> handle(table).picture(table.level()))
                .toList();
    }

    @Override
    public void retain() {
        handles.values().forEach(TableHandle::retain);
    }

    @Override
    public void release() {
        handles.values().forEach(TableHandle::release);
    }

    TableHandle handle(TableInfo table) {
        return handle(table.number());
    }

    TableHandle handle(long number) {
        TableHandle handle = handles.get(number);
        if (handle == null) {
            throw new IllegalArgumentException("there is no such table: number=" + number);
        }
        return handle;
    }

    /** Returns the manifest entries for the given tables. */
    List<ManifestEntry> entriesOf(List<TableInfo> tables) {
        return tables.stream()
                .map(table -> ManifestEntry.of(handle(table).table(), table.number(), table.level(), table.age()))
                .toList();
    }

    /** Returns the manifest state that lists exactly the tables and range tombstones of this set. */
    ManifestState inManifest(long lastOperation) {
        return ManifestState.EMPTY
                .with(entriesOf(levels.tables()), List.of())
                .withRanges(ranges)
                .withNextLog(nextLog)
                .withLastOperation(lastOperation);
    }

    /** Returns a table's metadata for compaction. See {@link TableInfo} for the meaning of {@code outdated}. */
    static TableInfo info(TableHandle handle, int level, long age, boolean outdated) {
        SortedTable table = handle.table();
        long tombstones = table instanceof BlockTable blocks ? blocks.tombstones() : 0;
        return new TableInfo(
                handle.number(),
                level,
                age,
                table.sizeBytes(),
                table.entries(),
                tombstones,
                table.smallestKey(),
                table.largestKey(),
                outdated);
    }
}
