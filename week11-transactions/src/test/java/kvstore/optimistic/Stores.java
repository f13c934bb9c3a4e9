package kvstore.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.map.SimpleMapEngine;
import org.jspecify.annotations.Nullable;

/** Stores in memory, and keys and values as text. */
final class Stores {
    private Stores() {}

    /** Opens a store with entries such as {@code "a=1"}. */
    static KeyValueStore with(String... entries) throws IOException {
        KeyValueStore store = new SimpleMapEngine()
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
        for (String entry : entries) {
            String[] parts = entry.split("=", -1);
            store.put(bytes(parts[0]), bytes(parts[1]));
        }
        return store;
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static @Nullable String get(Reader reader, String key) throws IOException {
        byte[] value = reader.get(bytes(key));
        return value == null ? null : new String(value, UTF_8);
    }

    static KeyRange range(String from, String to) {
        return KeyRange.of(bytes(from), bytes(to));
    }

    /** Returns the cursor's entries, such as {@code "a=1"}, and closes it. */
    static List<String> entries(Cursor cursor) throws IOException {
        try (cursor) {
            List<String> entries = new ArrayList<>();
            while (cursor.next()) {
                entries.add(new String(cursor.key(), UTF_8) + "=" + new String(cursor.value(), UTF_8));
            }
            return entries;
        }
    }
}
