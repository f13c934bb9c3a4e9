package kvstore.course.quiz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.FileNames;
import kvstore.io.AppendFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.lsm.SimpleLsmEngine;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * A week's engine on a simulated disk, with helpers to tamper with its files. The memtables never fill and no work runs
 * in the background, so only explicit flushes write tables and runs are deterministic.
 */
record EngineFixture(StorageEngine engine, StoreOptions options, SimulatedDisk disk) {
    static final StorageEngine WEEK1 = new SimpleMapEngine();
    static final StorageEngine WEEK2 = new SimpleLsmEngine();
    static final StorageEngine WEEK3 = new SimpleLeveledEngine();

    static final Path DIRECTORY = Path.of("data");
    static final String NOTHING = "nothing";
    static final String REFUSED = "it refuses to open: a file is damaged";

    static EngineFixture of(StorageEngine engine, Durability durability) {
        SimulatedDisk disk = new SimulatedDisk();
        return new EngineFixture(
                engine, StoreOptions.defaults().withDurability(durability).withBackgroundWork(false), disk);
    }

    /** Opens the store of a server. */
    static KeyValueStore emptyStore() throws IOException {
        return of(WEEK1, Durability.OS).open();
    }

    KeyValueStore open() throws IOException {
        return engine.open(DIRECTORY, options.withDisk(disk));
    }

    /** Returns a trial with the same engine and options on another disk. */
    EngineFixture on(SimulatedDisk other) {
        return new EngineFixture(engine, options, other);
    }

    EngineFixture with(StoreOptions others) {
        return new EngineFixture(engine, others, disk);
    }

    byte[] bytesOf(String name) throws IOException {
        return disk.bytesOf(DIRECTORY.resolve(name));
    }

    /** Returns a copy on a new disk with one file modified. */
    EngineFixture changed(String name, UnaryOperator<byte[]> change) throws IOException {
        EngineFixture copy = without(name);
        return copy.adding(name, change.apply(bytesOf(name)));
    }

    /** Returns a copy on a new disk with one file omitted. */
    EngineFixture without(String name) throws IOException {
        EngineFixture copy = on(new SimulatedDisk());
        copy.disk.createDirectories(DIRECTORY);
        for (String file : disk.list(DIRECTORY)) {
            if (!file.equals(name) && !file.equals(FileNames.LOCK)) {
                copy.adding(file, bytesOf(file));
            }
        }
        return copy;
    }

    /** Adds a file to this trial's disk. */
    EngineFixture adding(String name, byte[] bytes) throws IOException {
        try (AppendFile file = disk.create(DIRECTORY.resolve(name))) {
            file.append(bytes, 0, bytes.length);
            file.force();
        }
        disk.forceDirectory(DIRECTORY);
        return this;
    }

    /** Returns a copy on a new disk, so that an experiment can be repeated on the same state. */
    EngineFixture fresh() {
        return on(disk.killed());
    }

    /** Opens a copy of the store and reports its contents, or that it is corrupt. */
    Observation opened() throws IOException {
        List<String> description = new ArrayList<>();
        try (KeyValueStore store = fresh().open()) {
            String held = all(store);
            description.add("opened; a scan of everything: " + held);
            return new Observation("it holds " + held, description);
        } catch (CorruptionException e) {
            description.add(said(e));
            return new Observation(REFUSED, description);
        }
    }

    /** Reports the number of entries in all tables, including tombstones. */
    static Observation entriesInTables(KeyValueStore store) {
        List<TablePart> tables = store.picture().tables();
        return new Observation(
                String.valueOf(tables.stream().mapToLong(TablePart::entries).sum()),
                tables.isEmpty()
                        ? List.of("there is no table")
                        : tables.stream()
                                .map(table -> table.name() + ", entries: " + table.entries())
                                .toList());
    }

    /** Returns an exception's message with the store directory removed from paths. */
    static String said(Exception e) {
        String directory = DIRECTORY.toAbsolutePath() + File.separator;
        return String.valueOf(e.getMessage()).replace(directory, "").replace(DIRECTORY + File.separator, "");
    }

    static String all(Reader reader) throws IOException {
        return some(reader, KeyRange.all());
    }

    /** Formats the key-value pairs in a range. */
    static String some(Reader reader, KeyRange range) throws IOException {
        List<String> entries = new ArrayList<>();
        try (Cursor cursor = reader.scan(range)) {
            while (cursor.next()) {
                entries.add(text(cursor.key()) + "=" + text(cursor.value()));
            }
        }
        return shown(entries);
    }

    static String shown(List<String> entries) {
        return entries.isEmpty() ? NOTHING : String.join(" ", entries);
    }

    static String get(Reader reader, String key) throws IOException {
        return Optional.ofNullable(reader.get(bytes(key)))
                .map(EngineFixture::text)
                .orElse(NOTHING);
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static String text(byte @Nullable [] bytes) {
        return bytes == null ? NOTHING : new String(bytes, UTF_8);
    }
}
