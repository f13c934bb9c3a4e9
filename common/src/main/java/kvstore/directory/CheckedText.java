package kvstore.directory;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.CorruptionException;
import kvstore.codec.Crc32c;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/**
 * Reads and writes small text files whose last line is a checksum:
 *
 * <pre>
 * crc32c 0x1A2B3C4D        of all lines before
 * </pre>
 */
public final class CheckedText {
    /** Matches a file's first word. A relocated copy of release 0.3.0 wrote its own package name there. */
    public static final String PRODUCT = "[\\w.$]+";

    private static final String LABEL = "crc32c ";
    private static final Pattern TEXT = Pattern.compile("(.*\n)" + LABEL + "(0x[0-9A-F]{8})\n", Pattern.DOTALL);

    private CheckedText() {}

    /** Returns the file contents for the given lines, with the checksum line appended. */
    public static byte[] encode(String lines) {
        return encode(lines, StandardCharsets.US_ASCII);
    }

    /** Like {@link #encode(String)}, for lines that need not be ASCII. {@link #decodeUtf8} reads them. */
    public static byte[] encodeUtf8(String lines) {
        return encode(lines, StandardCharsets.UTF_8);
    }

    private static byte[] encode(String lines, Charset charset) {
        return (lines + LABEL + checksum(lines.getBytes(charset)) + "\n").getBytes(charset);
    }

    /**
     * Verifies the checksum, and returns the text before it, which may be empty.
     *
     * @param advice the suggested action if the file is corrupt
     */
    public static String decodeUtf8(Path file, byte[] content, String advice) throws CorruptionException {
        String text = new String(content, StandardCharsets.UTF_8);
        String lines = text.substring(0, Math.max(0, text.lastIndexOf(LABEL)));
        if (!Arrays.equals(content, encodeUtf8(lines))) {
            throw new CorruptionException(
                    file, lines.length(), "a checksum of the lines before", "something else", advice);
        }
        return lines;
    }

    /** Reads a file. A file larger than {@code maxBytes} is reported as corrupt without being loaded. */
    public static String read(Disk disk, Path file, int maxBytes) throws IOException {
        long size = disk.size(file);
        if (size > maxBytes) {
            throw new CorruptionException(file, 0, "at most " + maxBytes + " bytes", size + " bytes");
        }
        byte[] bytes = new byte[(int) size];
        try (ReadFile in = disk.openRead(file)) {
            in.read(0, bytes, 0, bytes.length);
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /**
     * Verifies a file's checksum and matches its lines against a pattern.
     *
     * @param form the pattern of the lines before the checksum
     * @param expected a description of the pattern, for error messages
     * @throws CorruptionException if the lines do not match or the checksum is wrong
     */
    public static Matcher parts(Path file, String text, Pattern form, String expected) throws CorruptionException {
        Matcher whole = TEXT.matcher(text);
        Matcher parts = form.matcher(whole.matches() ? whole.group(1) : "");
        if (!parts.matches()) {
            throw new CorruptionException(file, 0, expected, "other bytes");
        }
        String checksum = checksum(whole.group(1).getBytes(StandardCharsets.ISO_8859_1));
        if (!whole.group(2).equals(checksum)) {
            throw new CorruptionException(file, whole.start(2), "checksum " + checksum, "checksum " + whole.group(2));
        }
        return parts;
    }

    private static String checksum(byte[] bytes) {
        return Crc32c.toString(new Crc32c().of(bytes, 0, bytes.length));
    }
}
