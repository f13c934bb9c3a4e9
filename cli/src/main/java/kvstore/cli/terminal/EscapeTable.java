package kvstore.cli.terminal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/**
 * Replaces ASCII control characters, backslashes and quotes by their escapes. Most data has few of them, so the search
 * tests eight bytes at a time. Immutable.
 */
public final class EscapeTable {
    static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** Multiplying by this repeats a byte in all positions of a word. */
    private static final long EACH = 0x0101010101010101L;

    private static final long DELETES = EACH * 0x7F;
    private static final long BACKSLASHES = EACH * '\\';
    private static final byte[] NONE = {};

    /** By ASCII character. */
    private final byte[][] escapes = new byte[128][];

    /** The quote, or another backslash if quotes are copied, so that they do not interrupt the search. */
    private final long quotes;

    /** @param escape returns the escape of a one-character string, or the string itself */
    @SuppressWarnings("ReferenceEquality") // NONE is a sentinel
    public EscapeTable(UnaryOperator<String> escape) {
        for (int c = 0; c < escapes.length; c++) {
            String plain = String.valueOf((char) c);
            String escaped = Character.isISOControl(c) || c == '"' || c == '\\' ? escape.apply(plain) : plain;
            escapes[c] = escaped.equals(plain) ? NONE : escaped.getBytes(StandardCharsets.US_ASCII);
        }
        quotes = escapes['"'] == NONE ? BACKSLASHES : EACH * '"';
    }

    /** Returns the escaped bytes: the same array if none has an escape. */
    public byte[] apply(byte[] bytes) {
        int length = bytes.length;
        for (int at = next(bytes, 0); at < bytes.length; at = next(bytes, at + 1)) {
            length += escapes[bytes[at]].length - 1;
        }
        if (length == bytes.length) {
            return bytes;
        }
        byte[] escaped = new byte[length];
        for (int from = 0, to = 0; from < bytes.length; ) {
            int at = next(bytes, from);
            System.arraycopy(bytes, from, escaped, to, at - from);
            to += at - from;
            if (at < bytes.length) {
                for (byte b : escapes[bytes[at]]) {
                    escaped[to++] = b;
                }
            }
            from = at + 1;
        }
        return escaped;
    }

    /** Returns the index of the next byte that has an escape, or the length of the array. */
    @SuppressWarnings("ReferenceEquality") // NONE is a sentinel
    public int next(byte[] bytes, int from) {
        for (int at = from; at < bytes.length; at++) {
            for (; at < bytes.length - Long.BYTES; at += Long.BYTES) {
                long word = (long) WORD.get(bytes, at);
                long candidates =
                        below(word, ' ') | equal(word, DELETES) | equal(word, BACKSLASHES) | equal(word, quotes);
                if (candidates != 0) {
                    at += Long.numberOfTrailingZeros(candidates) / Byte.SIZE;
                    break;
                }
            }
            if (bytes[at] >= 0 && escapes[bytes[at]] != NONE) {
                return at;
            }
        }
        return bytes.length;
    }

    private static long equal(long word, long repeated) {
        return below(word ^ repeated, 1);
    }

    /** Sets the top bit of the lowest byte that is less than the limit, and possibly of higher bytes. */
    private static long below(long word, int limit) {
        return (word - EACH * limit) & ~word & (EACH << 7);
    }
}
