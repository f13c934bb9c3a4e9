package kvstore.realworld;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.lab.Entries;

/**
 * Reads a store whose tables are truncated while it is open. A read of missing data must throw {@link IOException}, and
 * leave no error pending for another place. Arguments: the engine and an empty directory.
 */
final class TruncatedReader {
    private static final int KEYS = 3000;

    /** The number of calls after which the JIT has compiled the read path. */
    private static final int UNTIL_COMPILED = 30_000;

    private TruncatedReader() {}

    public static void main(String[] args) throws IOException {
        StorageEngine engine = StorageEngine.named(args[0]);
        Path directory = Path.of(args[1]);
        StoreOptions options = StoreOptions.defaults().withBlockCacheBytes(0);
        try (KeyValueStore store = engine.open(directory, options)) {
            for (int i = 0; i < KEYS; i++) {
                store.put(key(i), value(i));
            }
            store.flush();
            for (int i = 0; i < UNTIL_COMPILED; i++) {
                requireValue(store, i % KEYS);
            }
            truncateTables(directory);
            readAll(store);
            requireError("scan", () -> scan(store));
            if (engine.name().equals("leveled")) {
                store.put(key(0), value(0));
                store.put(key(KEYS - 1), value(KEYS - 1));
                store.flush(); // a second table overlaps the first, so there is something to compact
                requireError("compact", () -> store.compact(KeyRange.all()));
            }
        }
        if (engine.verify(directory, options).sound()) {
            throw new AssertionError("verify finds nothing wrong");
        }
    }

    private static void readAll(KeyValueStore store) {
        int read = 0;
        for (int i = 0; i < KEYS; i++) {
            try {
                requireValue(store, i);
                read++;
            } catch (IOException e) {
                requireNothingPending("get");
            }
        }
        if (read == 0 || read == KEYS) {
            throw new AssertionError("a part of the tables should be left: read=" + read);
        }
    }

    private interface Call {
        void run() throws IOException;
    }

    private static void requireError(String what, Call call) {
        try {
            call.run();
        } catch (IOException e) {
            requireNothingPending(what);
            return;
        }
        throw new AssertionError(what + " misses nothing");
    }

    /** Allocating a multidimensional array enters the JVM runtime, which throws any deferred error. */
    private static void requireNothingPending(String what) {
        try {
            var _ = new byte[0][0];
        } catch (InternalError e) {
            throw new AssertionError(what + " has left an error for its caller", e);
        }
    }

    private static void scan(KeyValueStore store) throws IOException {
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                cursor.value();
            }
        }
    }

    private static void truncateTables(Path directory) throws IOException {
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(directory, "*.db")) {
            for (Path table : tables) {
                try (RandomAccessFile file = new RandomAccessFile(table.toString(), "rw")) {
                    file.setLength(file.length() / 2);
                }
            }
        }
    }

    private static void requireValue(KeyValueStore store, int number) throws IOException {
        if (!Arrays.equals(store.get(key(number)), value(number))) {
            throw new AssertionError("a wrong value: number=" + number);
        }
    }

    private static byte[] key(int number) {
        return Entries.bytes("key%06d".formatted(number));
    }

    private static byte[] value(int number) {
        byte[] value = new byte[100];
        Arrays.fill(value, (byte) number);
        return value;
    }
}
