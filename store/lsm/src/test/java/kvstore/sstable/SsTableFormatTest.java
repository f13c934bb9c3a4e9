package kvstore.sstable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import kvstore.KeyRange;
import kvstore.repeat.PinnedFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SsTableFormatTest {
    /** The worked example of docs/formats/sstable.md. */
    private static final PinnedFields EXAMPLE = new PinnedFields("""
            05000000          entry apple: key length
            6170706c65        entry apple: key
            03000000          entry apple: value length
            726564            entry apple: value
            03000000          tombstone fig: key length
            666967            tombstone fig: key
            ffffffff          tombstone fig: value length
            04000000          entry plum: key length
            706c756d          entry plum: key
            00000000          entry plum: value length
            05000000          index of apple: key length
            6170706c65        index of apple: key
            0000000000000000  index of apple: offset
            03000000          index of fig: key length
            666967            index of fig: key
            1000000000000000  index of fig: offset
            04000000          index of plum: key length
            706c756d          index of plum: key
            1b00000000000000  index of plum: offset
            1aebb636          checksum of chunk 0
            00100000          chunk size
            f187bcf6          checksum of the chunk CRCs and the footer
            2700000000000000  footer: index offset
            03000000          footer: number of entries
            4b565354          footer: magic
            """);

    @TempDir
    Path directory;

    @Test
    void writesTheBytesOfTheWorkedExample() throws IOException {
        Path file = Tables.write(directory.resolve("table"), exampleModel());

        EXAMPLE.assertMatches(Files.readAllBytes(file));
    }

    @Test
    void readsTheBytesOfTheWorkedExample() throws IOException {
        Path file = directory.resolve("table");
        Files.write(file, EXAMPLE.bytes());

        try (SsTable table = SsTable.open(Tables.DISK, file)) {
            assertThat(Entries.of(table.ascending(KeyRange.all()))).isEqualTo(Entries.of(exampleModel()));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
    void readerBasedOnTheSpecReadsWrittenTables(long seed) throws IOException {
        NavigableMap<byte[], Optional<byte[]>> model = Tables.randomModel(new Random(seed), 400);

        Path file = Tables.write(directory.resolve("table"), model);

        assertThat(Entries.of(new IndependentTable(file).read()))
                .as("seed %d", seed)
                .isEqualTo(Entries.of(model));
    }

    @Test
    void fileSizeDeterminesTheChecksumOffset() {
        for (long checked = 0; checked < 5 * 4096; checked++) {
            long size = checked + 4 * ((checked + 4095) / 4096) + 24;

            assertThat(SsTableFormat.checkedBytes(size)).isEqualTo(checked);
        }
    }

    @Test
    void impossibleFileSizesAreInvalid() {
        assertThat(SsTableFormat.checkedBytes(23)).isEqualTo(-1);
        assertThat(SsTableFormat.checkedBytes(24)).isZero();
        assertThat(SsTableFormat.checkedBytes(28)).isEqualTo(-1);
        assertThat(SsTableFormat.checkedBytes(29)).isEqualTo(1);
        assertThat(SsTableFormat.checkedBytes(24 + 4100)).isEqualTo(4096);
        assertThat(SsTableFormat.checkedBytes(24 + 4104)).isEqualTo(-1);
        assertThat(SsTableFormat.checkedBytes(24 + 4105)).isEqualTo(4097);
    }

    static NavigableMap<byte[], Optional<byte[]>> exampleModel() {
        NavigableMap<byte[], Optional<byte[]>> model = Tables.model();
        model.put(Tables.bytes("apple"), Optional.of(Tables.bytes("red")));
        model.put(Tables.bytes("fig"), Optional.empty());
        model.put(Tables.bytes("plum"), Optional.of(new byte[0]));
        return model;
    }
}
