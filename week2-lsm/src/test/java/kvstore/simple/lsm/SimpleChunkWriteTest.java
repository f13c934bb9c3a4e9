package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import org.junit.jupiter.api.Test;

@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
class SimpleChunkWriteTest {
    static final byte[] FOOTER = bytes("a 16-byte footer");

    @Test
    void fileHasOneChecksumPerChunkHoweverTheWritesAreSplit() throws IOException {
        for (int length : new int[] {1, 4095, 4097, 20_000}) {
            for (int piece : new int[] {1, 1000, length}) {
                assertLayout(length, piece);
            }
        }
    }

    @Test
    void lastChunkIsNeverEmpty() throws IOException {
        assertLayout(0, 1);
        assertLayout(8192, 4096);
    }

    private static void assertLayout(int length, int piece) throws IOException {
        byte[] contents = randomBytes(length);
        ByteBuffer file = Bytes.wrap(fileOf(contents, piece));

        assertThat(file.remaining())
                .as("file size for %d bytes", length)
                .isEqualTo(length + (length + 4095) / 4096 * 4 + 24);
        assertThat(Arrays.mismatch(Bytes.take(file, length), contents))
                .as("first wrong offset")
                .isEqualTo(-1);
        for (int at = 0; at < length; at += 4096) {
            byte[] chunk = Arrays.copyOfRange(contents, at, Math.min(length, at + 4096));
            assertThat(file.getInt()).as("checksum of the chunk at %d", at).isEqualTo(Bytes.checksum(chunk));
        }
        assertThat(file.getInt()).as("chunk size").isEqualTo(4096);
        byte[] block = Arrays.copyOfRange(file.array(), length, file.position());
        assertThat(file.getInt()).as("checksum of the tail").isEqualTo(Bytes.checksum(block, FOOTER));
        assertThat(Bytes.take(file, 16)).isEqualTo(FOOTER);
    }

    static byte[] randomBytes(int length) {
        byte[] contents = new byte[length];
        new Random(length).nextBytes(contents);
        return contents;
    }

    static byte[] fileOf(byte[] contents, int piece) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        directory(disk).publish("chunks", file -> {
            ChunkOutput out = new ChunkOutput(file);
            for (int at = 0; at < contents.length; at += piece) {
                assertThat(out.position()).isEqualTo(at);
                out.write(Arrays.copyOfRange(contents, at, Math.min(contents.length, at + piece)));
            }
            out.finish(FOOTER);
        });
        return disk.bytesOf(DATA.resolve("chunks"));
    }
}
