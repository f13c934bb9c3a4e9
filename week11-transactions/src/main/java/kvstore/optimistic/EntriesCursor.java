package kvstore.optimistic;

import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import org.jspecify.annotations.Nullable;

/** A cursor over entries in memory. */
final class EntriesCursor implements Cursor {
    private final Iterator<Map.Entry<byte[], byte[]>> entries;
    private Map.@Nullable Entry<byte[], byte[]> current;

    EntriesCursor(Map<byte[], byte[]> entries) {
        this.entries = entries.entrySet().iterator();
    }

    /** Reads a whole range into a new map. */
    static NavigableMap<byte[], byte[]> load(Reader reader, KeyRange range) throws IOException {
        NavigableMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        try (Cursor cursor = reader.scan(range)) {
            while (cursor.next()) {
                entries.put(cursor.key(), cursor.value());
            }
        }
        return entries;
    }

    @Override
    public boolean next() {
        current = entries.hasNext() ? entries.next() : null;
        return current != null;
    }

    @Override
    public byte[] key() {
        return entry().getKey().clone();
    }

    @Override
    public byte[] value() {
        return entry().getValue().clone();
    }

    private Map.Entry<byte[], byte[]> entry() {
        if (current == null) {
            throw new IllegalStateException("the cursor is not on an entry: call next() first");
        }
        return current;
    }

    @Override
    public void close() {
        current = null;
    }
}
