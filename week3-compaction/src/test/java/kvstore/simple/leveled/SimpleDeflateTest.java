package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;

class SimpleDeflateTest {
    private static final byte[] REPETITIVE = bytes("user:1234=visit,".repeat(256));

    @Test
    void repetitiveBytesShrinkIntoOneZlibStream() throws IOException {
        byte[] compressed = Block.compress(REPETITIVE);

        assertThat(compressed.length).as("length of 4,096 compressed bytes").isLessThan(400);
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            assertThat(in.readAllBytes()).isEqualTo(REPETITIVE);
        }
    }

    @Test
    void anyBytesAreRestored() throws IOException {
        byte[] noise = new byte[100_000];
        new Random(1).nextBytes(noise);

        for (byte[] original : List.of(bytes("a"), REPETITIVE, noise, new byte[1 << 20])) {
            assertThat(Arrays.mismatch(Block.decompress(Block.compress(original)), original))
                    .as("first offset at which %,d restored bytes differ", original.length)
                    .isEqualTo(-1);
        }
    }

    @Test
    void incompleteStreamIsAnError() throws IOException {
        byte[] compressed = Block.compress(REPETITIVE);

        assertThatThrownBy(() -> Block.decompress(Arrays.copyOf(compressed, compressed.length / 2)))
                .isInstanceOf(IOException.class);
    }
}
