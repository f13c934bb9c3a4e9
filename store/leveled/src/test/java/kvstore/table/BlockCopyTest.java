package kvstore.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.TableOptions;
import kvstore.io.AppendFile;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.MergingCursor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the copying of blocks that hold a single large value from one table to another. */
class BlockCopyTest {
    private static final TableOptions LZ4 = new TableOptions(TableOptions.MIN_BLOCK_BYTES, Compression.LZ4, 10);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void copiedTableEqualsOneThatIsWrittenFromScratch() throws IOException {
        Random random = new Random(Setting.seed());
        for (int round = 0; round < Sample.of(30, 300); round++) {
            NavigableMap<byte[], Optional<byte[]>> model = Tables.randomModel(random, 100);
            model.put(Tables.bytes("large"), Optional.of(new byte[100_000]));
            TableOptions before = Tables.randomOptions(random);
            TableOptions after = Tables.randomOptions(random);
            after = random.nextBoolean() ? after : after.withCompression(before.compression());
            Path source = Tables.rewrite(directory.resolve("source"), model, before);

            Path copy = copy(source, Tables.randomCacheBytes(random), after);

            assertThat(Files.mismatch(copy, Tables.rewrite(directory.resolve("expected"), model, after)))
                    .as("round %d, from %s to %s", round, before, after)
                    .isEqualTo(-1);
        }
    }

    @Test
    void longScanOffersItsStoredBlocksOnlyForTheSameCompression() throws IOException {
        try (BlockTable table = Tables.open(largeValues(), 0);
                EntryCursor merged = MergingCursor.ascending(List.of(table.ascending(KeyRange.all())))) {
            for (int i = 0; i < 5; i++) {
                assertThat(merged.next()).isTrue();
            }

            AscendingCursor origin = (AscendingCursor) merged.origin();
            assertThat(origin.packedBlock(Compression.LZ4)).isNotNull();
            assertThat(origin.packedBlock(Compression.ZSTD)).isNull();
        }
    }

    @Test
    void corruptBlockDoesNotGetANewChecksum() throws IOException {
        Path source = largeValues();
        byte[] bytes = Files.readAllBytes(source);
        bytes[bytes.length / 2] ^= 1;
        Files.write(source, bytes);

        assertThatThrownBy(() -> copy(source, 0, LZ4)).isInstanceOf(CorruptionException.class);
    }

    private Path largeValues() throws IOException {
        Random random = new Random(1);
        NavigableMap<byte[], Optional<byte[]>> model = Tables.model();
        for (int i = 0; i < 10; i++) {
            model.put(Tables.bytes("key" + i), Optional.of(Tables.random(random, 5000)));
        }
        return Tables.write(directory.resolve("source"), model, LZ4);
    }

    private Path copy(Path source, long cacheBytes, TableOptions options) throws IOException {
        Path copy = directory.resolve("copy");
        Files.deleteIfExists(copy);
        try (BlockTable table = Tables.open(source, cacheBytes);
                EntryCursor entries = table.ascending(KeyRange.all());
                AppendFile out = Tables.DISK.create(copy)) {
            BlockTableWriter writer = new BlockTableWriter(out, options, table.entries(), Tables.SMALL_GROUPS, null);
            while (entries.next()) {
                writer.add(entries);
            }
            writer.finish();
        }
        return copy;
    }
}
