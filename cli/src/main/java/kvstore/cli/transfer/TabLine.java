package kvstore.cli.transfer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import kvstore.cli.terminal.Escaping;

/** The line format of {@code kv scan}: key, tab, value, each escaped by {@link Escaping#field}. */
public final class TabLine {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private TabLine() {}

    /** Encodes an entry, including the trailing line feed. */
    public static byte[] encode(byte[] key, byte[] value, boolean forTerminal) {
        byte[] left = Escaping.field(key, forTerminal);
        byte[] right = Escaping.field(value, forTerminal);
        if (isMisreadAtTheStart(left)) {
            left = firstEscaped(left);
        }
        byte[] line = Arrays.copyOf(left, left.length + 1 + right.length + 1);
        line[left.length] = '\t';
        System.arraycopy(right, 0, line, left.length + 1, right.length);
        line[line.length - 1] = '\n';
        return line;
    }

    /** Any line may end up first in a file, where an import strips a byte order mark, and takes a brace for JSON. */
    private static boolean isMisreadAtTheStart(byte[] key) {
        if (key.length == 0 || (key[0] > 0 && key[0] != '{')) {
            return false;
        }
        String start = new String(key, 0, Math.min(key.length, 4), StandardCharsets.ISO_8859_1);
        return start.startsWith("{")
                || start.startsWith("\u00EF\u00BB\u00BF")
                || start.startsWith("\u00FF\u00FE")
                || start.startsWith("\u00FE\u00FF")
                || start.equals("\0\0\u00FE\u00FF");
    }

    private static byte[] firstEscaped(byte[] field) {
        byte[] escape = ("\\x" + HEX.toHexDigits(field[0])).getBytes(StandardCharsets.US_ASCII);
        byte[] escaped = Arrays.copyOf(escape, escape.length + field.length - 1);
        System.arraycopy(field, 1, escaped, escape.length, field.length - 1);
        return escaped;
    }

    /**
     * Parses a line. A trailing carriage return is part of the line ending, because one in a value is escaped as {@code
     * \r}.
     *
     * @throws IllegalArgumentException if the line is malformed; the message gives the reason
     */
    static ImportEntry decode(byte[] line) {
        int end = line[line.length - 1] == '\r' ? line.length - 1 : line.length;
        int tab = indexOf('\t', line, end);
        if (tab == end || indexOf('\r', line, end) < end) {
            throw new IllegalArgumentException("this is not key, tab, value and a line feed, as 'kv scan' writes them;"
                    + " for a table or JSON lines, leave out --format lines");
        }
        return new ImportEntry(
                Escaping.unfield(Arrays.copyOf(line, tab)), Escaping.unfield(Arrays.copyOfRange(line, tab + 1, end)));
    }

    /** Returns the first index of a character, or {@code end} if it does not occur before that. */
    static int indexOf(char wanted, byte[] line, int end) {
        int at = 0;
        while (at < end && line[at] != wanted) {
            at++;
        }
        return at;
    }
}
