package kvstore.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/** Decoding of imports and shell scripts. The encoding is declared, by a byte order mark or the user, never guessed. */
public final class TextInput {
    private TextInput() {}

    /**
     * Returns a stream's text in UTF-8, without its byte order mark. UTF-8 input is not validated, because scripts and
     * the lines of {@code kv scan} may contain any bytes. For other invalid input, a read throws {@link
     * IllegalArgumentException}.
     *
     * @param unmarked the encoding of a stream that has no byte order mark
     */
    public static InputStream asUtf8(InputStream in, Charset unmarked) throws IOException {
        BOMInputStream bytes = BOMInputStream.builder()
                .setInputStream(in)
                .setByteOrderMarks(ByteOrderMark.UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
                .get();
        Charset charset = bytes.hasBOM() ? Charset.forName(bytes.getBOMCharsetName()) : unmarked;
        if (charset.equals(UTF_8)) {
            return bytes;
        }
        InputStream text = ReaderInputStream.builder()
                .setReader(new InputStreamReader(bytes, charset.newDecoder()))
                .setCharsetEncoder(UTF_8.newEncoder())
                .get();
        return new ProxyInputStream(text) {
            @Override
            protected void handleIOException(IOException e) throws IOException {
                if (e instanceof CharacterCodingException) {
                    // The decoder reads ahead, so the exact position is unknown.
                    throw new IllegalArgumentException("the text is not valid " + charset + ", here or further on", e);
                }
                throw e;
            }
        };
    }
}
