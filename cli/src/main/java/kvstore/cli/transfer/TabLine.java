package kvstore.cli.transfer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import kvstore.cli.terminal.Escaping;

/**
 * The tab-separated format of an entry: key, tab, value, each escaped by {@link Escaping#field}. If an import would
 * misread a line, for example as JSON or as a compressed file, its first byte is escaped as {@code \xNN}.
 */
public final class TabLine {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private TabLine() {}

    /** Encodes an entry, including the trailing line feed. */
    public static byte[] encode(byte[] key, byte[] value, boolean forTerminal) {
        byte[] left = Escaping.field(key, forTerminal);
        byte[] right = Escaping.field(value, forTerminal);
        if (SpreadsheetHeuristics.isQuotedCell(right, 0, right.length)) {
            right = firstEscaped(right);
        }
        byte[] line = joined(left, right);
        return isMistaken(line, left.length) ? joined(firstEscaped(left), right) : line;
    }

    private static byte[] joined(byte[] left, byte[] right) {
        byte[] line = Arrays.copyOf(left, left.length + 1 + right.length + 1);
        line[left.length] = '\t';
        System.arraycopy(right, 0, line, left.length + 1, right.length);
        line[line.length - 1] = '\n';
        return line;
    }

    private static boolean isMistaken(byte[] line, int keyBytes) {
        return JsonLine.mayBegin(line)
                || SpreadsheetHeuristics.isQuotedCell(line, 0, keyBytes)
                || !TextFile.mayBeginWith(line);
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
        int tab = indexOfTab(line);
        if (tab < 0) {
            throw new IllegalArgumentException(
                    JsonLine.beginsArray(line)
                            ? "a JSON array; put each object on a line of its own: jq -c '.[]' FILE | kv import -"
                            : "neither a JSON object nor key, tab, value; for a CSV file, choose the columns: --key"
                                    + " COLUMN --value COLUMN");
        }
        int end = line.length > tab + 1 && line[line.length - 1] == '\r' ? line.length - 1 : line.length;
        return new ImportEntry(
                Escaping.unfield(Arrays.copyOf(line, tab)), Escaping.unfield(Arrays.copyOfRange(line, tab + 1, end)));
    }

    /** Returns the index of the first tab, or -1. */
    static int indexOfTab(byte[] line) {
        for (int at = 0; at < line.length; at++) {
            if (line[at] == '\t') {
                return at;
            }
        }
        return -1;
    }
}
