package kvstore.cli.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextInputTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void markedTextIsReadWhateverItsLength(String charset) throws IOException {
        for (String text : new String[] {"", "a", "PUT a 1\r\n", "Ÿ🔑".repeat(10_000)}) {
            byte[] marked = ("\uFEFF" + text).getBytes(Charset.forName(charset));

            assertThat(decode(new ByteArrayInputStream(marked)).readAllBytes()).isEqualTo(text.getBytes(UTF_8));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "PUT a 1\n", "\u00EF\u00BB", "\u00FF", "\u0000\u0000\u00FE"})
    void bytesWithoutAMarkStayAsTheyAre(String latin1) throws IOException {
        byte[] bytes = latin1.getBytes(ISO_8859_1);

        assertThat(decode(new ByteArrayInputStream(bytes)).readAllBytes()).isEqualTo(bytes);
    }

    @Test
    void detectionReadsNoFurtherThanAPossibleMark() throws IOException {
        InputStream in = new ByteArrayInputStream("GET a\n".getBytes(UTF_8));

        decode(in);
        assertThat(in.available()).as("bytes that are left").isEqualTo(2);
    }

    @Test
    void unpairedSurrogateIsMalformed() {
        byte[] halfAPair = Arrays.copyOf("\uFEFFab".getBytes(UTF_16LE), 8);
        halfAPair[7] = (byte) 0xD8;

        assertThatThrownBy(() -> decode(new ByteArrayInputStream(halfAPair)).readAllBytes())
                .hasMessage("the text is not valid UTF-16LE, here or further on");
    }

    @Test
    void textThatEndsWithinACharacterIsMalformed() throws IOException {
        byte[] text = Arrays.copyOf("\uFEFFab".getBytes(UTF_16BE), 5);

        InputStream in = decode(new ByteArrayInputStream(text));
        assertThatThrownBy(in::readAllBytes).isInstanceOf(IllegalArgumentException.class);
    }

    private static InputStream decode(InputStream in) throws IOException {
        return TextInput.asUtf8(in, UTF_8);
    }
}
