package kvstore.memory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreStats;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/** An in-memory copy of a store's contents, for the dry run of a command. Not thread-safe. */
public final class ScratchStore implements KeyValueStore, Snapshot {
    private final NavigableMap<byte[], byte[]> pairs = new TreeMap<>(Arrays::compareUnsigned);
    private final String reason;

    /** @param reason why the caller makes a dry run, for the message of an operation that needs files */
    public ScratchStore(Reader state, String reason) throws IOException {
        this.reason = reason;
        try (Cursor cursor = state.scan(KeyRange.all())) {
            while (cursor.next()) {
                pairs.put(cursor.key(), cursor.value());
            }
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        byte[] value = pairs.get(key);
        return value == null ? null : value.clone();
    }

    @Override
    public void put(byte[] key, byte[] value) {
        pairs.put(key.clone(), value.clone());
    }

    @Override
    public void delete(byte[] key) {
        pairs.remove(key);
    }

    @Override
    public void write(WriteBatch batch) {
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            switch (operation.kind()) {
                case PUT -> put(operation.key(), unescaped(operation.value()));
                case DELETE -> delete(operation.key());
                case DELETE_RANGE -> throw operation.kind().unsupported();
            }
        }
    }

    /** A batch adds a header to a value that resembles one with a TTL. */
    private static byte[] unescaped(byte[] value) {
        return ExpiringValue.is(value, 0, value.length)
                ? Arrays.copyOfRange(value, ExpiringValue.HEADER_BYTES, value.length)
                : value;
    }

    @Override
    public Cursor scan(KeyRange range) {
        return cursorOver(pairs, range);
    }

    @Override
    public Cursor scanReverse(KeyRange range) {
        return cursorOver(pairs.descendingMap(), range);
    }

    private static Cursor cursorOver(Map<byte[], byte[]> ordered, KeyRange range) {
        List<Map.Entry<byte[], byte[]>> selected = ordered.entrySet().stream()
                .filter(pair -> range.contains(pair.getKey()))
                .map(Map.Entry::copyOf)
                .toList();
        return new Cursor() {
            private int index = -1;

            @Override
            public boolean next() {
                return ++index < selected.size();
            }

            @Override
            public byte[] key() {
                return selected.get(index).getKey().clone();
            }

            @Override
            public byte[] value() {
                return selected.get(index).getValue().clone();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Snapshot snapshot() throws IOException {
        return new ScratchStore(this, reason);
    }

    @Override
    public void checkpoint(Path directory) {
        throw hasNoFiles();
    }

    @Override
    public StoreStats stats() {
        throw hasNoFiles();
    }

    @Override
    public StorePicture picture() {
        throw hasNoFiles();
    }

    private UnsupportedOperationException hasNoFiles() {
        return new UnsupportedOperationException("the store accepts only commands on keys: " + reason);
    }

    @Override
    public void sync() {}

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
