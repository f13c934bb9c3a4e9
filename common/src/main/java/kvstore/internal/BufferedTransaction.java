package kvstore.internal;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
import kvstore.internal.WriteBuffer.Write;
import kvstore.io.Closing;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of every kind of store. Reads a snapshot, buffers the writes, and records the ranges that were read.
 * The store validates those ranges and applies the writes in {@link KeyValueStore#writeIf}.
 */
public final class BufferedTransaction implements StoreTransaction {
    private final KeyValueStore store;
    private final Snapshot snapshot;
    private final Duration timeout;
    private final long startNanos = System.nanoTime();
    private final Thread owner = Thread.currentThread();
    private final WriteBuffer writes = new WriteBuffer();
    private final View checked = new View(true);
    private final TransactionReads reads = new TransactionReads();
    private final List<TransactionCursor> openCursors = new ArrayList<>(0);
    private boolean inBody;

    /** Volatile so that another thread can close a transaction that has ended. */
    private volatile boolean ended;

    BufferedTransaction(KeyValueStore store, Snapshot snapshot, Duration timeout) {
        this.store = store;
        this.snapshot = snapshot;
        this.timeout = timeout;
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
        try (BufferedTransaction ending = this) {
            ending.checkActive();
            openCursors.forEach(TransactionCursor::recordSeen);
            store.writeIf(new ReadSet(snapshot, reads.merged()), writes.batch());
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
    public static <T extends @Nullable Object> T runBody(Body<T> body, StoreTransaction transaction)
            throws IOException {
        if (!(transaction instanceof BufferedTransaction buffered)) {
            return body.run(transaction);
        }
        buffered.inBody = true;
        try {
            return body.run(transaction);
        } finally {
            buffered.inBody = false;
        }
    }

    /** Returns the expiry time that a buffered write would have if it were committed now. */
    Optional<Instant> expiry(Write write) {
        return Optional.ofNullable(write.timeToLive).map(left -> store.time().plus(left));
    }

    void checkActive() throws TransactionTimeoutException {
        checkOpen();
        if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) >= 0) {
            throw new TransactionTimeoutException(timeout);
        }
    }

    void checkOpen() {
        if (ended) {
            throw new IllegalStateException("the transaction has been committed or closed; begin a new one");
        }
        if (Thread.currentThread() != owner) {
            throw new IllegalStateException("a transaction must be used by the thread that began it: owner="
                    + owner.getName() + ", caller=" + Thread.currentThread().getName());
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
                return own.value == null
                        ? null
                        : new Entry(own.value.clone(), expiry(own), Optional.ofNullable(own.timeToLive));
            }
            Entry entry = snapshot.find(key);
            recordRead(key, entry != null);
            return entry;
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
            return cursor;
        }
    }
}
