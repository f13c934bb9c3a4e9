package kvstore.raft.sim;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StoreStats;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/** A minimal in-memory store for the state machine, with an incremental hash of its contents for comparing states. */
final class StateInMemory implements KeyValueStore {
    private final TreeMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
    private long hash;

    /** Returns a hash of the contents that is independent of the order of the writes. */
    long contentsHash() {
        return hash;
    }

    @Override
    public void write(WriteBatch batch) {
        OperationCursor cursor = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (cursor.next()) {
            byte[] key = cursor.key();
            byte[] value = switch (cursor.kind()) {
                case PUT -> cursor.value();
                case DELETE -> null;
                case DELETE_RANGE -> throw cursor.kind().unsupported();
            };
            byte[] before = value == null ? entries.remove(key) : entries.put(key, value);
            hash += hash(key, value) - hash(key, before);
        }
    }

    private static long hash(byte[] key, byte @Nullable [] value) {
        return value == null ? 0 : RandomStream.mix(((long) Arrays.hashCode(key) << 32) ^ Arrays.hashCode(value));
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        byte[] value = entries.get(key);
        return value == null ? null : value.clone();
    }

    @Override
    public Cursor scan(KeyRange range) {
        List<Map.Entry<byte[], byte[]>> found = new ArrayList<>();
        entries.entrySet().stream()
                .filter(entry -> range.contains(entry.getKey()))
                .forEach(found::add);
        return new ListCursor(found.iterator());
    }

    /** A cursor over the entries that existed when it was created. */
    private static final class ListCursor implements Cursor {
        private final Iterator<Map.Entry<byte[], byte[]>> rest;
        private Map.@Nullable Entry<byte[], byte[]> entry;

        ListCursor(Iterator<Map.Entry<byte[], byte[]>> rest) {
            this.rest = rest;
        }

        @Override
        public boolean next() {
            entry = rest.hasNext() ? rest.next() : null;
            return entry != null;
        }

        private Map.Entry<byte[], byte[]> entry() {
            if (entry == null) {
                throw new IllegalStateException("not at an entry");
            }
            return entry;
        }

        @Override
        public byte[] key() {
            return entry().getKey();
        }

        @Override
        public byte[] value() {
            return entry().getValue();
        }

        @Override
        public void close() {}
    }

    @Override
    public void put(byte[] key, byte[] value) {
        write(new WriteBatch().put(key, value));
    }

    @Override
    public void delete(byte[] key) {
        write(new WriteBatch().delete(key));
    }

    @Override
    public void sync() {}

    @Override
    public void flush() {}

    @Override
    public void close() {}

    @Override
    public Cursor scanReverse(KeyRange range) {
        throw new UnsupportedOperationException("a state machine does not need this");
    }

    @Override
    public Snapshot snapshot() {
        throw new UnsupportedOperationException("a state machine does not need this");
    }

    @Override
    public void checkpoint(Path directory) {
        throw new UnsupportedOperationException("a state machine does not need this");
    }

    @Override
    public StoreStats stats() {
        throw new UnsupportedOperationException("a state machine does not need this");
    }

    @Override
    public StorePicture picture() {
        throw new UnsupportedOperationException("a state machine does not need this");
    }
}
