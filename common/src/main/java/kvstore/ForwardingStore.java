package kvstore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import kvstore.explain.Trace;
import kvstore.internal.RangeDeletes;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * Forwards calls to another store. Subclasses override some of them.
 *
 * <p><b>Intercepting writes.</b> {@link #put}, {@link #delete} and {@link #write} are forwarded independently, so
 * overriding one does not affect the others. A batch or a transaction never calls {@code put} or {@code delete}.
 *
 * <p>A subclass that overrides {@link #write(WriteBatch)} expects to see every batch, so none bypasses it. Range
 * deletions and puts with a TTL go through that method, and are as atomic as in the decorated store. Transactions commit
 * through {@link #writeIf}, which such a subclass must override too.
 */
public abstract class ForwardingStore implements KeyValueStore {
    protected final KeyValueStore store;

    /** Found on first use, by any thread. */
    private @Nullable Intercepted intercepted;

    /** What the subclass sees by overriding methods. */
    private record Intercepted(boolean batches, boolean commits, boolean snapshots) {}

    protected ForwardingStore(KeyValueStore store) {
        this.store = store;
    }

    private Intercepted intercepted() {
        Intercepted found = intercepted;
        if (found == null) {
            found = new Intercepted(
                    overrides("write", WriteBatch.class),
                    overrides("writeIf", ReadSet.class, WriteBatch.class),
                    overrides("snapshot"));
            intercepted = found;
        }
        return found;
    }

    private boolean overrides(String method, Class<?>... parameters) {
        try {
            return getClass().getMethod(method, parameters).getDeclaringClass() != ForwardingStore.class;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("a method of KeyValueStore has been renamed: " + method, e);
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return store.get(key);
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        return store.get(key, trace);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return store.find(key);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return store.scan(range);
    }

    @Override
    public Cursor scan(KeyRange range, @Nullable Trace trace) throws IOException {
        return store.scan(range, trace);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return store.scanReverse(range);
    }

    @Override
    public Cursor scanReverse(KeyRange range, @Nullable Trace trace) throws IOException {
        return store.scanReverse(range, trace);
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        store.put(key, value);
    }

    @Override
    public void delete(byte[] key) throws IOException {
        store.delete(key);
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        store.write(batch);
    }

    @Override
    public void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        store.write(batch, trace);
    }

    @Override
    public void deleteRange(KeyRange range) throws IOException {
        if (!intercepted().batches()) {
            store.deleteRange(range);
        } else if (RangeDeletes.areAtomicIn(store)) {
            write(new WriteBatch().deleteRange(range));
        } else {
            KeyValueStore.super.deleteRange(range);
        }
    }

    /** Begins a transaction that reads from this store's {@link #snapshot}, and commits through its {@link #writeIf}. */
    @Override
    public StoreTransaction beginTransaction(Duration timeout) throws IOException {
        return intercepted().batches()
                        || intercepted().commits()
                        || intercepted().snapshots()
                ? KeyValueStore.super.beginTransaction(timeout)
                : store.beginTransaction(timeout);
    }

    /** @throws UnsupportedOperationException if the subclass overrides {@link #write(WriteBatch)}, but not this method */
    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        if (intercepted().batches() && !intercepted().commits()) {
            throw new UnsupportedOperationException(
                    "a transaction would bypass this store's write(WriteBatch); override"
                            + " writeIf too, and call super.writeIf: class="
                            + getClass().getName());
        }
        store.writeIf(reads, batch);
    }

    @Override
    public Snapshot snapshot() throws IOException {
        return store.snapshot();
    }

    @Override
    public void sync() throws IOException {
        store.sync();
    }

    @Override
    public void flush() throws IOException {
        store.flush();
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        store.compact(range);
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        store.checkpoint(directory);
    }

    @Override
    public void checkpoint(Path directory, CheckpointMode mode) throws IOException {
        store.checkpoint(directory, mode);
    }

    @Override
    public Instant time() {
        return store.time();
    }

    @Override
    public StoreStats stats() {
        return store.stats();
    }

    @Override
    public StorePicture picture() {
        return store.picture();
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
