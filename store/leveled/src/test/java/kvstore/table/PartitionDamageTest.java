package kvstore.table;

import static kvstore.table.PartitionedTableTest.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.repeat.Sample;
import kvstore.sorted.EntryCursor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Corrupts the parts that only format 3 has, in a table of three partitions, each in a group of its own. */
class PartitionDamageTest {
    private static final int PARTITION = TableFormat.PARTITION_BLOCKS;
    private static final int KEYS = 2 * PARTITION + 3;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private final NavigableMap<byte[], Optional<byte[]>> model = PartitionedTableTest.model(KEYS);
    private final List<PartitionHandle> partitions = new ArrayList<>();
    private final List<Long> pageOffsets = new ArrayList<>();
    private Path file = Path.of("");
    private byte[] sound = new byte[0];

    @BeforeEach
    void writeTheTable() throws IOException {
        file = Tables.write(directory.resolve("table"), model, Tables.SMALL_BLOCKS.withCompression(Compression.LZ4), 1);
        sound = Files.readAllBytes(file);
        try (BlockTable table = Tables.open(file, 0)) {
            for (int i = 0; i < table.root().partitions(); i++) {
                partitions.add(table.root().handle(i));
                pageOffsets.add(table.root().pageOffset(table.root().groupOf(i), i));
            }
        }
    }

    @Test
    void everyChangedByteIsFoundByBothChecksAndNeverReadAsData() throws IOException {
        for (int at : Sample.oneIn(7, sound.length)) {
            if (partitions.stream()
                    .anyMatch(partition -> at >= partition.blocksOffset() && at < partition.blocksEnd())) {
                continue;
            }
            Files.write(file, flipped(at));

            assertThatThrownBy(() -> BlockTableVerifier.verify(Tables.DISK, file))
                    .as("byte %d", at)
                    .isInstanceOf(CorruptionException.class);
            assertThatThrownBy(() -> BlockTableVerifier.verifyChecksums(Tables.DISK, file, bytes -> {}))
                    .as("byte %d", at)
                    .isInstanceOf(CorruptionException.class);
            assertThatThrownBy(this::getAll).as("byte %d", at).isInstanceOf(CorruptionException.class);
            assertThat(described()).anyMatch(line -> line.startsWith("verdict: damaged"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void errorIdentifiesTheCorruptPartAndOthersStayReadable(boolean inFilter) throws IOException {
        long offset = inFilter ? pageOffsets.get(1) : partitions.get(1).offset();
        Files.write(file, flipped((int) offset + 5));

        try (BlockTable table = Tables.open(file, 1 << 20)) {
            for (int again = 0; again < 2; again++) {
                assertThatThrownBy(() -> table.get(key(PARTITION)))
                        .isInstanceOfSatisfying(CorruptionException.class, e -> {
                            assertThat(e.file()).isEqualTo(file);
                            assertThat(e.offset()).isEqualTo(offset);
                        });
            }
            assertThat(table.get(key(PARTITION - 1))).isNotNull();
            assertThat(table.get(key(2 * PARTITION))).isNotNull();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void scanNeverSkipsACorruptPartition(boolean ascending) throws IOException {
        Files.write(file, flipped((int) partitions.get(1).offset()));

        try (BlockTable table = Tables.open(file, 1 << 20);
                EntryCursor cursor = ascending ? table.ascending(KeyRange.all()) : table.descending(KeyRange.all())) {
            for (int i = 0; i < (ascending ? PARTITION : KEYS - 2 * PARTITION); i++) {
                assertThat(cursor.next()).isTrue();
            }
            assertThatThrownBy(cursor::next).isInstanceOf(CorruptionException.class);
            assertThatThrownBy(cursor::next).isInstanceOf(CorruptionException.class);
        }
    }

    @Test
    void swappedFiltersAreRejected() throws IOException {
        int one = pageOffsets.get(0).intValue();
        int other = pageOffsets.get(1).intValue();
        int length = PARTITION * 10 / Byte.SIZE;
        byte[] damaged = sound.clone();
        System.arraycopy(sound, one, damaged, other, length);
        System.arraycopy(sound, other, damaged, one, length);
        Files.write(file, damaged);

        assertThatThrownBy(this::getAll).isInstanceOf(CorruptionException.class);
    }

    @Test
    void forgedDirectoryOrTopIndexThrowsOnlyCorruptionException() throws IOException {
        TableFooter footer = footer();
        for (int at = (int) footer.filterOffset(); at < footer.propertiesOffset(); at++) {
            for (int mask : new int[] {0x10, 0x80}) {
                byte[] forged = sound.clone();
                forged[at] ^= (byte) mask;
                Files.write(file, rechecked(forged));

                assertThatThrownBy(() -> BlockTableVerifier.verify(Tables.DISK, file))
                        .as("byte %d, mask %d", at, mask)
                        .isInstanceOf(CorruptionException.class);
                assertThat(described()).anyMatch(line -> line.startsWith("verdict: damaged"));
            }
        }
    }

    @Test
    void inspectorShowsTheBlocksAroundACorruptPartition() throws IOException {
        Files.write(file, flipped((int) partitions.get(1).offset()));

        List<String> lines = described();

        assertThat(lines.get(0)).isEqualTo("sorted table, format 3");
        assertThat(lines).filteredOn(line -> line.startsWith("block: ")).hasSize(KEYS - PARTITION);
    }

    private void getAll() throws IOException {
        try (BlockTable table = Tables.open(file, 1 << 20)) {
            for (byte[] key : model.keySet()) {
                assertThat(Optional.ofNullable(table.get(key))).hasValue(Arrays.copyOf(key, 256));
            }
        }
    }

    private List<String> described() throws IOException {
        List<String> lines = new ArrayList<>();
        BlockTableInspector.describe(Tables.DISK, file, lines::add);
        return lines;
    }

    private byte[] flipped(int at) {
        byte[] damaged = sound.clone();
        damaged[at] ^= (byte) (1 << (at % Byte.SIZE));
        return damaged;
    }

    private TableFooter footer() {
        return TableFooter.decode(Arrays.copyOfRange(sound, sound.length - TableFormat.FOOTER_BYTES, sound.length));
    }

    /** Makes the footer's checksums match a changed directory or top-level index. */
    private byte[] rechecked(byte[] forged) {
        TableFooter footer = footer();
        byte[] end = footer.encode();
        LittleEndian.putInt(
                end, TableFormat.FOOTER_FILTER_CHECKSUM, checksum(forged, footer.filterOffset(), footer.indexOffset()));
        LittleEndian.putInt(
                end,
                TableFormat.FOOTER_INDEX_CHECKSUM,
                checksum(forged, footer.indexOffset(), footer.propertiesOffset()));
        LittleEndian.putInt(end, TableFormat.FOOTER_CHECKSUM, TableFooter.checksum(end));
        System.arraycopy(end, 0, forged, forged.length - end.length, end.length);
        return forged;
    }

    private static int checksum(byte[] bytes, long from, long to) {
        return new Crc32c().of(bytes, (int) from, (int) (to - from));
    }
}
