package kvstore.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.DiskSpace;
import kvstore.io.ForwardingDisk;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;

/** Tests that a large import leaves no long log for the next commands to replay. */
class ImportFlushTest {
    private static final int VALUE_BYTES = 100_000;
    private static final int MANY = 50;

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void onlyALargeImportIsFlushed() throws IOException {
        try (KeyValueStore store = open(disk)) {
            importInto(store, 2);
            assertThat(store.picture().tables()).isEmpty();

            importInto(store, MANY);
            assertThat(store.picture().memtables())
                    .singleElement()
                    .satisfies(memtable -> assertThat(memtable.entries()).isZero());
        }
    }

    @Test
    void importOnANearlyFullDiskStaysInTheLog() throws IOException {
        Disk nearlyFull = new ForwardingDisk(disk) {
            @Override
            public Optional<DiskSpace> space(Path directory) {
                return Optional.of(new DiskSpace(VALUE_BYTES, Integer.MAX_VALUE));
            }
        };
        try (KeyValueStore store = open(nearlyFull)) {
            importInto(store, MANY);

            assertThat(store.picture().tables()).isEmpty();
        }
    }

    @Test
    void failedFlushReportsThatEveryEntryIsImported() throws IOException {
        disk.inject(Fault.at(1).onFile(FileNames.temporary(FileNames.table(0))).fromThenOn());
        assertThatThrownBy(() -> {
                    try (KeyValueStore store = open(disk)) {
                        importInto(store, MANY);
                    }
                })
                .hasMessageContaining("all entries are imported");
        disk.clearFaults();

        try (KeyValueStore store = open(disk);
                var entries = store.scan(KeyRange.all()).stream()) {
            assertThat(entries.count()).isEqualTo(MANY);
        }
    }

    private static KeyValueStore open(Disk disk) throws IOException {
        return StorageEngine.named("leveled")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(disk));
    }

    private static void importInto(KeyValueStore store, int entries) throws IOException {
        String text = IntStream.range(0, entries)
                .mapToObj(i -> i + "\t" + "v".repeat(VALUE_BYTES) + "\n")
                .collect(Collectors.joining());
        Importer importer = new Importer(store, (_, _) -> {}, true);
        importer.run(EntryLines.ofScan(new TextFile(new ByteArrayInputStream(text.getBytes(UTF_8)), UTF_8)));
        importer.flushIfLarge();
    }
}
