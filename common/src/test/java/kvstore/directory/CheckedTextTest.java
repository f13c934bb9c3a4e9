package kvstore.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.CorruptionException;
import org.junit.jupiter.api.Test;

class CheckedTextTest {
    private static final Path FILE = Path.of("NODE");
    private static final String ADVICE = "replace it";

    @Test
    void bothEncodingsAppendTheCrc32cOfAsciiText() {
        byte[] expected = "123456789crc32c 0xE3069283\n".getBytes(UTF_8);

        assertThat(CheckedText.encode("123456789")).isEqualTo(expected);
        assertThat(CheckedText.encodeUtf8("123456789")).isEqualTo(expected);
    }

    @Test
    void anyUtf8TextIsDecodedUnchanged() throws IOException {
        for (String text : List.of("", "no newline", "zone Z\u00fcrich \u6771\n", "crc32c 0x00000000\n")) {
            assertThat(CheckedText.decodeUtf8(FILE, CheckedText.encodeUtf8(text), ADVICE))
                    .isEqualTo(text);
        }
    }

    @Test
    void anEmptyFileIsCorrupt() {
        assertCorrupt(new byte[0]);
    }

    @Test
    void everyFlippedBitIsDetected() {
        byte[] intact = CheckedText.encodeUtf8("zone Z\u00fcrich\n");
        for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
            byte[] flipped = intact.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));

            assertCorrupt(flipped);
        }
    }

    private static void assertCorrupt(byte[] content) {
        assertThatThrownBy(() -> CheckedText.decodeUtf8(FILE, content, ADVICE))
                .isInstanceOf(CorruptionException.class)
                .hasMessageEndingWith(ADVICE);
    }
}
