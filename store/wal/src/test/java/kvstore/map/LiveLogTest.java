package kvstore.map;

import static kvstore.map.MapStoreHarness.DIRECTORY;
import static kvstore.map.MapStoreHarness.LOG;
import static kvstore.map.MapStoreHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.TestData;
import kvstore.wal.LogReader;
import kvstore.wal.ReadResult;
import org.junit.jupiter.api.Test;

/** Tests a log written from a map: its contents, and that its sequence numbers end at the map's snapshot. */
class LiveLogTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogOfMapHarness live = new LogOfMapHarness();

    @Test
    void containsOnlyLiveEntries() throws IOException {
        live.write(new WriteBatch().put(bytes("a"), bytes("1")).put(bytes("b"), bytes("2")));
        live.write(new WriteBatch().put(bytes("a"), bytes("3")).delete(bytes("b")));

        writeAsOf(live.map.visibleSequence());

        assertThat(LogOfMapHarness.logged(disk)).isEqualTo(Map.of("a", "3"));
    }

    @Test
    void emptyValueIsIncluded() throws IOException {
        live.write(new WriteBatch().put(bytes("a"), bytes("")).put(bytes("b"), bytes("2")));

        writeAsOf(live.map.visibleSequence());

        assertThat(LogOfMapHarness.logged(disk)).isEqualTo(Map.of("a", "", "b", "2"));
    }

    @Test
    void containsTheStateAtTheGivenSequenceNumber() throws IOException {
        live.write(new WriteBatch().put(bytes("a"), bytes("1")).put(bytes("b"), bytes("2")));
        long moment = live.map.pin();
        live.write(
                new WriteBatch().put(bytes("a"), bytes("3")).delete(bytes("b")).put(bytes("c"), bytes("4")));
        live.write(new WriteBatch().delete(bytes("a")));

        writeAsOf(moment);

        assertThat(LogOfMapHarness.logged(disk)).isEqualTo(Map.of("a", "1", "b", "2"));
        try (LogReader reader = LogReader.open(disk, LOG)) {
            assertThat(reader.firstSequence())
                    .as("the first sequence number, which follows from countEntries")
                    .isEqualTo(1);
        }
    }

    @Test
    void lastOperationHasTheGivenSequenceNumber() throws IOException {
        live.write(new WriteBatch().put(bytes("a"), bytes("1")).put(bytes("b"), bytes("2")));
        live.map.pin();
        live.write(new WriteBatch().delete(bytes("b")).put(bytes("c"), bytes("3"))); // a tombstone that is still needed

        writeAsOf(4);

        try (LogReader reader = LogReader.open(disk, LOG)) {
            assertThat(reader.firstSequence()).isEqualTo(3);
        }
        LogOfMapHarness replayed = new LogOfMapHarness();
        replayed.replay(disk);
        assertThat(replayed.map.visibleSequence()).isEqualTo(4);
    }

    @Test
    void entriesOfManyBatchesAppearOnce() throws IOException {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < 200; i++) {
            batch.put(bytes("key" + i), bytes("v".repeat(1000)));
        }
        live.write(batch);

        writeAsOf(200);

        LogOfMapHarness replayed = new LogOfMapHarness();
        replayed.replay(disk);
        assertThat(replayed.contents()).hasSize(200).isEqualTo(live.contents());
        assertThat(replayed.map.visibleSequence()).isEqualTo(200);
    }

    /** A single record for the whole map would need a copy of it in memory, and could exceed the limit of a batch. */
    @Test
    void fullBatchEndsItsRecord() throws IOException {
        live.write(new WriteBatch().put(bytes("a"), new byte[100 << 10]).put(bytes("b"), bytes("2")));

        writeAsOf(2);

        try (LogReader reader = LogReader.open(disk, LOG)) {
            assertThat(reader.next())
                    .isInstanceOfSatisfying(
                            ReadResult.Batch.class,
                            record -> assertThat(record.count())
                                    .as("operations in the first record")
                                    .isEqualTo(1));
        }
    }

    @Test
    void smallEntriesShareARecord() throws IOException {
        live.write(new WriteBatch().put(bytes("a"), bytes("1")).put(bytes("b"), bytes("2")));

        writeAsOf(2);

        try (LogReader reader = LogReader.open(disk, LOG)) {
            assertThat(reader.next())
                    .isInstanceOfSatisfying(
                            ReadResult.Batch.class,
                            record -> assertThat(record.count())
                                    .as("operations in the first record; the header of each takes 32 bytes")
                                    .isEqualTo(2));
        }
    }

    @Test
    void binaryKeysAndValuesAreIncluded() throws IOException {
        TestData.entries().forEach((key, value) -> live.write(new WriteBatch().put(key, value)));

        writeAsOf(live.map.visibleSequence());

        LogOfMapHarness replayed = new LogOfMapHarness();
        replayed.replay(disk);
        TestData.entries()
                .forEach((key, value) -> assertThat(replayed.map.newest(key))
                        .extracting(VersionedMap.Version::value)
                        .isEqualTo(value));
    }

    private void writeAsOf(long moment) throws IOException {
        disk.createDirectories(DIRECTORY);
        LiveLog.write(disk.create(LOG), 2, live.map, moment);
    }
}
