package kvstore.codec;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Formats bytes as readable text that is safe to print on a terminal. Printable UTF-8 is kept. Everything else,
 * including control characters and the backslash, is escaped as {@code \xNN}, so different bytes never produce the same
 * text.
 */
public final class Printable {
    private static final int ABBREVIATED_BYTES = 256;

    private Printable() {}

    /** Formats at most 256 bytes, followed by the length if there are more. Backslashes are doubled instead. */
    public static String abbreviated(byte[] bytes) {
        String text = of(bytes, 0, Math.min(bytes.length, ABBREVIATED_BYTES)).replace("\\x5C", "\\\\");
        return bytes.length <= ABBREVIATED_BYTES ? text : text + "... (" + bytes.length + " bytes)";
    }

    public static String of(byte[] bytes) {
        return of(bytes, 0, bytes.length);
    }

    public static String of(byte[] bytes, int offset, int length) {
        StringBuilder text = new StringBuilder(length);
        ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
        CharBuffer out = CharBuffer.allocate(length);
        CharsetDecoder decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        while (in.hasRemaining()) {
            CoderResult result = decoder.decode(in, out, true);
            appendPrintable(text, out.flip().toString());
            out.clear();
            if (result.isError()) {
                for (int i = 0; i < result.length(); i++) {
                    appendHex(text, in.get());
                }
            }
            decoder.reset();
        }
        return text.toString();
    }

    private static void appendPrintable(StringBuilder text, String decoded) {
        decoded.codePoints().forEach(codePoint -> {
            if (codePoint != '\\' && isVisible(codePoint)) {
                text.appendCodePoint(codePoint);
            } else {
                for (byte b : Character.toString(codePoint).getBytes(StandardCharsets.UTF_8)) {
                    appendHex(text, b);
                }
            }
        });
    }

    /** Format characters are escaped too, because they can reverse or hide text. */
    private static boolean isVisible(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    private static void appendHex(StringBuilder text, byte b) {
        text.append(String.format(Locale.ROOT, "\\x%02X", b));
    }
}
