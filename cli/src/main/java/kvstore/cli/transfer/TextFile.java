package kvstore.cli.transfer;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import kvstore.cli.terminal.ByteOrderMark;
import kvstore.cli.terminal.Utf8Input;

/**
 * An import file as a UTF-8 stream, with gzip decompressed and the byte order mark removed. Other container formats and
 * undeclared encodings are rejected before any entry is read.
 */
public final class TextFile {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int HEAD_BYTES = 1 << 12;

    /** The possible first bytes of a byte order mark or a {@link BinaryFormat} other than tar. */
    private static final String SPECIAL = "\0\u001F(*7BPRS\u00D0\u00EF\u00FD\u00FE\u00FF";

    private final CountedInput file;
    private final InputStream text;

    private TextFile(CountedInput file, InputStream text) {
        this.file = file;
        this.text = text instanceof BufferedInputStream ? text : new BufferedInputStream(text, BUFFER_BYTES);
    }

    /**
     * Opens a file, detecting its format from the first bytes.
     *
     * @param name the file name as the user gave it
     * @param encoding the text's encoding; empty for UTF-8 or the encoding of its byte order mark
     * @throws IllegalArgumentException if the file cannot be read as text; the message suggests an action
     */
    public static TextFile open(InputStream in, String name, Optional<Charset> encoding) throws IOException {
        CountedInput file = new CountedInput(in);
        InputStream text = new BufferedInputStream(file, BUFFER_BYTES);
        if (BinaryFormat.of(head(text, HEAD_BYTES)).equals(Optional.of(BinaryFormat.GZIP))) {
            text = new BufferedInputStream(new GzipInput(text), BUFFER_BYTES);
        }
        byte[] head = head(text, HEAD_BYTES);
        Optional<BinaryFormat> packed = BinaryFormat.of(head);
        if (packed.isPresent()) {
            throw packed.get().refusal(name);
        }
        return new TextFile(file, encoding.isPresent() ? decode(text, encoding.get()) : decode(text, head));
    }

    private static InputStream decode(InputStream text, Charset encoding) throws IOException {
        return ByteOrderMark.decode(new Utf8Input(text, encoding));
    }

    private static InputStream decode(InputStream text, byte[] head) throws IOException {
        if (TextEncoding.isUnmarkedUtf16(head)) {
            throw new IllegalArgumentException("the file looks like UTF-16 without a byte order mark; if it is, use"
                    + " --encoding UTF-16LE or UTF-16BE");
        }
        return TextEncoding.isMarked(head) ? ByteOrderMark.decode(text) : text;
    }

    /**
     * Returns the first bytes of a stream without consuming them.
     *
     * @param text must support {@code mark}
     * @param most the maximum number of bytes
     */
    public static byte[] head(InputStream text, int most) throws IOException {
        byte[] head = new byte[most];
        int length = 0;
        text.mark(most);
        try {
            for (int read = 0; read >= 0 && length < most; length += Math.max(0, read)) {
                read = text.read(head, length, most - length);
            }
        } catch (IllegalArgumentException e) {
            // The error recurs when reading reaches this position, after the earlier entries have been read.
        }
        text.reset();
        return Arrays.copyOf(head, length);
    }

    /**
     * Returns whether a file that begins with this line would be read as plain text. Has a fast path, because a scan
     * calls it for every line.
     */
    static boolean mayBeginWith(byte[] line) {
        boolean isPlain = line.length < BinaryFormat.HEAD_BYTES && SPECIAL.indexOf(line[0] & 0xFF) < 0 && line[1] != 0;
        return isPlain
                || (BinaryFormat.of(line).isEmpty()
                        && ByteOrderMark.of(line).isEmpty()
                        && !TextEncoding.isUnmarkedUtf16(line));
    }

    /**
     * Returns the exception for invalid UTF-8 in a file whose encoding was not specified.
     *
     * @param what the invalid input, such as {@code the line}
     */
    public static IllegalArgumentException notUtf8(String what) {
        return new IllegalArgumentException(
                what + " is not UTF-8; name the encoding, which is --encoding windows-1252 for most Excel files,"
                        + " or convert the file: iconv -f WINDOWS-1252 -t UTF-8 FILE | kv import -");
    }

    /** Returns the next bytes of the text as one character each, without consuming them. */
    public String peek(int maxBytes) throws IOException {
        return new String(head(text, maxBytes), StandardCharsets.ISO_8859_1);
    }

    /** The bytes of the text, in UTF-8. */
    public InputStream text() {
        return text;
    }

    /** Returns the number of bytes read from the file, before decompression. */
    public long bytesRead() {
        return file.count();
    }
}
