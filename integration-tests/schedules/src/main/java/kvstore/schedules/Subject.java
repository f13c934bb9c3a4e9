package kvstore.schedules;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.schedules.CallHistory.Effect;

/** The engine and the options that a trial tests, with its simulated disk and clock. */
record Subject(StorageEngine engine, StoreOptions options, SimulatedDisk disk, TickClock clock) {
    private static final List<StorageEngine> ENGINES = StorageEngine.all();

    static Subject random(SplittableRandom random) {
        SimulatedDisk disk = new SimulatedDisk();
        TickClock clock = new TickClock();
        StoreOptions options = StoreOptions.defaults()
                .withDisk(disk)
                .withTimeSource(clock)
                .withMemtableBytes(Trial.MEMTABLE_BYTES)
                .withDurability(pick(List.of(Durability.values()), random))
                .withCompaction(pick(List.of(CompactionStrategy.values()), random));
        return new Subject(pick(ENGINES, random), options, disk, clock);
    }

    /** Returns a subject that splits even a compaction of four uncompressed memtables. */
    Subject withSubcompactions() {
        StoreOptions splitting = options.withCompaction(CompactionStrategy.LEVELED)
                .withTables(TableOptions.DEFAULTS.withCompression(Compression.NONE))
                .withCompactionThreads(2)
                .withSubcompactionBytes(1);
        return new Subject(StorageEngine.named("leveled"), splitting, disk, clock);
    }

    static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean compacts() {
        return engine.name().equals("leveled");
    }

    /** Reads a checkpoint or a closed store after all TTLs have elapsed. */
    Effect contentsOf(Path directory) throws IOException {
        TickClock later = new TickClock();
        later.sleep(Value.NEVER);
        try (KeyValueStore store = engine.open(directory, options.withTimeSource(later))) {
            Map<String, Value> found = Client.scan(store, false);
            return Effect.read(
                    found.toString(), model -> model.liveAt(Value.NEVER).equals(found));
        }
    }

    @Override
    public String toString() {
        return "engine " + engine.name() + ", durability " + options.durability();
    }
}
