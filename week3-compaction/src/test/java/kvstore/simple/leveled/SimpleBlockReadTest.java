package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static kvstore.simple.check.Fixtures.withTombstones;
import static kvstore.simple.check.Fixtures.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.CorruptionException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimpleBlockReadTest {
    /** Ten blocks of four entries, with the keys k100, k102 and so on. */
    private static final List<KeyValue> EVEN_KEYS = IntStream.range(0, 40)
            .mapToObj(i -> put("k" + (100 + 2 * i), "x".repeat(1020)))
            .toList();

    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);

    @Test
    void everyKeyIsFound() throws IOException {
        for (List<KeyValue> entries : List.of(EVEN_KEYS, withTombstones(TestData.entries()))) {
            TableFile table = create(entries);

            for (KeyValue entry : entries) {
                assertThat(table.get(entry.key())).isEqualTo(entry);
            }
        }
    }

    @Test
    void keyBeforeBetweenOrAfterTheEntriesIsAbsent() throws IOException {
        TableFile table = create(EVEN_KEYS);

        for (String key : List.of("a", "k101", "k107", "k179", "é")) {
            assertThat(table.get(bytes(key))).as("get of %s", key).isNull();
        }
    }

    @Test
    void scanStartsAtAnyKeyAndCrossesBlocks() throws IOException {
        TableFile table = create(EVEN_KEYS);

        for (int from = 0; from <= 80; from++) {
            EntryIterator scan = table.scan(bytes("k" + (100 + from)));

            assertThat(scan.toList()).as("scan from k%d", 100 + from).isEqualTo(EVEN_KEYS.subList((from + 1) / 2, 40));
            assertThat(scan.next()).as("next after the end").isNull();
        }
    }

    @Test
    void lookupReadsOnlyOneBlock() throws IOException {
        TableFile table = create(EVEN_KEYS);

        for (int position : List.of(0, 19, 20, 39)) {
            KeyValue entry = EVEN_KEYS.get(position);
            failSecondRead();
            assertThat(table.get(entry.key())).isEqualTo(entry);
            failSecondRead();
            assertThat(table.scan(entry.key()).next()).isEqualTo(entry);
        }
    }

    @Test
    void anyFlippedOrMissingByteIsCorruption() throws IOException {
        create(List.of(put("a", "x".repeat(Block.BYTES)), tombstone("b"))).close();
        byte[] file = disk.bytesOf(DATA.resolve(FileNames.table(0)));

        for (int at = 0; at < file.length; at++) {
            for (byte[] corrupt : List.of(flipped(file, at), Arrays.copyOf(file, at))) {
                write(disk, FileNames.table(0), corrupt);
                assertThatThrownBy(this::readAll).as("offset %d", at).isInstanceOf(CorruptionException.class);
            }
        }
    }

    private void readAll() throws IOException {
        try (TableFile table = TableFile.open(directory, 0, new BlockCache(0))) {
            table.keyHashes();
            table.scan(Bytes.EMPTY).toList();
        }
    }

    private void failSecondRead() {
        disk.clearFaults();
        disk.inject(Fault.at(2).on(OperationKind.READ));
    }

    private TableFile create(List<KeyValue> entries) throws IOException {
        return TestTree.create(directory, 0, entries, new BlockCache(0));
    }
}
