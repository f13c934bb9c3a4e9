package kvstore.simple.adapter;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.Durability;
import kvstore.io.Disk;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/** A guided engine together with its log and its lifecycle: the reference solution of an empty-file exercise. */
public final class GuidedStore implements SimpleStore {
    private final StoreFactory factory;
    private final Disk disk;
    private final Path directory;
    private final long memtableBytes;
    private @Nullable ManagedStore store;

    public GuidedStore(StoreFactory factory, Disk disk, Path directory, long memtableBytes) {
        this.factory = factory;
        this.disk = disk;
        this.directory = directory;
        this.memtableBytes = memtableBytes;
    }

    @Override
    public void recover() throws IOException {
        store = ManagedStore.open(factory, directory, disk, memtableBytes, Durability.OS);
    }

    @Override
    public void write(List<KeyValue> batch, boolean sync) throws IOException {
        if (batch.isEmpty() && sync) {
            store().sync();
        } else {
            store().write(batch, sync);
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return store().get(key);
    }

    @Override
    public EntryIterator scan(byte[] from) throws IOException {
        return store().scan(from);
    }

    @Override
    public void flush() throws IOException {
        store().flush();
    }

    @Override
    public Optional<Change> fullCompaction() {
        return store().fullCompaction();
    }

    private ManagedStore store() {
        return requireNonNull(store, "the store is not open; call recover first");
    }

    @Override
    public void close() throws IOException {
        if (store != null) {
            store.close();
        }
    }
}
