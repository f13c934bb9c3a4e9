package kvstore.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.io.sim.SimulatedDisk;

/** A machine with a simulated disk that runs a primary or a standby. */
final class Machine {
    static final Path DIRECTORY = Path.of("/store");
    static final long KEEP_BYTES = LeaderOptions.MIN_KEEP_BYTES;

    private static long lastId;

    SimulatedDisk disk;
    Durability durability = Durability.SYNC;
    TimeSource time = TimeSource.SYSTEM;

    Machine() {
        this(new SimulatedDisk());
    }

    Machine(SimulatedDisk disk) {
        this.disk = disk;
    }

    static long nextId() {
        return ++lastId;
    }

    StoreOptions options() {
        return StoreOptions.defaults().withDisk(disk).withDurability(durability).withTimeSource(time);
    }

    KeyValueStore open() throws IOException {
        return StorageEngine.named("map").open(DIRECTORY, options());
    }

    LeadingStore lead() throws IOException {
        return lead(LeaderOptions.defaults());
    }

    LeadingStore lead(LeaderOptions leading) throws IOException {
        return LeadingStore.open(
                open(), DIRECTORY, options(), leading.withIds(Machine::nextId).withKeepBytes(KEEP_BYTES));
    }

    Standby follow(LeaderLink leader) throws IOException {
        return Standby.open(open(), DIRECTORY, options(), KEEP_BYTES, leader, Machine::nextId);
    }

    String promote() throws IOException {
        try (KeyValueStore store = open()) {
            return Standbys.promote(store, DIRECTORY, options(), Machine::nextId);
        }
    }

    /** Simulates a process kill. The disk keeps all data, but open handles become unusable. */
    void kill() {
        disk = disk.killed();
    }

    /** Simulates a power cut. The disk keeps only fsynced data. */
    void losePower() {
        disk = disk.history().state("after " + disk.operationCount() + ": none").disk();
    }

    /** Completes the initial copy if needed, then replicates until the standby has caught up. */
    static void catchUp(Standby standby, LeaderLink leader) throws IOException {
        if (standby.isCopying()) {
            standby.copy(leader, entries -> {});
        }
        long before;
        do {
            before = standby.position();
            standby.apply(leader.fetch(standby.request(0)));
        } while (standby.position() > before);
        leader.fetch(standby.request(0)); // reports the standby's position
    }

    static Map<String, String> entries(Reader store) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
            }
        }
        return entries;
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
