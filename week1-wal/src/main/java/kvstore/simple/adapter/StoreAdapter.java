package kvstore.simple.adapter;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import kvstore.Cursor;
import kvstore.Entry;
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
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.log.GroupCommit;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.MemtablePart;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/** Adapts a {@link ManagedStore} to {@link KeyValueStore}. It holds the one lock, and validates and copies arguments. */
final class StoreAdapter implements KeyValueStore {
    /** Larger batches are written alone, so that a group stays far below the size limit of a log record. */
    private static final int MAX_GROUPED_BYTES = 16 << 10;

    private final ManagedStore store;
    private final BatchWriter groupCommit = GroupCommit.around(this::commitAlone);

    /** The cursors that still read from the store itself. */
    private final Set<RangeCursor> attached = new HashSet<>();

    /** The snapshots that still read from the store itself. */
    private final Set<LazySnapshot> snapshots = new HashSet<>();

    StoreAdapter(ManagedStore store) {
        this.store = store;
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
        if (bytes > MAX_GROUPED_BYTES || Thread.holdsLock(this)) {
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
            attached.forEach(RangeCursor::detach);
            attached.clear();
            snapshots.forEach(LazySnapshot::detach);
            snapshots.clear();
        }
        change.run();
    }

    @Override
    public synchronized byte @Nullable [] get(byte[] key) throws IOException {
        store.checkOpen();
        Limits.checkKey(key);
        byte[] value = store.get(key);
        return value == null ? null : value.clone();
    }

    @Override
    public synchronized Cursor scan(KeyRange range) throws IOException {
        return forward(entriesOf(store::scan, range));
    }

    private Cursor forward(EntryIterator entries) {
        RangeCursor cursor = new RangeCursor(entries);
        attached.add(cursor);
        return cursor;
    }

    /** Reads the whole range into memory, because a simple store iterates only forward. */
    @Override
    public synchronized Cursor scanReverse(KeyRange range) throws IOException {
        return reversed(entriesOf(store::scan, range));
    }

    private Cursor reversed(EntryIterator ascending) throws IOException {
        List<KeyValue> entries = ascending.toList();
        Collections.reverse(entries);
        return new RangeCursor(EntryIterator.of(entries));
    }

    private EntryIterator entriesOf(Source source, KeyRange range) throws IOException {
        store.checkOpen();
        EntryIterator entries = source.scan(Objects.requireNonNullElse(range.from(), Bytes.EMPTY));
        return () -> {
            KeyValue entry = entries.next();
            return entry != null && range.contains(entry.key()) ? entry : null;
        };
    }

    @Override
    public synchronized Snapshot snapshot() {
        store.checkOpen();
        LazySnapshot snapshot = new LazySnapshot();
        snapshots.add(snapshot);
        return snapshot;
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
        StorePicture picture = picture();
        // A store that describes nothing has unknown sizes, which must not be reported as 0.
        StoreStats sizes = picture.memtables().isEmpty() ? StoreStats.none() : sizesOf(picture);
        return sizes.with("writes_stopped", store.hasFailed() ? 1 : 0, "(1: yes)");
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

    /** The store's entries, or a copy of them. */
    private interface Source {
        EntryIterator scan(byte[] from) throws IOException;
    }

    /** A copy-on-write snapshot. All entries are copied into memory if the store is about to change while it is open. */
    private final class LazySnapshot implements Snapshot {
        private Source source = store::scan;

        void detach() {
            try {
                NavigableMap<byte[], KeyValue> copy = new TreeMap<>(Bytes::compare);
                source.scan(Bytes.EMPTY).toList().forEach(entry -> copy.put(entry.key(), entry));
                source = from -> EntryIterator.of(copy.tailMap(from).values());
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                source = from -> {
                    throw e;
                }; // fails the snapshot instead of the unrelated write
            }
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            Entry entry = find(key);
            return entry == null ? null : entry.value();
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            synchronized (StoreAdapter.this) {
                return forward(entriesOf(source, range));
            }
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            synchronized (StoreAdapter.this) {
                return reversed(entriesOf(source, range));
            }
        }

        @Override
        public void close() {
            synchronized (StoreAdapter.this) {
                snapshots.remove(this);
                source = from -> {
                    throw new IllegalStateException("the snapshot is closed");
                };
            }
        }
    }

    /**
     * A copy-on-write cursor. A simple store keeps no old versions, so the rest of the range is copied into memory if
     * the store is about to change while the cursor is open.
     */
    private final class RangeCursor implements Cursor {
        private EntryIterator entries;
        private @Nullable KeyValue current;

        RangeCursor(EntryIterator entries) {
            this.entries = entries;
        }

        void detach() {
            try {
                entries = EntryIterator.of(entries.toList());
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                entries = () -> {
                    throw e;
                }; // fails the scan instead of the unrelated write
            }
        }

        @Override
        public boolean next() throws IOException {
            synchronized (StoreAdapter.this) {
                store.checkOpen();
                try {
                    current = entries.next();
                    return current != null;
                } catch (IOException e) {
                    entries = () -> {
                        throw e;
                    }; // a retry would skip the unreadable entries
                    throw e;
                }
            }
        }

        @Override
        public byte[] key() {
            return current().key().clone();
        }

        @Override
        public byte[] value() {
            return requireNonNull(current().value(), "the store's scan returned a tombstone")
                    .clone();
        }

        private KeyValue current() {
            if (current == null) {
                throw new IllegalStateException("the cursor is not at an entry; check the result of next()");
            }
            return current;
        }

        @Override
        public void close() {
            synchronized (StoreAdapter.this) {
                attached.remove(this);
                current = null;
                entries = () -> {
                    throw new IllegalStateException("the cursor is closed");
                };
            }
        }
    }
}
