package kvstore.threads;

import static kvstore.lab.Entries.bytes;
import static kvstore.lab.Entries.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.lab.BrokenPromise;
import kvstore.lab.Entries;
import kvstore.lab.Promise;
import kvstore.linearizable.Recorder;
import org.jspecify.annotations.Nullable;

/** Makes one thread's random calls to a store, and records each with its result. */
final class RandomCalls {
    /** Few keys, so that threads contend for them. */
    static final List<String> KEYS = List.of("k0", "k1", "k2", "k3", "k4", "k5", "k6", "k7");

    private static final int MAX_VALUE_BYTES = 700;

    private final KeyValueStore store;
    private final Recorder recorder;
    private final Random random;
    private final String name;
    private final @Nullable CheckpointReader checkpoints;
    private int calls;

    /** Opens a checkpoint and returns its contents. */
    @FunctionalInterface
    interface CheckpointReader {
        Map<String, String> contents(Path checkpoint) throws IOException;
    }

    /**
     * @param name must be unique, because it prefixes the values
     * @param checkpoints {@code null} if the engine takes none
     */
    RandomCalls(
            KeyValueStore store,
            Recorder recorder,
            Random random,
            String name,
            @Nullable CheckpointReader checkpoints) {
        this.store = store;
        this.recorder = recorder;
        this.random = random;
        this.name = name;
        this.checkpoints = checkpoints;
    }

    /** Makes one call, or two if one spans the other. */
    void next() throws IOException {
        calls++;
        int choice = random.nextInt(100);
        if (choice < 38) {
            get();
        } else if (choice < 62) {
            put();
        } else if (choice < 70) {
            delete();
        } else if (choice < 80) {
            batch();
        } else if (choice < 89) {
            scan();
        } else if (choice < 95) {
            snapshot();
        } else if (choice < 96) {
            store.flush();
        } else if (choice < 97) {
            Engines.compact(store);
        } else if (choice < 99 || checkpoints == null) {
            store.sync();
        } else {
            checkpoint(checkpoints);
        }
    }

    private void get() throws IOException {
        String key = key();
        recorder.read("get", () -> {
            byte[] value = store.get(bytes(key));
            return entry(key, value == null ? null : text(value));
        });
    }

    private void put() throws IOException {
        String key = key();
        String value = value();
        recorder.write("put", entry(key, value), () -> store.put(bytes(key), bytes(value)));
    }

    private void delete() throws IOException {
        String key = key();
        recorder.write("delete", entry(key, null), () -> store.delete(bytes(key)));
    }

    /** Writes a batch with deletes and duplicate keys; the last operation on a key wins. */
    private void batch() throws IOException {
        WriteBatch batch = new WriteBatch();
        Map<String, @Nullable String> entries = new TreeMap<>();
        for (int i = 2 + random.nextInt(3); i > 0; i--) {
            String key = key();
            String value = random.nextInt(4) == 0 ? null : i + value();
            entries.put(key, value);
            if (value == null) {
                batch.delete(bytes(key));
            } else {
                batch.put(bytes(key), bytes(value));
            }
        }
        recorder.write("write", entries, () -> store.write(batch));
    }

    /** A scan reads the state as of the call that opens it, whatever this thread does before iterating. */
    private void scan() throws IOException {
        boolean reverse = random.nextBoolean();
        long called = recorder.now();
        try (Cursor cursor = reverse ? store.scanReverse(KeyRange.all()) : store.scan(KeyRange.all())) {
            long returned = recorder.now();
            if (random.nextBoolean()) {
                put();
            }
            Map<String, String> found = new TreeMap<>();
            while (cursor.next()) {
                found.put(text(cursor.key()), text(cursor.value()));
            }
            recorder.saw(reverse ? "scanReverse" : "scan", Recorder.seen(KEYS, found), called, returned);
        }
    }

    private void snapshot() throws IOException {
        long called = recorder.now();
        try (Snapshot snapshot = store.snapshot()) {
            long returned = recorder.now();
            Map<String, String> found = Entries.of(snapshot);
            recorder.saw("snapshot", Recorder.seen(KEYS, found), called, returned);
            put();
            for (String key : KEYS) {
                byte[] value = snapshot.get(bytes(key));
                if (!text(value == null ? bytes("") : value).equals(found.getOrDefault(key, ""))) {
                    throw new BrokenPromise(Promise.P11, "a snapshot changed its mind about " + key);
                }
            }
            if (!Entries.of(snapshot).equals(found)) {
                throw new BrokenPromise(Promise.P11, "a snapshot changed while it was open");
            }
        }
    }

    private void checkpoint(CheckpointReader reader) throws IOException {
        Path directory = Path.of("/checkpoints", name + "-" + calls);
        long called = recorder.now();
        store.checkpoint(directory);
        long returned = recorder.now();
        Map<String, String> found = reader.contents(directory);
        recorder.saw("checkpoint", Recorder.seen(KEYS, found), called, returned);
    }

    private String key() {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    /** Returns a unique value, long enough that a few fill the memtable. */
    private String value() {
        calls++;
        return name + "-" + calls + ":" + "v".repeat(random.nextInt(MAX_VALUE_BYTES));
    }

    private static Map<String, @Nullable String> entry(String key, @Nullable String value) {
        Map<String, @Nullable String> entry = new TreeMap<>();
        entry.put(key, value);
        return entry;
    }
}
