package kvstore.cluster.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.CheckpointMode;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.LocalStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.internal.ForwardingCursor;
import kvstore.io.Disk;
import org.jspecify.annotations.Nullable;

/**
 * Reports the failed reads of a store, its snapshots and its cursors to a {@link StoreIntegrity}, so that corruption
 * is recorded whichever request finds it.
 */
final class MonitoredStore extends ForwardingStore {
    private final LocalStore local;
    private final StoreIntegrity integrity;

    MonitoredStore(LocalStore store, Path directory, Disk disk) {
        super(store);
        this.local = store;
        this.integrity = new StoreIntegrity(store, directory, disk);
    }

    StoreIntegrity integrity() {
        return integrity;
    }

    long lastOperation() {
        return local.lastOperation();
    }

    long flushedOperation() {
        return local.flushedOperation();
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return read(store, key);
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        return readAll(store, keys);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return new MonitoredCursor(store.scan(range));
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return new MonitoredCursor(store.scanReverse(range));
    }

    @Override
    public Snapshot snapshot() throws IOException {
        return new MonitoredSnapshot(store.snapshot());
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        try {
            store.compact(range);
        } catch (IOException e) {
            throw integrity.record(e);
        }
    }

    @Override
    public void checkpoint(Path directory, CheckpointMode mode) throws IOException {
        try {
            local.exactCheckpoint(directory, mode);
        } catch (IOException e) {
            throw integrity.record(e);
        }
    }

    private byte @Nullable [] read(Reader reader, byte[] key) throws IOException {
        try {
            return reader.get(key);
        } catch (IOException e) {
            throw integrity.recordRead(e);
        }
    }

    private List<byte @Nullable []> readAll(Reader reader, List<byte[]> keys) throws IOException {
        try {
            return reader.getAll(keys);
        } catch (IOException e) {
            throw integrity.recordRead(e);
        }
    }

    private final class MonitoredSnapshot implements Snapshot {
        private final Snapshot snapshot;

        MonitoredSnapshot(Snapshot snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return read(snapshot, key);
        }

        @Override
        public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
            return readAll(snapshot, keys);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            return new MonitoredCursor(snapshot.scan(range));
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return new MonitoredCursor(snapshot.scanReverse(range));
        }

        @Override
        public void close() throws IOException {
            snapshot.close();
        }
    }

    private final class MonitoredCursor extends ForwardingCursor {
        MonitoredCursor(Cursor cursor) {
            super(cursor);
        }

        @Override
        public boolean next() throws IOException {
            try {
                return cursor.next();
            } catch (IOException e) {
                throw integrity.recordRead(e);
            }
        }
    }
}
