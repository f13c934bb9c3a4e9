package kvstore.cli.terminal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes bytes for safe display, and for tab-separated lines that can be parsed back.
 *
 * <p>{@link #visible} is for display: control characters and invalid UTF-8 become {@code \xNN}. {@link #field} is for
 * {@code key TAB value} lines: a backslash, a tab, a line feed and a carriage return become {@code \\}, {@code \t},
 * {@code \n} and {@code \r}, so that each entry is exactly one line. {@link #unfield} decodes both forms.
 */
public final class Escaping {
    /** Matches a line break or a tab. */
    static final String LAYOUT = "\\r?\\n|\\t";

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private static final EscapeTable FIELD = new EscapeTable(character -> switch (character) {
        case "\\" -> "\\\\";
        case "\t" -> "\\t";
        case "\n" -> "\\n";
        case "\r" -> "\\r";
        default -> character;
    });

    private Escaping() {}

    /** Escapes bytes for display on a terminal. */
    public static String visible(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length);
        for (int at = 0; at < bytes.length; ) {
            int length = printableLength(bytes, at);
            if (length == 0) {
                appendHex(text, bytes[at++]);
            } else {
                text.append(new String(bytes, at, length, StandardCharsets.UTF_8));
                at += length;
            }
        }
        return text.toString();
    }

    /** Escapes the control characters in a string, such as an argument or a file name. */
    public static String visible(String text) {
        return visible(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #visible(String)}, but keeps the matches of a pattern. */
    static String visibleExcept(Pattern kept, String text) {
        StringBuilder shown = new StringBuilder();
        int from = 0;
        for (Matcher match = kept.matcher(text); match.find(); from = match.end()) {
            shown.append(visible(text.substring(from, match.start()))).append(match.group());
        }
        return shown.append(visible(text.substring(from))).toString();
    }

    /** Like {@link #visible(String)}, but keeps line breaks and tabs, as in a stack trace. */
    public static String visibleLines(String text) {
        return visibleExcept(Pattern.compile(LAYOUT), text);
    }

    /**
     * Escapes bytes as one field of a tab-separated line. Bytes without an escape are copied unchanged.
     *
     * @param forTerminal whether to apply {@link #visible} as well
     * @return possibly the same array
     */
    public static byte[] field(byte[] bytes, boolean forTerminal) {
        byte[] field = FIELD.apply(bytes);
        return forTerminal ? visible(field).getBytes(StandardCharsets.UTF_8) : field;
    }

    /** Escapes the unprintable characters that JSON allows in its strings. The document's meaning does not change. */
    public static String json(String json) {
        StringBuilder escaped = new StringBuilder();
        int copied = 0;
        for (int at = 0; at < json.length(); at++) {
            if (json.charAt(at) >= 0x7F && !printable(json.codePointAt(at))) {
                escaped.append(json, copied, at);
                copied = at + Character.charCount(json.codePointAt(at));
                json.substring(at, copied).chars().forEach(c -> escaped.append("\\u" + HEX.toHexDigits((char) c)));
            }
        }
        return copied == 0 ? json : escaped.append(json, copied, json.length()).toString();
    }

    /**
     * Decodes an escaped field.
     *
     * @throws IllegalArgumentException if the field contains an invalid escape
     */
    public static byte[] unfield(byte[] field) {
        ByteBuffer bytes = ByteBuffer.allocate(field.length);
        int at = 0;
        while (at < field.length) {
            if (field[at] != '\\') {
                bytes.put(field[at++]);
                continue;
            }
            int escape = at + 1 < field.length ? field[at + 1] : 0;
            at += 2;
            switch (escape) {
                case '\\' -> bytes.put((byte) '\\');
                case 't' -> bytes.put((byte) '\t');
                case 'n' -> bytes.put((byte) '\n');
                case 'r' -> bytes.put((byte) '\r');
                case 'x' -> {
                    bytes.put((byte) hexByte(field, at));
                    at += 2;
                }
                default -> throw unknownEscape(field, at - 1);
            }
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /**
     * Returns a lower bound on the decoded length of a slice of a field. The slice may end within an escape.
     *
     * @param from the start index, inclusive
     * @param to the end index, exclusive
     */
    public static long leastBytes(byte[] field, int from, int to) {
        long bytes = 0;
        for (int at = from; at < to; at++) {
            bytes++;
            if (field[at] == '\\' && at + 1 < to) {
                at += switch (field[at + 1]) {
                    case 'x' -> 3; // length of 'x' plus two hex digits
                    case 'u' -> 5; // JSON: length of 'u' plus four hex digits
                    default -> 1;
                };
            }
        }
        return bytes;
    }

    private static int hexByte(byte[] field, int at) {
        if (at + 2 > field.length || !HexFormat.isHexDigit(field[at]) || !HexFormat.isHexDigit(field[at + 1])) {
            throw unknownEscape(field, at - 1);
        }
        return HexFormat.fromHexDigit(field[at]) << 4 | HexFormat.fromHexDigit(field[at + 1]);
    }

    private static IllegalArgumentException unknownEscape(byte[] field, int at) {
        String escape = at < field.length ? "\\" + visible(new byte[] {field[at]}) : "\\ at the end";
        return new IllegalArgumentException("unknown escape " + escape + "; a backslash itself is written \\\\");
    }

    /** Returns the length in bytes of the printable character at an index, or 0 if there is none. */
    private static int printableLength(byte[] bytes, int at) {
        int first = bytes[at];
        if (first >= 0) {
            return first < 0x20 || first == 0x7F ? 0 : 1;
        }
        int length = first >= (byte) 0xF0 ? 4 : first >= (byte) 0xE0 ? 3 : 2;
        if (at + length > bytes.length) {
            return 0;
        }
        byte[] character = new byte[length];
        System.arraycopy(bytes, at, character, 0, length);
        return Utf8.decode(character)
                        .filter(text -> text.codePointCount(0, text.length()) == 1)
                        .filter(text -> printable(text.codePointAt(0)))
                        .isPresent()
                ? length
                : 0;
    }

    /** C1 controls act like escape sequences, and format characters can reverse the text direction. */
    private static boolean printable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> false;
            case Character.FORMAT -> codePoint == 0x200C || codePoint == 0x200D; // ZWNJ and ZWJ
            default -> true;
        };
    }

    private static void appendHex(StringBuilder text, byte b) {
        text.append("\\x").append(HEX.toHexDigits(b));
    }
}
