package kvstore.lab.damage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.Entries;

/** Builder of a {@link SampleStore}. Records the expected contents after each commit. */
final class SampleStoreBuilder {
    private final StorageEngine engine;
    private final int valueBytes;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final BackgroundGate gate = new BackgroundGate(disk);
    private final List<NavigableMap<String, String>> history = new ArrayList<>(List.of(new TreeMap<>()));
    private final List<DirectoryImage> stale = new ArrayList<>();
    private int noted;

    /** Operations to run on an open store. */
    @FunctionalInterface
    interface Session {
        void run(KeyValueStore store) throws IOException;
    }

    /** @param valueBytes the approximate value size */
    SampleStoreBuilder(StorageEngine engine, int valueBytes) {
        this.engine = engine;
        this.valueBytes = valueBytes;
    }

    /**
     * Opens the store, runs a session and closes the store. The resulting image is kept as a stale copy for later
     * sessions.
     */
    SampleStoreBuilder closed(Session session) throws IOException {
        gate.open();
        try (KeyValueStore store = engine.open(DirectoryImage.DIRECTORY, options(Durability.SYNC))) {
            session.run(store);
        }
        noted = newest();
        stale.add(DirectoryImage.of(disk));
        return this;
    }

    /** Returns the sample as of the last close. */
    SampleStore sample(String name) throws IOException {
        List<DirectoryImage> older = stale.subList(0, stale.size() - 1);
        return new SampleStore(engine, name, DirectoryImage.of(disk), older, history, newest(), newest(), newest());
    }

    /**
     * Opens the store, runs a session and captures the disk as if the process were killed then. In {@code SYNC} mode
     * every commit has been fsynced, and the log records this for all but the last.
     */
    SampleStore killed(String name, Durability durability, Session session) throws IOException {
        DirectoryImage left;
        try (KeyValueStore store = engine.open(DirectoryImage.DIRECTORY, options(durability))) {
            stale.add(DirectoryImage.of(disk));
            session.run(store);
            left = DirectoryImage.of(disk);
            gate.open();
        }
        boolean forced = durability == Durability.SYNC;
        return new SampleStore(
                engine, name, left, stale, history, noted, forced ? newest() - 1 : noted, forced ? newest() : noted);
    }

    /** Commits new values for the keys in one batch. With more than one key, the batch also deletes the first. */
    void commit(KeyValueStore store, int... keys) throws IOException {
        NavigableMap<String, String> contents = new TreeMap<>(history.get(newest()));
        WriteBatch batch = new WriteBatch();
        for (int number : keys) {
            String key = String.format(Locale.ROOT, "key%02d", number);
            String value = String.format(Locale.ROOT, "%d of %s ", history.size(), key) + "v".repeat(valueBytes);
            batch.put(Entries.bytes(key), Entries.bytes(value));
            contents.put(key, value);
        }
        if (keys.length > 1) {
            String key = String.format(Locale.ROOT, "key%02d", keys[0]);
            batch.delete(Entries.bytes(key));
            contents.remove(key);
        }
        store.write(batch);
        history.add(contents);
    }

    /** Commits one single-key batch for each key in the range. */
    void commitEach(KeyValueStore store, int from, int to) throws IOException {
        for (int key = from; key < to; key++) {
            commit(store, key);
        }
    }

    private int newest() {
        return history.size() - 1;
    }

    private StoreOptions options(Durability durability) {
        return StoreOptions.defaults()
                .withDurability(durability)
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withDisk(gate);
    }
}
