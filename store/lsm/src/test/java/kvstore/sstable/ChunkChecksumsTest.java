package kvstore.sstable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import kvstore.CorruptionException;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests chunk checksums on arbitrary bytes. Only the end of the table format is involved. */
class ChunkChecksumsTest {
    private static final int CHUNK = 4096;
    private static final int BUFFER = 16 * CHUNK;

    /** Exceeds both the writer's initial capacity and its buffer. The last chunk is partial. */
    private static final int CHUNKS = 150;

    private static final int LENGTH = CHUNKS * CHUNK - 1234;

    @TempDir
    Path directory;

    private final byte[] bytes = Tables.random(new Random(1), LENGTH);
    private Path file = Path.of("");

    /**
     * All lengths fit in the buffer. With a longer one, a faulty writer that never drains the buffer would hang the
     * test.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 10, CHUNK, BUFFER - 1, BUFFER})
    void dataWithinTheBufferSizeIsWrittenOnceWithChunkChecksums(int length) throws IOException {
        write(length);

        assertChecksums(length);
    }

    @Test
    void dataLargerThanTheBufferIsWrittenWithChunkChecksums() throws IOException {
        write(LENGTH);

        assertChecksums(LENGTH);
    }

    @Test
    void anyChunkCanBeReadToAnyArrayOffset() throws IOException {
        write(LENGTH);
        try (ChecksummedFile chunks = ChecksummedFile.open(Tables.DISK, file)) {
            assertThat(read(chunks, 0, LENGTH)).isEqualTo(bytes);
            assertThat(read(chunks, 3 * CHUNK, 2 * CHUNK)).isEqualTo(Arrays.copyOfRange(bytes, 3 * CHUNK, 5 * CHUNK));
            assertThat(read(chunks, (CHUNKS - 2) * CHUNK, LENGTH - (CHUNKS - 2) * CHUNK))
                    .isEqualTo(Arrays.copyOfRange(bytes, (CHUNKS - 2) * CHUNK, LENGTH));
        }
    }

    @Test
    void changedByteIsDetectedInEveryChunk() throws IOException {
        write(LENGTH);
        byte[] written = Files.readAllBytes(file);
        for (int i = 0; i < CHUNKS; i++) {
            byte[] damaged = written.clone();
            damaged[i * CHUNK + i] ^= 1;
            Files.write(file, damaged);

            int chunk = i;
            try (ChecksummedFile chunks = ChecksummedFile.open(Tables.DISK, file)) {
                assertThatThrownBy(() -> read(chunks, 0, LENGTH))
                        .as("with a change in chunk %d", i)
                        .isInstanceOfSatisfying(
                                CorruptionException.class,
                                e -> assertThat(e.offset()).isEqualTo(chunk * (long) CHUNK));
            }
        }
    }

    @Test
    void readErrorIsNotReportedAsCorruption() throws IOException {
        write(LENGTH);
        try (ChecksummedFile chunks = ChecksummedFile.open(zerosAndAnErrorLater(), file)) {
            assertThatThrownBy(() -> read(chunks, 0, CHUNK))
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(CorruptionException.class)
                    .hasMessage("could not be read");
        }
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void chunkAtALargeOffsetIsVerified(long offset) throws IOException {
        long start = SsTableFormat.chunkStart(offset);
        byte[] chunk = Arrays.copyOf(bytes, CHUNK);
        byte[] found = new byte[CHUNK];

        try (ChecksummedFile chunks = SparseTableFile.open(start, chunk)) {
            chunks.read(start, found, 0, CHUNK, new Crc32c());
        }

        assertThat(found).isEqualTo(chunk);
    }

    private void write(int length) throws IOException {
        file = directory.resolve("chunks");
        try (AppendFile out = Tables.DISK.create(file)) {
            ChunkWriter writer = new ChunkWriter(out);
            int first = Math.min(5, length);
            writer.write(bytes, 0, first);
            writer.write(bytes, first, length - first);
            assertThat(writer.position()).isEqualTo(length);
            writer.finish(new Footer(length, 0));
        }
    }

    private void assertChecksums(int length) throws IOException {
        int chunks = (length + CHUNK - 1) / CHUNK;
        byte[] written = Files.readAllBytes(file);
        assertThat(written.length)
                .as("size of the file: data, one checksum per chunk, and the tail")
                .isEqualTo(length + chunks * Integer.BYTES + SsTableFormat.TAIL_BYTES);
        assertThat(Arrays.mismatch(written, 0, length, bytes, 0, length))
                .as("offset of the first wrong data byte")
                .isEqualTo(-1);
        for (int i = 0; i < chunks; i++) {
            CRC32C crc = new CRC32C();
            crc.update(bytes, i * CHUNK, Math.min(CHUNK, length - i * CHUNK));
            assertThat(LittleEndian.getInt(written, length + i * Integer.BYTES))
                    .as("checksum of chunk %d", i)
                    .isEqualTo((int) crc.getValue());
        }
    }

    private static byte[] read(ChecksummedFile chunks, int from, int length) throws IOException {
        byte[] array = new byte[length + 100];
        chunks.read(from, array, 100, length, new Crc32c());
        return Arrays.copyOfRange(array, 100, array.length);
    }

    /** Returns a disk that reads chunks as zeros, like an unreadable page, and reports the error only when checked. */
    private static Disk zerosAndAnErrorLater() {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (disk, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("openRead");
                    return new Unreadable(Tables.DISK.openRead((Path) arguments[0]));
                });
    }

    private record Unreadable(ReadFile file) implements ReadFile {
        @Override
        public void read(long position, byte[] bytes, int offset, int length) throws IOException {
            if (position >= LENGTH) {
                file.read(position, bytes, offset, length);
            }
        }

        @Override
        public void checkReadable() throws IOException {
            throw new IOException("could not be read");
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
