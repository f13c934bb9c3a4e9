package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import kvstore.CorruptionException;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import org.junit.jupiter.api.Test;

@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
class SimpleChunkReadTest {
    private static final byte[] CONTENTS = SimpleChunkWriteTest.randomBytes(13_000);

    @Test
    void anyRangeIsReadBack() throws IOException {
        ChunkInput input = inputOf(SimpleChunkWriteTest.fileOf(CONTENTS, 500));

        for (int[] range : new int[][] {{0, 4}, {4094, 4}, {4096, 4096}, {1, 12_999}, {12_999, 1}, {13_000, 0}}) {
            ByteBuffer read = input.read(range[0], range[1]);
            assertThat(read)
                    .as("%d bytes at %d", range[1], range[0])
                    .isEqualTo(ByteBuffer.wrap(CONTENTS, range[0], range[1]));
            assertThat(read.order()).isEqualTo(ByteOrder.LITTLE_ENDIAN);
        }
    }

    @Test
    void flippedBitFailsOnlyTheReadsOfItsChunk() throws IOException {
        ChunkInput input = inputOf(flipped(SimpleChunkWriteTest.fileOf(CONTENTS, 500), 8000));

        assertThat(input.read(0, 4096).remaining()).isEqualTo(4096);
        assertThatThrownBy(() -> input.read(4095, 2)).isInstanceOf(CorruptionException.class);
    }

    @Test
    void offsetsBeyondTwoGibibytesAreRead() throws IOException {
        ChunkInput input = new ChunkInput(new HugeFile(), DATA);

        assertThat(input.read((1L << 31) + 4094, 4).getInt()).isZero();
    }

    private static ChunkInput inputOf(byte[] file) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Path path = write(disk, "chunks", file);
        return new ChunkInput(disk.openRead(path), path);
    }

    /** A valid file with 2.3 GiB of zeros, of which only the checksums and the tail are in memory. */
    private static final class HugeFile implements ReadFile {
        private static final int CHUNKS = 600_000;
        private static final long ZEROS = 4096L * CHUNKS;

        private final ByteBuffer end = Bytes.allocate(4 * CHUNKS + 24);

        HugeFile() {
            Collections.nCopies(CHUNKS, Bytes.checksum(new byte[4096])).forEach(end::putInt);
            end.putInt(4096);
            end.putInt(Bytes.checksum(Arrays.copyOf(end.array(), end.position()), new byte[16]));
        }

        @Override
        public void read(long position, byte[] into, int offset, int length) {
            assertThat(position).as("file offset").isGreaterThan(Integer.MAX_VALUE);
            if (position >= ZEROS) {
                end.get((int) (position - ZEROS), into, offset, length);
            } else {
                Arrays.fill(into, offset, offset + length, (byte) 0);
            }
        }

        @Override
        public long size() {
            return ZEROS + end.capacity();
        }

        @Override
        public void close() {}
    }
}
