package kvstore.optimistic;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/**
 * A transaction in three phases: it reads and buffers its writes, validates, and writes one atomic batch.
 *
 * <p>Unlike the product's transactions, it has no limits, TTLs or unchecked reads, and a scan loads its whole range.
 */
final class OptimisticTransaction implements StoreTransaction {
    /** The read set: the keys that were read from {@link #source}, whether or not they existed. */
    final Set<byte[]> keysRead = new TreeSet<>(Arrays::compareUnsigned);

    /** The ranges that were scanned. */
    final List<KeyRange> rangesRead = new ArrayList<>();

    /** The write buffer. A {@code null} value is a delete. */
    private final Map<byte[], byte @Nullable []> writes = new TreeMap<>(Arrays::compareUnsigned);

    private final KeyValueStore store;
    private final Isolation isolation;
    private final Object commitLock;
    private final Snapshot snapshot;

    /** The data beneath the write buffer: the snapshot, or the live store under read committed. */
    private final Reader source;

    private boolean ended;

    OptimisticTransaction(KeyValueStore store, Isolation isolation, Object commitLock) throws IOException {
        this.store = store;
        this.isolation = isolation;
        this.commitLock = commitLock;
        this.snapshot = store.snapshot();
        this.source = isolation == Isolation.READ_COMMITTED ? store : snapshot;
    }

    /** Returns a copy of the buffered value, if the key was written. Otherwise reads the key, and records the read. */
    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        checkOpen();
        // exercise week11/own-writes
        if (writes.containsKey(key)) {
            byte[] own = writes.get(key);
            return own == null ? null : own.clone();
        }
        keysRead.add(key.clone());
        return source.get(key);
        // exercise ends
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return new EntriesCursor(read(range));
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return new EntriesCursor(read(range).descendingMap());
    }

    /** Returns a range's entries, overlaid with the buffered writes. Records the range, and the keys found in it. */
    private NavigableMap<byte[], byte[]> read(KeyRange range) throws IOException {
        checkOpen();
        NavigableMap<byte[], byte[]> entries = EntriesCursor.load(source, range);
        // exercise week11/scan
        rangesRead.add(range);
        keysRead.addAll(entries.keySet());
        writes.forEach((key, value) -> {
            if (value == null) {
                entries.remove(key);
            } else if (range.contains(key)) {
                entries.put(key, value);
            }
        });
        return entries;
        // exercise ends
    }

    @Override
    public Reader unchecked() {
        throw new UnsupportedOperationException("the lesson's transactions record every read");
    }

    @Override
    public void put(byte[] key, byte[] value) {
        checkOpen();
        writes.put(key.clone(), value.clone());
    }

    @Override
    public void put(byte[] key, byte[] value, Duration timeToLive) {
        throw new UnsupportedOperationException("the lesson's transactions have no TTLs");
    }

    @Override
    public void delete(byte[] key) {
        checkOpen();
        writes.put(key.clone(), null);
    }

    @Override
    public void deleteRange(KeyRange range) throws IOException {
        read(range).keySet().forEach(this::delete);
    }

    @Override
    public void commit() throws IOException {
        checkOpen();
        try {
            if (writes.isEmpty()) {
                return; // a read-only transaction is ordered at its snapshot
            }
            WriteBatch batch = batch();
            synchronized (commitLock) {
                validate();
                store.write(batch);
            }
        } finally {
            close();
        }
    }

    private void validate() throws IOException {
        Validator validator = new Validator(snapshot, store);
        switch (isolation) {
            case READ_COMMITTED -> {}
            case SNAPSHOT -> validator.checkKeys(writes.keySet());
            case KEY_VALIDATION -> validator.checkKeys(keysRead);
            case SERIALIZABLE -> {
                validator.checkKeys(keysRead);
                validator.checkRanges(rangesRead);
            }
        }
    }

    private WriteBatch batch() {
        WriteBatch batch = new WriteBatch();
        writes.forEach((key, value) -> {
            if (value == null) {
                batch.delete(key);
            } else {
                batch.put(key, value);
            }
        });
        return batch;
    }

    @Override
    public void close() throws IOException {
        ended = true;
        snapshot.close();
    }

    private void checkOpen() {
        if (ended) {
            throw new IllegalStateException("the transaction has been committed or closed; begin a new one");
        }
    }
}
