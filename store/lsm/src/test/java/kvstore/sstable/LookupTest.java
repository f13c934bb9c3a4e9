package kvstore.sstable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.io.AppendFile;
import kvstore.repeat.TestData;
import kvstore.sorted.ReadCounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the search of a single run, which is written without an index so that its lengths can be invalid. */
class LookupTest {
    private static final int CHUNK = SsTableFormat.CHUNK_BYTES;

    @TempDir
    Path directory;

    private final ByteBuffer run = ByteBuffer.allocate(3 * CHUNK).order(ByteOrder.LITTLE_ENDIAN);
    private final Lookup lookup = Lookup.ofThread();

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void searchThatEndsInTheFirstChunkReadsOnlyThatChunk(String key) throws IOException {
        put("a", 1);
        put("c", 1);
        put("d", CHUNK);

        try (ChecksummedFile file = write()) {
            lookup.find(file, 0, run.position(), Tables.bytes(key));
        }

        assertThat(lookup.tally()).isEqualTo(new ReadCounts(1, 0, CHUNK));
    }

    /** After the long key, the value length is in the second chunk. */
    @ParameterizedTest
    @ValueSource(ints = {1, CHUNK})
    void laterEntryThatExtendsPastTheRunIsCorruption(int keyLength) throws IOException {
        String key = "b".repeat(keyLength);
        put("a", 1);
        put(key, 5);
        int valueLengthOffset = run.position() - 5 - SsTableFormat.LENGTH_BYTES;

        try (ChecksummedFile file = write()) {
            assertThatThrownBy(() -> lookup.find(file, 0, run.position() - 1, Tables.bytes(key)))
                    .isInstanceOfSatisfying(
                            CorruptionException.class,
                            e -> assertThat(e.offset()).isEqualTo(valueLengthOffset));
        }
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void searchesARunAtALargeOffset(long offset) throws IOException {
        put("a", 1);
        put("b", 2);
        long start = SsTableFormat.chunkStart(offset);
        long end = start + run.position();

        try (ChecksummedFile file = SparseTableFile.open(start, Arrays.copyOf(run.array(), run.position()))) {
            assertThat(lookup.find(file, start, end, Tables.bytes("b"))).hasSize(2);
            assertThat(lookup.find(file, start, end, Tables.bytes("c"))).isNull();
        }
    }

    @Test
    void findsBinaryKeysAndValues() throws IOException {
        NavigableMap<byte[], Optional<byte[]>> model = Tables.model();
        TestData.entries().forEach((key, value) -> model.put(key, Optional.of(value)));

        try (SsTable table = SsTable.open(Tables.DISK, Tables.write(directory.resolve("table"), model))) {
            for (Map.Entry<byte[], byte[]> entry : TestData.entries().entrySet()) {
                assertThat(table.get(entry.getKey())).isEqualTo(entry.getValue());
            }
        }
    }

    private void put(String key, int valueLength) {
        run.putInt(key.length()).put(Tables.bytes(key)).putInt(valueLength).put(new byte[valueLength]);
    }

    private ChecksummedFile write() throws IOException {
        Path file = directory.resolve("run");
        try (AppendFile out = Tables.DISK.create(file)) {
            ChunkWriter writer = new ChunkWriter(out);
            writer.write(run.array(), 0, run.position());
            writer.finish(new Footer(run.position(), 0));
        }
        return ChecksummedFile.open(Tables.DISK, file);
    }
}
