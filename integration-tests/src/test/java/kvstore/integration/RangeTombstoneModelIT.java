package kvstore.integration;

import static kvstore.integration.RangeFixture.DIRECTORY;
import static kvstore.integration.RangeFixture.LEVELED;
import static kvstore.integration.RangeFixture.key;
import static kvstore.integration.RangeFixture.name;
import static kvstore.integration.RangeFixture.open;
import static kvstore.integration.RangeFixture.range;
import static kvstore.lab.Entries.bytes;
import static kvstore.lab.Entries.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kvstore.CompactionStrategy;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.Entries;
import kvstore.lab.Quiescence;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares range tombstones with a sorted map, also after crashes and disk failures. */
class RangeTombstoneModelIT {
    private static final int KEYS = 400;

    private final Random random = new Random(Setting.seed());
    private final NavigableMap<String, String> model = new TreeMap<>();

    /** The contents after each commit of {@link #runScript}, including one that was only attempted. */
    private final List<Commit> commits = new ArrayList<>();

    /** The contents may be recovered from disk operation {@code begun} on, and are durable from {@code durable} on. */
    private static final class Commit {
        final Map<String, String> contents;
        final int begun;
        int durable = Integer.MAX_VALUE;

        Commit(Map<String, String> contents, int begun) {
            this.contents = new TreeMap<>(contents);
            this.begun = begun;
        }
    }

    @BeforeEach
    void silenceWarnings() {
        SilencedWarnings.silence();
    }

    @AfterEach
    void restoreWarnings() {
        SilencedWarnings.restore();
    }

    @ParameterizedTest
    @EnumSource
    @GateTest
    void randomOperationsMatchASortedMap(CompactionStrategy strategy) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        List<Durability> modes = List.of(Durability.values());
        for (int life = 0; life < Sample.of(4, 60); life++) {
            StoreOptions options = options(disk, modes.get(random.nextInt(modes.size())))
                    .withMemtableBytes(4096L << random.nextInt(6))
                    .withCompaction(strategy);
            boolean compacting = life % 3 != 1;
            try (KeyValueStore store = open(compacting ? options : options.withoutCompaction())) {
                for (int round = 0; round < 4; round++) {
                    runRound(store, compacting);
                }
            }
            assertThat(LEVELED.verify(DIRECTORY, options).sound()).isTrue();
        }
    }

    private void runRound(KeyValueStore store, boolean compacting) throws IOException {
        NavigableMap<String, String> before = new TreeMap<>(model);
        try (Snapshot snapshot = store.snapshot()) {
            for (int step = 0; step < 12; step++) {
                store.write(randomBatch());
                int action = random.nextInt(20);
                if (action < 2) {
                    store.flush();
                } else if (action == 2 && compacting) {
                    store.compact(randomRange());
                }
                compare(store, model, step % 4 == 0 ? KeyRange.all() : randomRange());
            }
            compare(snapshot, before, KeyRange.all());
        }
    }

    private WriteBatch randomBatch() {
        WriteBatch batch = new WriteBatch();
        for (int parts = 1 + random.nextInt(3); parts > 0; parts--) {
            int first = random.nextInt(KEYS);
            int kind = random.nextInt(8);
            if (kind < 3) {
                KeyRange range = randomRange();
                batch.deleteRange(range);
                model.keySet().removeIf(name -> range.contains(bytes(name)));
            } else if (kind == 3) {
                batch.delete(key(first));
                model.remove(name(first));
            } else {
                String value = Long.toHexString(random.nextLong()).repeat(random.nextInt(4));
                for (int i = first + random.nextInt(60); i >= first; i -= 1 + random.nextInt(2)) {
                    batch.put(key(i), bytes(value));
                    model.put(name(i), value);
                }
            }
        }
        return batch;
    }

    private KeyRange randomRange() {
        int from = random.nextInt(KEYS);
        return switch (random.nextInt(16)) {
            case 0 -> KeyRange.of(null, key(from));
            case 1 -> KeyRange.of(key(from), null);
            case 2 -> KeyRange.prefix(bytes(name(from).substring(0, 6)));
            default -> range(from, from + random.nextInt(40));
        };
    }

    private void compare(Reader reader, NavigableMap<String, String> all, KeyRange range) throws IOException {
        NavigableMap<String, String> expected = new TreeMap<>(all);
        expected.keySet().removeIf(name -> !range.contains(bytes(name)));
        assertThat(entries(reader.scan(range))).isEqualTo(List.copyOf(expected.entrySet()));
        assertThat(entries(reader.scanReverse(range)))
                .isEqualTo(List.copyOf(expected.descendingMap().entrySet()));
        Map<String, String> found = new TreeMap<>();
        for (int i = 0; i < KEYS + 60; i++) {
            byte[] value = range.contains(key(i)) ? reader.get(key(i)) : null;
            if (value != null) {
                found.put(name(i), text(value));
            }
        }
        assertThat(found).isEqualTo(expected);
    }

    private static List<Map.Entry<String, String>> entries(Cursor cursor) throws IOException {
        try (cursor) {
            List<Map.Entry<String, String>> entries = new ArrayList<>();
            while (cursor.next()) {
                entries.add(Map.entry(text(cursor.key()), text(cursor.value())));
            }
            return entries;
        }
    }

    @ParameterizedTest
    @CsvSource({"SYNC, LEVELED", "SYNC, TIERED", "NONE, LEVELED"})
    @LongTest
    void aPowerCutAfterAnyDiskOperationLeavesWholeCommits(Durability durability, CompactionStrategy strategy)
            throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        runScript(disk, options(disk, durability).withCompaction(strategy));

        DiskHistory history = disk.history();
        for (int count = 0; count <= history.operations().size(); count++) {
            for (CrashState state : history.statesAfter(count, 1)) {
                assertThat(contentsOf(state.disk())).as(state::describe).isIn(allowedAfter(count));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SYNC", "NONE"})
    @LongTest
    void aFailureOfAnyDiskOperationLeavesWholeCommits(Durability durability) throws IOException {
        for (int failing = 1; ; failing++) {
            SimulatedDisk disk = new SimulatedDisk();
            Fault fault = Fault.at(failing).with(failing % 2 == 0 ? Fault.Effect.IO_ERROR : Fault.Effect.LATE_ERROR);
            disk.inject(fault);
            try {
                runScript(disk, options(disk, durability));
            } catch (IOException e) {
                assertThat(disk.faultsStruck()).as("%s", e).isPositive();
            }
            if (disk.faultsStruck() == 0) {
                return;
            }
            assertThat(contentsOf(disk.killed())).as("%s", fault).isIn(allowedAfter(Integer.MAX_VALUE - 1));
        }
    }

    /** Upgrades the format, flushes ranges with and without a table, and drops, rewrites and merges tables. */
    private void runScript(SimulatedDisk disk, StoreOptions options) throws IOException {
        model.clear();
        commits.clear();
        commits.add(new Commit(model, 0));
        commits.get(0).durable = 0;
        int[][] steps = { // the range to delete, and then the range to put
            {0, 0, 0, 20}, {0, 0, 20, 40}, {5, 10, 7, 8}, {18, 45, 0, 0}, {0, 3, 1, 30}, {25, 26, 0, 0}
        };
        try (KeyValueStore store = open(options)) {
            for (int[] step : steps) {
                WriteBatch batch = new WriteBatch().deleteRange(range(step[0], step[1]));
                model.subMap(name(step[0]), name(step[1])).clear();
                for (int i = step[2]; i < step[3]; i++) {
                    batch.put(key(i), bytes("commit " + commits.size()));
                    model.put(name(i), "commit " + commits.size());
                }
                Commit commit = new Commit(model, disk.operationCount());
                commits.add(commit);
                store.write(batch);
                if (options.durability() == Durability.SYNC) {
                    commit.durable = disk.operationCount();
                }
                store.flush();
                commit.durable = Math.min(commit.durable, disk.operationCount());
                Quiescence.settle(store);
                assertThat(Entries.of(store)).isEqualTo(model);
                if (disk.faultsStruck() > 0) {
                    return; // a later flush would overwrite what the failure has left in the manifest
                }
            }
            store.compact(KeyRange.all());
        }
    }

    private List<Map<String, String>> allowedAfter(int operations) {
        List<Map<String, String>> allowed = new ArrayList<>();
        for (Commit commit : commits) {
            if (commit.durable <= operations) {
                allowed.clear();
            }
            if (commit.begun <= operations) {
                allowed.add(commit.contents);
            }
        }
        return allowed;
    }

    private static Map<String, String> contentsOf(SimulatedDisk disk) throws IOException {
        try (KeyValueStore store = open(options(disk, Durability.SYNC))) {
            return Entries.of(store);
        }
    }

    private static StoreOptions options(SimulatedDisk disk, Durability durability) {
        return StoreOptions.defaults().withDisk(disk).withDurability(durability).withMemtableBytes(64 << 10);
    }
}
