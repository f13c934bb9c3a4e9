package kvstore.integration;

import static kvstore.lab.Entries.bytes;
import static kvstore.lab.Entries.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.LocalStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.leveled.LeveledEngine;

/** Numbered keys and other helpers for the tests of range tombstones. */
final class RangeFixture {
    static final Path DIRECTORY = Path.of("/data");
    static final StorageEngine LEVELED = new LeveledEngine();

    private RangeFixture() {}

    static LocalStore open(StoreOptions options) throws IOException {
        return new LeveledEngine().open(DIRECTORY, options);
    }

    static String name(int number) {
        return Integer.toString(1_000_000 + number);
    }

    static byte[] key(int number) {
        return bytes(name(number));
    }

    static KeyRange range(int from, int to) {
        return KeyRange.of(key(from), key(to));
    }

    /** Puts the keys from {@code from}, inclusive, to {@code to}, exclusive, with incompressible values. */
    static void fill(KeyValueStore store, int from, int to, int valueBytes) throws IOException {
        Random random = new Random(from);
        byte[] value = new byte[valueBytes];
        WriteBatch batch = new WriteBatch();
        for (int i = from; i < to; i++) {
            random.nextBytes(value);
            batch.put(key(i), value);
        }
        store.write(batch);
    }

    /** Returns the numbers of all keys of a cursor, and closes it. */
    static List<Integer> numbers(Cursor cursor) throws IOException {
        try (cursor) {
            List<Integer> found = new ArrayList<>();
            while (cursor.next()) {
                found.add(Integer.parseInt(text(cursor.key())) - 1_000_000);
            }
            return found;
        }
    }

    static long stat(KeyValueStore store, String name) {
        return store.stats().value(name).orElseThrow();
    }
}
