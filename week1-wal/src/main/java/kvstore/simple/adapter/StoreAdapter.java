package kvstore.simple.adapter;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.StoreStats;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.simple.BatchWriter;
import kvstore.simple.KeyValue;
import kvstore.simple.log.GroupCommit;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.MemtablePart;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a {@link ManagedStore} to {@link KeyValueStore}, and validates and copies arguments. Every change holds this
 * object's lock. So does every read, unless the store is a {@link ConcurrentStore}.
 */
final class StoreAdapter implements KeyValueStore {
    /** Larger batches are written alone, so that a group stays far below the size limit of a log record. */
    private static final int MAX_GROUPED_BYTES = 16 << 10;

    private final ManagedStore store;
    private final BatchWriter groupCommit = GroupCommit.around(this::commitAlone);

    private final LockedViews lockedViews;
    private final @Nullable ConcurrentStore concurrent;

    StoreAdapter(ManagedStore store) {
        this.store = store;
        this.lockedViews = new LockedViews(store, this);
        this.concurrent = store.concurrent();
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        Limits.checkKey(key);
        Limits.checkValue(value);
        commit(List.of(new KeyValue(key.clone(), value.clone())));
    }

    @Override
    public void delete(byte[] key) throws IOException {
        Limits.checkKey(key);
        commit(List.of(new KeyValue(key.clone(), null)));
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        List<KeyValue> entries = new ArrayList<>();
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            byte[] value = switch (operation.kind()) {
                case PUT -> plainValue(operation.value());
                case DELETE -> null;
                case DELETE_RANGE -> throw unsupported("atomic range deletions");
            };
            entries.add(new KeyValue(operation.key(), value));
        }
        commit(entries);
    }

    /** A batch escapes a value that merely resembles one with a TTL, by giving it an infinite TTL. */
    private byte[] plainValue(byte[] stored) {
        if (!ExpiringValue.is(stored, 0, stored.length)) {
            return stored;
        }
        if (ExpiringValue.deadline(stored, 0) != ExpiringValue.NEVER) {
            throw unsupported("TTLs");
        }
        return Arrays.copyOfRange(stored, ExpiringValue.HEADER_BYTES, stored.length);
    }

    private void commit(List<KeyValue> batch) throws IOException {
        long bytes = 0;
        for (KeyValue entry : batch) {
            bytes += entry.size();
        }
        // A caller that has synchronized on this store would wait for a group whose leader waits for that lock.
        if (!store.syncsEachWrite() || bytes > MAX_GROUPED_BYTES || Thread.holdsLock(this)) {
            commitAlone(batch);
        } else {
            groupCommit.write(batch);
        }
    }

    private void commitAlone(List<KeyValue> batch) throws IOException {
        change(() -> store.write(batch));
    }

    @Override
    public void sync() throws IOException {
        change(store::sync);
    }

    @Override
    public void flush() throws IOException {
        change(store::flush);
    }

    /** Compacts all tables, whatever the range. */
    @Override
    public void compact(KeyRange range) throws IOException {
        SimpleStore.Change compaction = store.fullCompaction().orElseThrow(() -> unsupported("compaction"));
        flush();
        change(compaction);
    }

    private synchronized void change(SimpleStore.Change change) throws IOException {
        store.checkOpen();
        if (!store.hasFailed()) { // otherwise the store rejects the change
            lockedViews.detachAll();
        }
        change.run();
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        store.checkOpen();
        Limits.checkKey(key);
        try {
            byte[] value = concurrent != null ? concurrent.get(key) : getUnderLock(key);
            return value == null ? null : value.clone();
        } catch (IOException e) {
            store.checkOpen(); // a concurrent close may have closed the file
            throw e;
        }
    }

    private synchronized byte @Nullable [] getUnderLock(byte[] key) throws IOException {
        return store.get(key);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        ReadView view = view(range);
        return new ViewCursor(store, view, range, false, view::close);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        ReadView view = view(range);
        return new ViewCursor(store, view, range, true, view::close);
    }

    @Override
    public Snapshot snapshot() {
        return new ViewSnapshot(store, view(KeyRange.all()));
    }

    private ReadView view(KeyRange range) {
        store.checkOpen();
        return concurrent != null ? concurrent.view(range::contains) : lockedViews.open(range);
    }

    @Override
    public StoreTransaction beginTransaction(Duration timeout) {
        throw unsupported("transactions");
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) {
        throw unsupported("transactions");
    }

    @Override
    public void checkpoint(Path target) {
        throw unsupported("checkpoints");
    }

    private static UnsupportedOperationException unsupported(String feature) {
        return new UnsupportedOperationException(
                "this engine does not support " + feature + "; use the engine leveled");
    }

    @Override
    public synchronized StoreStats stats() {
        // Read first: if no work is pending, the picture is final.
        boolean isBusy = concurrent != null && concurrent.isBusy();
        StorePicture picture = picture();
        // A store that describes nothing has unknown sizes, which must not be reported as 0.
        StoreStats sizes = picture.memtables().isEmpty() ? StoreStats.none() : sizesOf(picture);
        StoreStats stats = sizes.with("writes_stopped", store.hasFailed() ? 1 : 0, "(1: yes)");
        return concurrent == null ? stats : stats.with("background_work", isBusy ? 1 : 0, "(1: yes)");
    }

    private static StoreStats sizesOf(StorePicture picture) {
        List<TablePart> tables = picture.tables();
        // A get searches each unsorted table, and one table of each level from 1 on.
        long sortedRuns = tables.stream()
                .map(table -> table.level() > 0 ? "level " + table.level() : table.name())
                .distinct()
                .count();
        return StoreStats.of(
                        picture.memtables().stream()
                                .mapToLong(MemtablePart::bytes)
                                .sum(),
                        tables.size())
                .with("log_size", picture.log().bytes(), "bytes")
                .with("table_size", tables.stream().mapToLong(TablePart::bytes).sum(), "bytes")
                .with("read_amplification", sortedRuns, "tables at most");
    }

    @Override
    public synchronized StorePicture picture() {
        return store.picture();
    }

    @Override
    public synchronized void close() throws IOException {
        store.close();
    }
}
