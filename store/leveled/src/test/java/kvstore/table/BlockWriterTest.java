package kvstore.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import kvstore.Compression;
import kvstore.compress.BlockCodec;
import kvstore.io.AppendFile;
import org.junit.jupiter.api.Test;

/** Tests block compression on increasingly random, and thus less compressible, data. */
class BlockWriterTest {
    private static final int VALUE_BYTES = 1024;

    private final BlockBuilder block = new BlockBuilder();
    private final Bytes file = new Bytes();

    @Test
    void blockIsCompressedOnlyIfThatSavesAnEighth() throws IOException {
        byte[] random = Tables.random(new Random(1), VALUE_BYTES);
        boolean exactly = false;
        for (int length = 0; length <= VALUE_BYTES; length++) {
            byte[] content = fill(Arrays.copyOf(Arrays.copyOf(random, length), VALUE_BYTES));
            byte[] packed = packed(content);
            int saved = content.length - packed.length;
            exactly |= saved == content.length / 8;

            assertThat(written())
                    .as("%d random bytes, of %d bytes %d are saved", length, content.length, saved)
                    .isEqualTo(saved >= content.length / 8 ? packed : content);
        }
        assertThat(exactly).as("once it was exactly an eighth").isTrue();
    }

    /** Fills the block with one entry and returns its uncompressed content. */
    private byte[] fill(byte[] value) throws IOException {
        byte[] key = Tables.bytes("key");
        block.clear();
        block.add(key, 0, key.length, 0, value, 0, value.length);
        block.finish(key, key.length);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.write(block.header(), 0, block.headerBytes());
        content.write(block.keys(), 0, block.keysBytes());
        content.write(block.values(), block.valuesOffset(), block.valuesBytes());
        return content.toByteArray();
    }

    private static byte[] packed(byte[] content) throws IOException {
        BlockCodec codec = BlockCodec.of(Compression.LZ4);
        byte[] packed = new byte[codec.maxCompressedBytes(content.length)];
        return Arrays.copyOf(packed, codec.compress(content, 0, content.length, packed, 0));
    }

    /** Writes the block and returns the stored bytes without the trailer. */
    private byte[] written() throws IOException {
        file.bytes.reset();
        TableOutput out = new TableOutput(file);
        int bytes = new BlockWriter(out, Compression.LZ4).write(block);
        out.flush();
        assertThat(file.size()).isEqualTo(bytes);
        return Arrays.copyOf(file.bytes.toByteArray(), bytes - TableFormat.TRAILER_BYTES);
    }

    private static final class Bytes implements AppendFile {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void append(byte[] array, int offset, int length) {
            bytes.write(array, offset, length);
        }

        @Override
        public long size() {
            return bytes.size();
        }

        @Override
        public void force() {}

        @Override
        public void close() {}
    }
}
