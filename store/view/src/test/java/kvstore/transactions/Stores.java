package kvstore.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;

/** Opens stores for tests, and converts their contents to text. */
final class Stores {
    private Stores() {}

    static List<String> engines() {
        return StorageEngine.all().stream().map(StorageEngine::name).toList();
    }

    static KeyValueStore inMemory(String engine) throws IOException {
        return StorageEngine.named(engine)
                .open(
                        Path.of("/store"),
                        StoreOptions.defaults().withMemtableBytes(1 << 20).withDisk(new SimulatedDisk()));
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    /** Returns all entries as {@code key=value}. */
    static List<String> contents(Reader reader) throws IOException {
        return drain(reader.scan(KeyRange.all()));
    }

    /** Returns the remaining entries as {@code key=value}, and closes the cursor. */
    static List<String> drain(Cursor cursor) throws IOException {
        try (cursor) {
            List<String> entries = new ArrayList<>();
            while (cursor.next()) {
                entries.add(new String(cursor.key(), UTF_8) + "=" + new String(cursor.value(), UTF_8));
            }
            return entries;
        }
    }
}
