package kvstore.lsm;

import java.io.IOException;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.io.Closing;
import kvstore.memtable.Memtable;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.KeyBatch;
import kvstore.sorted.MergingCursor;
import kvstore.sorted.RangeMask;
import kvstore.sorted.RangeTombstones;
import kvstore.sorted.Tombstone;
import kvstore.sorted.TracedCursor;
import kvstore.wal.LogWriter;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, reference-counted view of the store (a SuperVersion in RocksDB): the active memtable, the frozen
 * memtables and the tables, each newest first. When the view has been replaced and its last reader releases it, it
 * releases its memtables and tables.
 *
 * <p>A view is complete only for the sequence numbers that were visible while it was current: see {@link LsmReadPoint}.
 */
final class ReadView {
    static final String ACTIVE = "memtable";

    private final Memtable active;
    private final List<FrozenMemtable> frozen;
    private final TableSet tables;
    private final long flushedOperation;
    private final long generation;
    private final ViewReferences references;

    /** @param flushedOperation the tables hold all operations up to and including this one */
    ReadView(Memtable active, List<FrozenMemtable> frozen, TableSet tables, long flushedOperation) {
        this(active, frozen, tables, flushedOperation, 0);
    }

    private ReadView(
            Memtable active, List<FrozenMemtable> frozen, TableSet tables, long flushedOperation, long generation) {
        this.active = active;
        // List.copyOf has another class for one or two elements, so the first freeze would deoptimize the write path.
        this.frozen = frozen.stream().toList();
        this.tables = tables;
        this.flushedOperation = flushedOperation;
        this.generation = generation;
        this.references = new ViewReferences(memtables(), tables);
    }

    /** Returns the view that results from freezing the active memtable. */
    ReadView withFrozen(FrozenMemtable full, Memtable fresh) {
        List<FrozenMemtable> more = new ArrayList<>(frozen.size() + 1);
        more.add(full);
        more.addAll(frozen);
        return new ReadView(fresh, more, tables, flushedOperation, generation);
    }

    /** Returns the view that results from flushing the oldest frozen memtable; {@code newTables} includes its table. */
    ReadView withFlushed(FrozenMemtable flushed, TableSet newTables) {
        List<FrozenMemtable> fewer = new ArrayList<>(frozen);
        fewer.remove(flushed);
        return new ReadView(active, fewer, newTables, flushed.lastOperation(), generation + 1);
    }

    /** Returns a view in which the tables are replaced by tables with equivalent contents. */
    ReadView withTables(TableSet newTables) {
        return new ReadView(active, frozen, newTables, flushedOperation, generation + 1);
    }

    /**
     * Adds a reference. Returns {@code false} if the view has been fully released, and the caller must use the current
     * view.
     */
    boolean tryRetain() {
        return references.tryRetain();
    }

    void release() {
        try {
            references.release();
        } finally {
            Reference.reachabilityFence(this); // see CurrentView
        }
    }

    ViewReferences references() {
        return references;
    }

    /** Returns the active and the frozen memtables. */
    List<Memtable> memtables() {
        return Stream.concat(Stream.of(active), frozen.stream().map(FrozenMemtable::memtable))
                .toList();
    }

    /**
     * Returns the value of a key at a sequence number, from the newest memtable or table that has an entry for the key.
     */
    byte @Nullable [] get(byte[] key, long sequence, @Nullable Trace trace) throws IOException {
        if (trace != null) {
            trace.at(Place.Kind.MEMTABLE, ACTIVE);
        }
        byte[] answer = active.get(key, sequence, trace);
        for (int i = 0; answer == null && i < frozen.size(); i++) {
            answer = frozen.get(i).get(key, sequence, trace);
        }
        if (answer == null) {
            answer = tables.get(key, trace);
        }
        return Tombstone.is(answer) ? null : answer;
    }

    /** Like {@link #get}, for several keys. Each memtable and table is searched for all of them before the next. */
    void getAll(KeyBatch batch, long sequence) throws IOException {
        batch.search(key -> active.get(key, sequence));
        for (FrozenMemtable full : frozen) {
            batch.search(key -> full.get(key, sequence, null));
        }
        tables.getAll(batch);
    }

    /** Returns a cursor over the entries of a range at a sequence number, including tombstones. */
    MergingCursor scan(KeyRange range, long sequence, boolean descending, @Nullable Trace trace) {
        return scanFrom(0, range, sequence, descending, trace);
    }

    /**
     * Merges the tables and the memtables from an index on; the active memtable has index 0. If a memtable has range
     * deletions, all older sources are merged separately and masked together.
     */
    private MergingCursor scanFrom(
            int first, KeyRange range, long sequence, boolean descending, @Nullable Trace trace) {
        List<EntryCursor> newestFirst = new ArrayList<>();
        try {
            RangeTombstones deleted = RangeTombstones.EMPTY;
            int index = first;
            for (; index <= frozen.size() && deleted.isEmpty(); index++) {
                Memtable memtable = index == 0 ? active : frozen.get(index - 1).memtable();
                newestFirst.add(traced(scan(memtable, range, sequence, descending), index, trace));
                deleted = memtable.deletedRanges(sequence);
            }
            if (deleted.isEmpty()) {
                tables.addCursors(range, descending, newestFirst, trace);
            } else {
                int older = index;
                newestFirst.add(RangeMask.of(deleted)
                        .scan(range, descending, part -> scanFrom(older, part, sequence, descending, trace)));
            }
            return descending ? MergingCursor.descending(newestFirst) : MergingCursor.ascending(newestFirst);
        } catch (RuntimeException | Error e) {
            closeAll(newestFirst, e);
            throw e;
        }
    }

    private EntryCursor traced(EntryCursor memtable, int index, @Nullable Trace trace) {
        return index == 0
                ? TracedCursor.of(memtable, Place.Kind.MEMTABLE, ACTIVE, trace)
                : TracedCursor.of(
                        memtable,
                        Place.Kind.FROZEN_MEMTABLE,
                        frozen.get(index - 1).name(),
                        trace);
    }

    private static EntryCursor scan(Memtable memtable, KeyRange range, long sequence, boolean descending) {
        return descending ? memtable.descending(range, sequence) : memtable.ascending(range, sequence);
    }

    private static void closeAll(List<EntryCursor> cursors, Throwable because) {
        for (EntryCursor cursor : cursors) {
            Closing.after(because, cursor);
        }
    }

    /** Returns the heap usage of the frozen memtables. */
    long frozenBytes() {
        return frozen.stream().mapToLong(full -> full.memtable().memoryBytes()).sum();
    }

    /** @param log the active log */
    StorePicture picture(LogWriter log, long memtableLimitBytes) {
        List<StorePicture.MemtablePart> memtables = new ArrayList<>(frozen.size() + 1);
        memtables.add(picture(active, log.number(), memtableLimitBytes));
        frozen.forEach(full -> memtables.add(picture(full.memtable(), full.number(), memtableLimitBytes)));
        return new StorePicture(log.picture(), memtables, tables.picture());
    }

    private static StorePicture.MemtablePart picture(Memtable memtable, long log, long limitBytes) {
        return new StorePicture.MemtablePart(log, memtable.versions(), memtable.usedBytes(), limitBytes);
    }

    /** Returns how often the tables had changed when this view was created. */
    long generation() {
        return generation;
    }

    Memtable active() {
        return active;
    }

    /** Returns the frozen memtables, newest first. */
    List<FrozenMemtable> frozen() {
        return frozen;
    }

    TableSet tables() {
        return tables;
    }

    /** Returns the sequence number up to which the tables hold all operations. They hold no later ones. */
    long flushedOperation() {
        return flushedOperation;
    }

    /** Like {@link #flushedOperation()}, for the tables and the frozen memtables together. */
    long frozenOperation() {
        return frozen.isEmpty() ? flushedOperation : frozen.get(0).lastOperation();
    }
}
