package kvstore.internal;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.ReadSet;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import kvstore.codec.Deadline;
import kvstore.codec.ExpiringValue;
import kvstore.internal.WriteBuffer.Write;
import kvstore.io.Closing;
import kvstore.io.internal.EngineLog;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of every kind of store. Reads a snapshot, buffers the writes, and records the ranges that were read.
 * The store validates those ranges and applies the writes in {@link KeyValueStore#writeIf}.
 */
final class BufferedTransaction implements StoreTransaction {
    /** Bounds the buffers and server-side scans of abandoned iterators, whose cursors stay open until the end. */
    private static final int MAX_ACTIVE_CURSORS = 16;

    /** Replaced only by {@link #commitThrough}, before the first use. */
    private KeyValueStore store;

    private final Snapshot snapshot;
    private final Transactions.SnapshotSource source;
    private final Deadline deadline;
    private final Thread owner = Thread.currentThread();
    private final WriteBuffer writes = new WriteBuffer();
    private final View checked = new View(true);
    private final TransactionReads reads = new TransactionReads();
    private final List<TransactionCursor> openCursors = new ArrayList<>(0);
    private boolean inBody;

    /** Volatile so that another thread can close a transaction that has ended. */
    private volatile boolean ended;

    BufferedTransaction(KeyValueStore store, Transactions.SnapshotSource source, Duration timeout) throws IOException {
        this.store = store;
        this.source = source;
        this.deadline = Deadline.after(timeout);
        this.snapshot = source.snapshot();
    }

    void commitThrough(KeyValueStore decorator) {
        store = decorator;
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        return checked.getAll(keys);
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return checked.get(key);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return checked.find(key);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return checked.scan(range);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return checked.scanReverse(range);
    }

    @Override
    public Reader unchecked() {
        checkOpen();
        return new View(false);
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        checkActive();
        writes.put(key, value);
    }

    @Override
    public void put(byte[] key, byte[] value, Duration timeToLive) throws IOException {
        checkActive();
        writes.put(key, value, timeToLive);
    }

    @Override
    public void putKeepingTtl(byte[] key, byte[] value) throws IOException {
        Write own = checked.buffered(key);
        if (own != null && own.timeToLive != null) {
            writes.put(key, value, own.timeToLive);
        } else if (own != null && !own.keepsTtl) {
            writes.put(key, value);
        } else if (source.keepsTtls()) {
            writes.putKeepingTtl(key, value, ExpiringValue.KEEP);
        } else if (snapshot instanceof Transactions.TtlAware aware && !aware.mayHaveTtls() && reads.hasKey(key)) {
            writes.put(key, value); // a concurrent TTL conflicts with the read
        } else {
            Optional<Instant> expiry = Optional.ofNullable(find(key)).flatMap(Entry::expiry);
            if (expiry.isPresent()) {
                writes.putKeepingTtl(key, value, expiry.get().toEpochMilli());
            } else {
                writes.put(key, value);
            }
        }
    }

    @Override
    public void delete(byte[] key) throws IOException {
        checkActive();
        writes.delete(key);
    }

    @Override
    public void deleteRange(KeyRange range) throws IOException {
        checkActive();
        writes.deleteRange(range);
    }

    @Override
    public void commit() throws IOException {
        checkOpen();
        if (inBody) {
            throw new IllegalStateException("the body of transact must not call commit(); return from it to commit");
        }
        try {
            checkActive();
            openCursors.forEach(TransactionCursor::recordSeen);
            WriteBatchInternal.operations(writes.batch()).commitBy(deadline);
            store.writeIf(new ReadSet(snapshot, reads.merged()), writes.batch());
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, this);
            if (e instanceof ConflictException) {
                TransactionCounters.countConflict(identity());
            }
            throw e;
        }
        try {
            close();
        } catch (IOException | RuntimeException e) { // an exception would mean that nothing was written
            new EngineLog(StoreTransaction.class).warn("a transaction was committed, but not closed properly", e);
        }
    }

    @Override
    public void close() throws IOException {
        if (ended) {
            return;
        }
        checkOpen();
        try (snapshot) {
            closeCursors();
        } finally {
            ended = true;
        }
    }

    private void closeCursors() throws IOException {
        try {
            while (!openCursors.isEmpty()) {
                openCursors.getLast().close();
            }
        } catch (IOException | RuntimeException e) {
            List.copyOf(openCursors).forEach(cursor -> Closing.after(e, cursor));
            throw e;
        }
    }

    /** Called by a cursor before it closes. */
    void closing(TransactionCursor cursor) {
        checkOpen();
        openCursors.remove(openCursors.lastIndexOf(cursor));
    }

    /** Runs the body of {@link KeyValueStore#transact}. If the body could commit, an exception would not roll back. */
    <T extends @Nullable Object> T runBody(Body<T> body) throws IOException {
        inBody = true;
        try {
            return body.run(this);
        } finally {
            inBody = false;
        }
    }

    /** Returns the retry queue for a conflict, or {@code null} if this transaction does not write what it read there. */
    RetryQueue.@Nullable Key queueFor(KeyRange changed) {
        for (ReadSet.Read read : reads.merged()) {
            if (!read.range().intersection(changed).isEmpty() && writes.changes(read.range())) {
                return queueOf(read);
            }
        }
        return null;
    }

    /** Throws if committing would abort a transaction that has {@linkplain RetryQueue.Turn#reserve reserved} a key. */
    void checkNotReserved() throws ConflictException {
        for (ReadSet.Read read : reads.merged()) {
            if (RetryQueue.isReserved(queueOf(read)) && writes.changes(read.range())) {
                TransactionCounters.countConflict(identity());
                throw new ConflictException(read.range());
            }
        }
    }

    private RetryQueue.Key queueOf(ReadSet.Read read) {
        return new RetryQueue.Key(identity(), reads.originOf(read.range()));
    }

    Object identity() {
        return source.identity(store);
    }

    /**
     * Returns the entry of a buffered put, with the expiry that it would have if it were committed now.
     *
     * @param reads receives the read of a kept TTL; {@code null} if that is not validated
     */
    Entry entryOf(Write put, @Nullable TransactionReads reads) throws IOException {
        byte[] value = Objects.requireNonNull(put.value).clone();
        if (put.keepsTtl) {
            Entry stored = snapshot.find(put.key);
            if (reads != null) {
                reads.addKey(put.key, stored != null);
            }
            if (stored != null) {
                return new Entry(value, stored.expiry(), stored.timeToLive());
            }
        }
        Optional<Duration> timeToLive = Optional.ofNullable(put.timeToLive);
        return new Entry(value, timeToLive.map(left -> store.time().plus(left)), timeToLive);
    }

    void checkActive() throws TransactionTimeoutException {
        checkOpen();
        if (deadline.remainingNanos() <= 0) {
            throw new TransactionTimeoutException(deadline.timeout());
        }
    }

    void checkOpen() {
        if (ended) {
            throw new IllegalStateException("the transaction has been committed or closed; begin a new one");
        }
        if (Thread.currentThread() != owner) {
            throw new IllegalStateException("a transaction must be used by the thread that began it: owner=" + owner
                    + ", caller=" + Thread.currentThread());
        }
    }

    /** The snapshot overlaid with the buffered writes. */
    private final class View implements Reader {
        private final boolean validated;

        View(boolean validated) {
            this.validated = validated;
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            Write own = buffered(key);
            if (own != null) {
                return own.value == null ? null : own.value.clone();
            }
            byte[] value = snapshot.get(key);
            recordRead(key, value != null);
            return value;
        }

        @Override
        public @Nullable Entry find(byte[] key) throws IOException {
            Write own = buffered(key);
            if (own != null) {
                return own.value == null ? null : entryOf(own, validated ? reads : null);
            }
            Entry entry = snapshot.find(key);
            recordRead(key, entry != null);
            return entry;
        }

        @Override
        public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
            checkActive();
            List<byte[]> unwritten = new ArrayList<>(keys.size());
            for (byte[] key : keys) {
                if (buffered(key) == null) {
                    unwritten.add(key);
                }
            }
            Iterator<byte @Nullable []> stored = snapshot.getAll(unwritten).iterator();
            List<byte @Nullable []> values = new ArrayList<>(keys.size());
            for (byte[] key : keys) {
                if (writes.get(key) == null) {
                    values.add(stored.next());
                    recordRead(key, values.getLast() != null);
                } else {
                    values.add(get(key));
                }
            }
            return values;
        }

        private @Nullable Write buffered(byte[] key) throws IOException {
            checkActive();
            Limits.checkKey(key);
            return writes.get(key);
        }

        private void recordRead(byte[] key, boolean found) {
            if (validated) {
                reads.addKey(key, found);
            }
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            return open(range, false);
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return open(range, true);
        }

        private Cursor open(KeyRange range, boolean descending) throws IOException {
            Objects.requireNonNull(range, "range");
            checkActive();
            TransactionCursor cursor = new TransactionCursor(
                    BufferedTransaction.this, snapshot, writes, range, descending, validated ? reads : null);
            openCursors.add(cursor);
            if (openCursors.size() > MAX_ACTIVE_CURSORS) {
                openCursors.get(openCursors.size() - MAX_ACTIVE_CURSORS - 1).suspend();
            }
            return cursor;
        }
    }
}
