package kvstore.cli.terminal;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Strict UTF-8 conversion that never substitutes replacement characters. */
public final class Utf8 {
    private Utf8() {}

    /** Decodes bytes; returns empty if they are not well-formed UTF-8 and so would not round-trip. */
    public static Optional<String> decode(byte[] bytes) {
        if (isAscii(bytes)) {
            return Optional.of(new String(bytes, StandardCharsets.ISO_8859_1));
        }
        // Unlike the shorter overload, this one creates no exception for binary data.
        CharBuffer text = CharBuffer.allocate(bytes.length);
        CoderResult result = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), text, true);
        return result.isError() ? Optional.empty() : Optional.of(text.flip().toString());
    }

    /** Returns whether no byte has its top bit set. */
    public static boolean isAscii(byte[] bytes) {
        long bits = 0;
        int at = 0;
        for (; at <= bytes.length - Long.BYTES; at += Long.BYTES) {
            bits |= (long) EscapeTable.WORD.get(bytes, at);
        }
        for (; at < bytes.length; at++) {
            bits |= bytes[at];
        }
        return (bits & 0x8080808080808080L) == 0;
    }

    /** Encodes a string; returns empty if it contains an unpaired surrogate, which UTF-8 cannot represent. */
    public static Optional<byte[]> encode(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return decode(bytes).filter(text::equals).map(same -> bytes);
    }
}
