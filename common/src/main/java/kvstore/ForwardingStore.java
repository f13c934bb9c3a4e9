package kvstore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import kvstore.explain.Trace;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * Forwards calls to another store. Subclasses override some of them.
 *
 * <p>{@link #writeIf} and {@link #deleteRange} are not forwarded, because they would bypass a subclass that intercepts
 * {@link #write}. A subclass supports transactions by overriding {@code writeIf}.
 */
public abstract class ForwardingStore implements KeyValueStore {
    protected final KeyValueStore store;

    protected ForwardingStore(KeyValueStore store) {
        this.store = store;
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
