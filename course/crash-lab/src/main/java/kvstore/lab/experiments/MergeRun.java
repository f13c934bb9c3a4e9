package kvstore.lab.experiments;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kvstore.CompactionStrategy;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CrashScenario;
import kvstore.lab.Entries;
import kvstore.lab.OrphanedFiles;
import kvstore.lab.Promise;

/**
 * Model-based test of compaction. For each strategy, it writes, overwrites and deletes more keys than fit in one table,
 * with flushes and with full and range compactions, and finally deletes ranges.
 * Reads must match an in-memory map, snapshots must stay unchanged
 * while their tables are compacted away, and no orphaned file may remain.
 */
final class MergeRun {
    private static final int KEYS = 450;
    private static final int ROUNDS = 45;
    private static final int COMMITS_IN_EACH = 6;
    private static final int CHANGES = 24;
    private static final int VALUE_BYTES = 300;
    private static final int SNAPSHOTS = 2;

    private final StorageEngine engine;
    private final StoreOptions options;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final Random random;
    private final CheckCounts tally;
    private final String where;
    private final NavigableMap<String, String> model = new TreeMap<>();
    private final Deque<Kept> snapshots = new ArrayDeque<>();

    /** A snapshot and its expected contents. */
    private record Kept(Snapshot snapshot, NavigableMap<String, String> expected) {}

    private MergeRun(StorageEngine engine, CompactionStrategy strategy, long seed, CheckCounts tally) {
        this.engine = engine;
        this.options = StoreOptions.defaults()
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withCompaction(strategy)
                .withDisk(disk);
        this.random = new Random(seed);
        this.tally = tally;
        this.where = engine.name() + ", " + strategy + ", seed " + seed;
    }

    static void run(StorageEngine engine, long seed, CheckCounts tally) throws IOException {
        for (CompactionStrategy strategy : CompactionStrategy.values()) {
            MergeRun run = new MergeRun(engine, strategy, seed, tally);
            run.life(ROUNDS);
            run.life(1);
            run.deleteRanges();
        }
    }

    private void life(int rounds) throws IOException {
        try (KeyValueStore store = engine.open(CrashScenario.DIRECTORY, options)) {
            try {
                compare(store);
                for (int i = 0; i < rounds; i++) {
                    round(store);
                }
            } finally {
                while (!snapshots.isEmpty()) {
                    snapshots.remove().snapshot().close();
                }
            }
            OrphanedFiles.requireNone(disk, CrashScenario.DIRECTORY, store, where);
        }
    }

    /** Deletes small ranges and puts a key into each. Checks the result in memory, after a restart and after a merge. */
    private void deleteRanges() throws IOException {
        WriteBatch batch = new WriteBatch();
        for (int first = 0; first < KEYS; first += 20) {
            batch.deleteRange(KeyRange.of(Entries.bytes(key(first)), Entries.bytes(key(first + 5))));
            model.subMap(key(first), key(first + 5)).clear();
            batch.put(Entries.bytes(key(first + 2)), Entries.bytes("again"));
            model.put(key(first + 2), "again");
        }
        try (KeyValueStore store = engine.open(CrashScenario.DIRECTORY, options.withoutCompaction())) {
            store.write(batch);
            compare(store);
            store.flush();
        }
        try (KeyValueStore store = engine.open(CrashScenario.DIRECTORY, options)) {
            compare(store);
            CrashScenario.compact(store);
            compare(store);
        }
    }

    private static String key(int number) {
        return String.format(Locale.ROOT, "key%03d", number);
    }

    private void round(KeyValueStore store) throws IOException {
        for (int i = 0; i < COMMITS_IN_EACH; i++) {
            tally.tried();
            commit(store);
        }
        snapshots.add(new Kept(store.snapshot(), new TreeMap<>(model)));
        store.flush();
        compare(store);
        if (random.nextInt(4) == 0) {
            compact(store);
            compare(store);
        }
        if (snapshots.size() > SNAPSHOTS) {
            Kept oldest = snapshots.remove();
            require(Entries.of(oldest.snapshot()).equals(oldest.expected()), Promise.P11, "a snapshot");
            oldest.snapshot().close();
        }
    }

    /** Commits a batch of nearby keys, so that tables partially overlap. */
    private void commit(KeyValueStore store) throws IOException {
        WriteBatch batch = new WriteBatch();
        int first = random.nextInt(KEYS);
        boolean deletes = random.nextInt(4) == 0;
        for (int i = 0; i < CHANGES; i++) {
            String key = key((first + 3 * i) % KEYS);
            if (deletes) {
                batch.delete(Entries.bytes(key));
                model.remove(key);
            } else {
                String value = tally.count() + "." + i + "x".repeat(random.nextInt(VALUE_BYTES));
                batch.put(Entries.bytes(key), Entries.bytes(value));
                model.put(key, value);
            }
        }
        store.write(batch);
    }

    private void compact(KeyValueStore store) throws IOException {
        int from = random.nextInt(KEYS);
        KeyRange range = random.nextBoolean()
                ? KeyRange.all()
                : KeyRange.of(Entries.bytes(key(from)), Entries.bytes(key(from + 20)));
        try {
            store.compact(range);
        } catch (UnsupportedOperationException e) {
            store.flush(); // an engine without compaction must return correct results too
        }
    }

    private void compare(KeyValueStore store) throws IOException {
        require(Entries.of(store).equals(model), Promise.P13, "a scan");
        for (int i = 0; i < KEYS; i++) {
            String key = key(i);
            byte[] value = store.get(Entries.bytes(key));
            String expected = model.get(key);
            require(
                    value == null ? expected == null : Entries.text(value).equals(expected),
                    Promise.P13,
                    "get of " + key);
        }
    }

    private void require(boolean right, Promise promise, String what) {
        if (!right) {
            throw new BrokenPromise(
                    promise, what + " is not as it has to be, after " + tally.count() + " steps: " + where);
        }
    }
}
