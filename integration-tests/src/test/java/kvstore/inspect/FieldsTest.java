package kvstore.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.admin.inspect.FileKind;
import kvstore.directory.FileNames;
import kvstore.fields.Validity;
import kvstore.io.AppendFile;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.table.BlockTableWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every byte of a file belongs to exactly one field, and corruption is reported at the field that contains it. */
class FieldsTest {
    static LongStream seeds() {
        return LongStream.range(Setting.seed(), Setting.seed() + Sample.of(2, 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyByteOfEveryFileBelongsToOneField(long seed) throws IOException {
        for (StorageEngine engine : StorageEngine.all()) {
            Map<String, byte[]> files = RandomFiles.of(engine, new Random(seed), 150);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                Cut cut = Cut.of(file.getKey(), file.getValue());

                assertThat(cut.fields.worst())
                        .as("seed %d, %s, %s", seed, engine.name(), file.getKey())
                        .isIn(Validity.Kind.NONE, Validity.Kind.SOUND);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @LongTest
    void everyFlippedBitShows(long seed) throws IOException {
        Random random = new Random(seed);
        for (StorageEngine engine : StorageEngine.all()) {
            for (Map.Entry<String, byte[]> file :
                    RandomFiles.of(engine, random, 4).entrySet()) {
                Cut sound = Cut.of(file.getKey(), file.getValue());
                for (int at = 0; at < Math.min(file.getValue().length, 1000); at++) {
                    byte[] bytes = file.getValue().clone();
                    bytes[at] ^= (byte) (1 << random.nextInt(8));

                    Cut flipped = Cut.of(file.getKey(), bytes);

                    assertThat(flipped.all())
                            .as("seed %d, %s, %s, byte %d", seed, engine.name(), file.getKey(), at)
                            .isNotEqualTo(sound.all());
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFileThatWasCutOffIsCutIntoFields(long seed) throws IOException {
        Random random = new Random(seed);
        for (StorageEngine engine : StorageEngine.all()) {
            for (Map.Entry<String, byte[]> file :
                    RandomFiles.of(engine, random, 20).entrySet()) {
                for (int i = 0; i < 20; i++) {
                    Cut.of(file.getKey(), Arrays.copyOf(file.getValue(), random.nextInt(1 + file.getValue().length)));
                }
            }
        }
    }

    @Test
    void partitionedTableIsCutIntoFieldsWhicheverByteChanges() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        disk.createDirectories(RandomFiles.DIRECTORY);
        String name = FileNames.table(0);
        try (AppendFile file = disk.create(RandomFiles.DIRECTORY.resolve(name))) {
            TableOptions options = TableOptions.DEFAULTS.withBlockBytes(TableOptions.MIN_BLOCK_BYTES);
            BlockTableWriter writer = new BlockTableWriter(file, options, 300, 2_000, null); // two groups
            for (int i = 0; i < 300; i++) {
                byte[] key = {(byte) (i >> 8), (byte) i};
                writer.add(key, 0, key.length, new byte[options.blockBytes()], 0, options.blockBytes());
            }
            writer.finish();
        }
        byte[] table = disk.bytesOf(RandomFiles.DIRECTORY.resolve(name));

        assertThat(Cut.of(name, table).all()).contains("directory_crc", "page_crc");
        assertThat(Cut.of(name, table).fields.worst()).isEqualTo(Validity.Kind.SOUND);
        for (int fromEnd = 5; fromEnd < table.length; fromEnd += fromEnd < 250 ? 4 : 211) {
            byte[] bytes = table.clone();
            bytes[bytes.length - fromEnd] ^= 1;
            assertThat(Cut.of(name, bytes).fields.worst())
                    .as("byte -%d", fromEnd)
                    .isEqualTo(Validity.Kind.DAMAGED);
        }
    }

    @Test
    void aLogTornAnywhereSaysWhichRecordIsTornAndHowManyRecoveryKeeps() throws IOException {
        StorageEngine engine = StorageEngine.named("map");
        SimulatedDisk disk = new SimulatedDisk();
        StoreOptions options =
                StoreOptions.defaults().withDurability(Durability.OS).withDisk(disk);
        KeyValueStore store = engine.open(RandomFiles.DIRECTORY, options);
        int before = log(disk).length;
        for (int i = 0; i < 5; i++) {
            store.put(new byte[] {(byte) i}, "value".getBytes(StandardCharsets.US_ASCII));
        }
        byte[] whole = log(disk);
        SimulatedDisk killed = disk.killed();
        store.close();

        for (int length = before; length <= whole.length; length++) {
            byte[] torn = Arrays.copyOf(whole, length);
            long kept = recovered(engine, killed.killed(), torn);
            Validity validity = Cut.of(FileNames.LOG, torn).validity;

            String words = validity.kind() == Validity.Kind.LOST
                    ? "record " + (kept + 1) + " torn at .*; recovery keeps the " + kept + " before it"
                    : kept + " records?, open, or not closed: recovery keeps all of them|0 records, closed cleanly";
            assertThat(validity.words()).as("cut at %d", length).matches(words);
        }
    }

    @Test
    void logContinuesAfterACorruptRecord() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        try (KeyValueStore store = StorageEngine.named("lsm")
                .open(RandomFiles.DIRECTORY, StoreOptions.defaults().withDisk(disk))) {
            for (byte i = 0; i < 4; i++) {
                store.put(new byte[] {i}, new byte[] {i});
            }
        }
        byte[] log = log(disk);
        List<String> sound = Cut.of(FileNames.LOG, log).fields.lines();
        int second = log.length - 32 - 3 * 37;

        for (int at = second; at < second + 37; at++) {
            byte[] bytes = log.clone();
            bytes[at] ^= 1;

            List<String> lines = Cut.of(FileNames.LOG, bytes).fields.lines();

            assertThat(lines).as("byte %d", at).contains("record 2: damaged");
            assertThat(lines.subList(lines.indexOf("record 3: sequence 3, 1 operation"), lines.size()))
                    .as("byte %d", at)
                    .isEqualTo(sound.subList(sound.indexOf("record 3: sequence 3, 1 operation"), sound.size()));
        }
    }

    private static byte[] log(SimulatedDisk disk) throws IOException {
        return disk.bytesOf(RandomFiles.DIRECTORY.resolve(FileNames.LOG));
    }

    private static long recovered(StorageEngine engine, SimulatedDisk disk, byte[] log) throws IOException {
        Path file = RandomFiles.DIRECTORY.resolve(FileNames.LOG);
        disk.delete(file);
        write(disk, file, log);
        try (KeyValueStore store = engine.open(
                        RandomFiles.DIRECTORY, StoreOptions.defaults().withDisk(disk));
                Cursor entries = store.scan(KeyRange.all())) {
            long count = 0;
            while (entries.next()) {
                count++;
            }
            return count;
        }
    }

    private static void write(SimulatedDisk disk, Path path, byte[] bytes) throws IOException {
        try (AppendFile file = disk.create(path)) {
            file.append(bytes, 0, bytes.length);
        }
    }

    /** The fields of a parsed file and its overall validity. */
    private record Cut(FieldList fields, Validity validity) {
        static Cut of(String name, byte[] bytes) throws IOException {
            SimulatedDisk disk = new SimulatedDisk();
            disk.createDirectories(RandomFiles.DIRECTORY);
            Path path = RandomFiles.DIRECTORY.resolve(name);
            write(disk, path, bytes);
            FieldList fields = new FieldList(bytes);
            try (ReadFile file = disk.openRead(path)) {
                FileKind kind = FileKind.of(disk, path, file).orElseThrow();
                Validity validity = validity(kind, disk, path, file, fields);
                fields.requireWhole();
                return new Cut(fields, validity);
            }
        }

        private static Validity validity(FileKind kind, SimulatedDisk disk, Path path, ReadFile file, FieldList fields)
                throws IOException {
            try {
                return kind.split(disk, path, file, fields);
            } catch (CorruptionException e) {
                return Validity.damaged(e);
            }
        }

        String all() {
            return String.join("\n", fields.lines()) + "\n" + validity;
        }
    }
}
