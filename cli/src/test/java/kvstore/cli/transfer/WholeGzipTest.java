package kvstore.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.input.BoundedInputStream;
import org.junit.jupiter.api.Test;

class WholeGzipTest {

    @Test
    void endOfTheFileIsFoundWhereverTheBufferEnds() throws IOException {
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        for (int length : new int[] {100, 0, 300, 0}) {
            try (GZIPOutputStream member = new GZIPOutputStream(members)) {
                member.write(new byte[length]);
            }
        }
        byte[] file = members.toByteArray();

        for (int bufferBytes = 1; bufferBytes <= file.length + 1; bufferBytes++) {
            int size = bufferBytes;
            assertThat(read(file, size)).as("a buffer of %d bytes", size).hasSize(400);
            assertThatIOException().isThrownBy(() -> read(Arrays.copyOf(file, file.length + 1), size));
        }
    }

    private static byte[] read(byte[] file, int bufferBytes) throws IOException {
        try (WholeGzip in = new WholeGzip(
                BoundedInputStream.builder()
                        .setInputStream(new ByteArrayInputStream(file))
                        .get(),
                bufferBytes)) {
            return in.readAllBytes();
        }
    }
}
