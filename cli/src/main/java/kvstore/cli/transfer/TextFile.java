package kvstore.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.regex.Pattern;
import kvstore.cli.terminal.TextInput;
import org.apache.commons.io.input.BoundedInputStream;

/** One pass over an import file, as a UTF-8 stream, decompressed if it begins like gzip. The caller closes the underlying stream. */
public final class TextFile {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int HEAD_BYTES = 1 << 10;
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};

    /** A brace alone is not enough: the keys of a table may begin with a hash tag. */
    private static final Pattern JSON = Pattern.compile("\\s*(\\[\\s*)?\\{\\s*(\"|$)");

    private final BoundedInputStream file;
    private final InputStream text;

    /** @param encoding the encoding of a text that has no byte order mark */
    public TextFile(InputStream in, Charset encoding) throws IOException {
        PushbackInputStream peeked = new PushbackInputStream(in, GZIP_MAGIC.length);
        byte[] head = peeked.readNBytes(GZIP_MAGIC.length);
        peeked.unread(head);
        file = BoundedInputStream.builder().setInputStream(peeked).get();
        InputStream bytes = Arrays.equals(head, GZIP_MAGIC) ? new WholeGzip(file, BUFFER_BYTES) : file;
        text = new BufferedInputStream(TextInput.asUtf8(bytes, encoding), BUFFER_BYTES);
    }

    /** Returns whether the text begins with a JSON object, or an array of them. Consumes no input. */
    public boolean isJson() throws IOException {
        text.mark(HEAD_BYTES);
        String head = new String(text.readNBytes(HEAD_BYTES), ISO_8859_1);
        text.reset();
        return isJson(head);
    }

    /** Returns whether a text begins with a JSON object, or an array of them. */
    public static boolean isJson(String text) {
        return JSON.matcher(text).lookingAt();
    }

    /**
     * Returns the exception for input that is not UTF-8 text.
     *
     * @param what the invalid input, such as {@code the line}
     */
    public static IllegalArgumentException notUtf8(String what) {
        return new IllegalArgumentException(what + " is not UTF-8 text; name its encoding, such as --encoding"
                + " windows-1252 for most Excel files or --encoding UTF-16LE; unpack an archive, and save a workbook"
                + " or a database as CSV");
    }

    /** The bytes of the text, in UTF-8. */
    public InputStream text() {
        return text;
    }

    /** Returns the number of bytes read from the file, before decompression. */
    public long bytesRead() {
        return file.getCount();
    }
}
