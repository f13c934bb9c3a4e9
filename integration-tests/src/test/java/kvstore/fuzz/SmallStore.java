package kvstore.fuzz;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.codec.Crc32c;
import kvstore.directory.FileNames;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.AppendFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.wal.LogWriter;

/**
 * A valid store on a simulated disk, in which one file is replaced by fuzzed bytes. It has two tables if its engine
 * uses tables.
 */
final class SmallStore {
    static final Path DIRECTORY = Path.of("/data");

    private static final long FIRST_MANIFEST = 1L << 62;
    private static final int MAGIC_OF_FORMAT_2 = 0x3254564B;
    private static final byte[] KEY = {1};

    private final StorageEngine engine;
    private final SimulatedDisk disk = new SimulatedDisk();

    SmallStore(StorageEngine engine) throws IOException {
        this.engine = engine;
        // An idle compaction would merge the two tables if this thread were delayed for a second.
        try (KeyValueStore store = engine.open(DIRECTORY, options(disk).withoutCompaction())) {
            for (byte value = 0; value < 2; value++) {
                store.put(KEY, new byte[] {value});
                store.flush();
            }
        }
    }

    /** An empty store. */
    static KeyValueStore empty(StorageEngine engine) throws IOException {
        return engine.open(DIRECTORY, options(new SimulatedDisk()));
    }

    /** Returns a simulated disk whose store directory contains only the given file. */
    static SimulatedDisk diskWith(Path file, byte[] bytes) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        disk.createDirectories(DIRECTORY);
        write(disk, file, bytes);
        return disk;
    }

    static boolean isOfFormat2(byte[] table) {
        return table.length >= 4
                && ByteBuffer.wrap(table).order(ByteOrder.LITTLE_ENDIAN).getInt(table.length - 4) == MAGIC_OF_FORMAT_2;
    }

    SmallStore with(String name, byte[] bytes) throws IOException {
        remove(name);
        write(disk, DIRECTORY.resolve(name), bytes);
        return this;
    }

    /** Replaces the older table with the given bytes, and makes the store accept them as that table. */
    SmallStore withTable(byte[] bytes) throws IOException {
        with(FileNames.table(0), bytes);
        remove(FileNames.INVENTORY);
        if (disk.exists(DIRECTORY.resolve(FileNames.MANIFEST))) {
            writeManifest();
        }
        return this;
    }

    /** Verifies, opens, scans and compacts the store. Only documented errors are allowed. */
    void read() throws IOException {
        AllowedErrors.allowed(() -> engine.verify(DIRECTORY, options(disk)));
        AllowedErrors.allowed(() -> {
            try (KeyValueStore store = open()) {
                AllowedErrors.allowed(() -> store.get(KEY));
                AllowedErrors.allowed(() -> count(store.scan(KeyRange.all())));
                AllowedErrors.allowed(() -> count(store.scanReverse(KeyRange.all())));
                AllowedErrors.allowed(() -> compact(store));
            }
        });
    }

    /** How many entries there are. */
    int entries() throws IOException {
        try (KeyValueStore store = open()) {
            return count(store.scan(KeyRange.all()));
        }
    }

    private static int count(Cursor cursor) throws IOException {
        try (cursor) {
            int entries = 0;
            while (cursor.next()) {
                entries++;
            }
            return entries;
        }
    }

    private void compact(KeyValueStore store) throws IOException {
        if (engine.name().equals("leveled")) {
            try {
                store.compact(KeyRange.all());
            } catch (IOException e) {
                if (e.getCause() instanceof CorruptionException damage) {
                    throw damage;
                }
                throw e;
            }
        }
    }

    private void writeManifest() throws IOException {
        WriteBatch edit = new WriteBatch();
        for (int number = 0; number < 2; number++) {
            byte[] table = disk.bytesOf(DIRECTORY.resolve(FileNames.table(number)));
            put(
                    edit,
                    "table/" + number,
                    "level 0 age " + number + " size " + table.length + " checksum "
                            + Crc32c.toString(lastChecksum(table)));
        }
        put(edit, "next-log", "2");
        put(edit, "last-operation", "2");
        remove(FileNames.MANIFEST);
        try (AppendFile file = disk.create(DIRECTORY.resolve(FileNames.MANIFEST))) {
            LogWriter log = LogWriter.begin(file, FIRST_MANIFEST, 1, 0);
            log.append(WriteBatchInternal.operations(edit));
            log.mark();
        }
    }

    private static void put(WriteBatch batch, String key, String value) {
        batch.put(key.getBytes(US_ASCII), value.getBytes(US_ASCII));
    }

    private static int lastChecksum(byte[] table) {
        int at = table.length - (isOfFormat2(table) ? 8 : 20);
        return at < 0
                ? 0
                : ByteBuffer.wrap(table).order(ByteOrder.LITTLE_ENDIAN).getInt(at);
    }

    private void remove(String name) throws IOException {
        if (disk.exists(DIRECTORY.resolve(name))) {
            disk.delete(DIRECTORY.resolve(name));
        }
    }

    private KeyValueStore open() throws IOException {
        return engine.open(DIRECTORY, options(disk));
    }

    private static StoreOptions options(SimulatedDisk disk) {
        return StoreOptions.defaults()
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withDisk(disk);
    }

    private static void write(SimulatedDisk disk, Path path, byte[] bytes) throws IOException {
        try (AppendFile file = disk.create(path)) {
            file.append(bytes, 0, bytes.length);
        }
    }
}
