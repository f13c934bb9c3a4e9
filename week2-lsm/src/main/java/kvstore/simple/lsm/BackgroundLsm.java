package kvstore.simple.lsm;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import kvstore.directory.DataDirectory;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ConcurrentStore;
import kvstore.simple.adapter.ReadView;
import kvstore.simple.log.WriteAheadLog;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.LogPart;
import kvstore.watch.StorePicture.MemtablePart;
import org.jspecify.annotations.Nullable;

/**
 * An LSM tree that flushes in the background. A full memtable is frozen: it no longer changes, and stays readable until
 * its table exists. Writes continue in a new memtable and a new log.
 *
 * <p>Invariant: an entry moves from the active memtable to the frozen one, and then to a table. It arrives in each place
 * before it leaves the previous one, and a read searches the places in the same order.
 */
public final class BackgroundLsm implements ConcurrentStore {
    /** The memtables at one instant. A reader that reads {@link #view} once sees a consistent pair. */
    private record View(SharedMemTable active, @Nullable SharedMemTable frozen) {}

    private final WriteAheadLog log;
    private final SealedLogs sealedLogs;
    private final Tables tables;
    private final long memtableLimit;

    /** Runs {@link #flushFrozen}. */
    private final BackgroundTask flushTask;

    /** Volatile, so that all threads see a new view at once. The writer replaces it only while no flush runs. */
    private volatile View view;

    public BackgroundLsm(
            DataDirectory directory, WriteAheadLog log, Tables tables, long memtableLimit, Executor executor) {
        this.log = log;
        this.sealedLogs = new SealedLogs(directory);
        this.tables = tables;
        this.memtableLimit = memtableLimit;
        this.flushTask = new BackgroundTask("flush", executor, this::flushFrozen);
        this.view = new View(new SharedMemTable(memtableLimit), null);
    }

    @Override
    public void write(List<KeyValue> batch, boolean sync) throws IOException {
        flushTask.throwIfFailed();
        boolean isFull = view.active().bytes() >= memtableLimit;
        if (isFull) {
            freeze();
        }
        log.append(batch);
        if (sync) {
            log.sync();
        }
        view.active().putAll(batch);
        if (isFull) {
            flushTask.start(); // only now, so that this write's fsync does not wait behind the table's
        }
    }

    /** Waits for the previous flush. Then freezes the active memtable, seals its log, and starts a new one of each. */
    private void freeze() throws IOException {
        // exercise week2/simple-freeze
        flushTask.await();
        log.mark();
        sealedLogs.seal(log);
        log.rewrite(EntryIterator.of(List.of()));
        view = new View(new SharedMemTable(memtableLimit), view.active());
        // exercise ends
    }

    /** Writes the frozen memtable to a table, and then drops that memtable and its sealed log. */
    private void flushFrozen() throws IOException {
        // exercise week2/simple-freeze
        tables.add(requireNonNull(view.frozen()).scan(Bytes.EMPTY));
        view = new View(view.active(), null);
        sealedLogs.delete();
        // exercise ends
    }

    /** Rebuilds the active memtable from all logs, opens the tables, and replaces the logs with one. */
    @Override
    public void recover() throws IOException {
        // exercise week2/simple-freeze
        SharedMemTable memtable = view.active();
        sealedLogs.replay(memtable::put);
        log.replay(memtable::put);
        tables.recover();
        log.rewrite(memtable.scan(Bytes.EMPTY));
        sealedLogs.delete();
        // exercise ends
    }

    /** Returns the value of the key's newest entry, or {@code null} if that is a tombstone or there is none. */
    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        // exercise week2/simple-view
        View current = view;
        KeyValue entry = current.active().get(key);
        if (entry == null && current.frozen() != null) {
            entry = current.frozen().get(key);
        }
        if (entry == null) {
            entry = tables.get(key);
        }
        return entry == null ? null : entry.value();
        // exercise ends
    }

    @Override
    public ReadView view(Predicate<byte[]> inRange) {
        while (true) {
            View current = view;
            Pinned pinned = new Pinned(current.active().snapshot(inRange), current.frozen(), tables.pin());
            if (current.equals(view)) {
                return pinned;
            }
            pinned.close(); // after a freeze, the tables may have writes that are newer than the snapshot
        }
    }

    /** All parts of the tree at one instant. */
    private record Pinned(
            SharedMemTable.Snapshot active, @Nullable SharedMemTable frozen, Tables.Pinned tables) implements ReadView {
        @Override
        public EntryIterator scan(byte[] from) throws IOException {
            List<EntryIterator> sources = new ArrayList<>();
            sources.add(active.scan(from));
            if (frozen != null) {
                sources.add(frozen.scan(from));
            }
            sources.addAll(tables.scans(from));
            return new MergeIterator(sources).withoutTombstones();
        }

        @Override
        public void close() {
            active.close();
            tables.close();
        }
    }

    /** The caller waits for this flush anyway, so it runs on the caller's thread. */
    @Override
    public void flush() throws IOException {
        flushTask.await();
        if (view.active().bytes() > 0) {
            freeze();
            flushFrozen();
        }
    }

    @Override
    public Optional<Change> fullCompaction() {
        return tables.fullCompaction();
    }

    /** Checks the flush first, because it starts a compaction before it ends. */
    @Override
    public boolean isBusy() {
        return flushTask.isBusy() || tables.isBusy();
    }

    @Override
    public boolean hasFailed() {
        return flushTask.hasFailed();
    }

    @Override
    public StorePicture describe() {
        LogPart part = log.describe();
        View current = view;
        List<MemtablePart> memtables = new ArrayList<>();
        memtables.add(new MemtablePart(
                part.number(), part.lastOperation(), current.active().bytes(), memtableLimit));
        if (current.frozen() != null) {
            SharedMemTable frozen = current.frozen();
            memtables.add(new MemtablePart(part.number() - 1, frozen.operations(), frozen.bytes(), memtableLimit));
        }
        return new StorePicture(part, memtables, tables.describe());
    }

    @Override
    public void close() throws IOException {
        try (tables;
                log) {
            flushTask.close();
        }
    }
}
