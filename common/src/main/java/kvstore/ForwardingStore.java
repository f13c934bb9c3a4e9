package kvstore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import kvstore.explain.Trace;
import kvstore.internal.RangeDeletes;
import kvstore.internal.Transactions;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * Forwards calls to another store. Subclasses override some of them.
 *
 * <p><b>Intercepting writes.</b> {@link #put}, {@link #delete} and {@link #write} are forwarded independently, so
 * overriding one does not affect the others. Range deletions and puts with a TTL go through an overridden {@link
 * #write(WriteBatch)}, and are as atomic as in the decorated store.
 *
 * <p>Transactions commit through {@link #writeIf}. So that they bypass no check unnoticed, they cannot write if a
 * subclass overrides {@code put}, {@code delete}, {@code deleteRange} or {@code write}, but not {@code writeIf}.
 */
public abstract class ForwardingStore implements KeyValueStore {
    private static final Set<String> WRITES = Set.of("put", "delete", "deleteRange", "write");

    protected final KeyValueStore store;

    /** Found on first use, by any thread. */
    private @Nullable Intercepted intercepted;

    /** What the subclass sees by overriding methods. */
    private record Intercepted(boolean gets, boolean writes, boolean batches, boolean commits, boolean snapshots) {}

    protected ForwardingStore(KeyValueStore store) {
        this.store = store;
    }

    private Intercepted intercepted() {
        Intercepted found = intercepted;
        if (found == null) {
            found = new Intercepted(
                    overrides("get", byte[].class),
                    Arrays.stream(KeyValueStore.class.getMethods())
                            .filter(method -> WRITES.contains(method.getName()))
                            .anyMatch(method -> overrides(method.getName(), method.getParameterTypes())),
                    overrides("write", WriteBatch.class),
                    overrides("writeIf", ReadSet.class, WriteBatch.class),
                    overrides("snapshot"));
            intercepted = found;
        }
        return found;
    }

    private boolean overrides(String method, Class<?>... parameters) {
        try {
            Class<?> declaring = getClass().getMethod(method, parameters).getDeclaringClass();
            return declaring != ForwardingStore.class && declaring != KeyValueStore.class;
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

    /** Calls an overridden {@link #get(byte[])} for each key, so the values may be from different instants. */
    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        if (!intercepted().gets()) {
            return store.getAll(keys);
        }
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        for (byte[] key : keys) {
            values.add(get(key));
        }
        return values;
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
        if (intercepted().snapshots()) {
            return KeyValueStore.super.beginTransaction(timeout);
        }
        return intercepted().writes() || intercepted().commits()
                ? Transactions.beginThrough(this, store, timeout)
                : store.beginTransaction(timeout);
    }

    /** @throws UnsupportedOperationException if the subclass overrides another write method, but not this one */
    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        if (batch.size() > 0 && intercepted().writes() && !intercepted().commits()) {
            throw new UnsupportedOperationException("a transaction would bypass the write methods that this store"
                    + " overrides; override writeIf too, and call super.writeIf: class="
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
