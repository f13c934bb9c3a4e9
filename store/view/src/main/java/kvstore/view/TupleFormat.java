package kvstore.view;

import static java.time.temporal.ChronoField.NANO_OF_SECOND;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The stored format of a {@link Tuple}, as specified in {@code docs/formats/tuple.md}. Each element is a type code and
 * a payload. No element's encoding is a prefix of another's, so byte order is element order, and the tuples that start
 * with a tuple are exactly those whose encodings start with its encoding.
 */
final class TupleFormat {
    private static final byte BYTES = 1;
    private static final byte STRING = 2;
    private static final byte LONG = 3;
    private static final byte DOUBLE = 4;
    private static final byte FALSE = 5;
    private static final byte TRUE = 6;
    private static final byte UUID_CODE = 7;
    private static final byte INSTANT = 8;

    /** Ends an array or string. Inside one, this byte and {@link #ESCAPE} are stored as ESCAPE and the byte plus 1. */
    private static final byte END = 0;

    private static final byte ESCAPE = 1;

    private static final Codec<String> STRINGS = Codec.strings();

    /** An element that is stored with all bits inverted, which makes its code negative. */
    record Descending(Object element) {}

    private TupleFormat() {}

    static byte[] encode(@Nullable Object[] elements) {
        List<ByteBuffer> parts = new ArrayList<>(elements.length);
        int length = 0;
        for (Object element : elements) {
            parts.add(encodeElement(element, parts.size()).flip());
            length += parts.getLast().remaining();
        }
        ByteBuffer tuple = ByteBuffer.allocate(length);
        parts.forEach(tuple::put);
        return tuple.array();
    }

    private static ByteBuffer encodeElement(@Nullable Object element, int index) {
        return switch (element) {
            case byte[] bytes -> escaped(BYTES, bytes);
            case String text -> escaped(STRING, STRINGS.encode(text));
            case Long number -> begin(LONG, 8).putLong(number ^ Long.MIN_VALUE);
            case Integer number -> encodeElement(number.longValue(), index);
            case Double number ->
                begin(DOUBLE, 8).putLong(reverseNegative(Double.doubleToLongBits(number)) ^ Long.MIN_VALUE);
            case Boolean flag -> begin(flag ? TRUE : FALSE, 0);
            case UUID id ->
                begin(UUID_CODE, 16).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
            case Instant time ->
                begin(INSTANT, 12)
                        .putLong(time.getEpochSecond() ^ Long.MIN_VALUE)
                        .putInt(time.getNano());
            case Descending(Object plain) -> {
                ByteBuffer ascending = encodeElement(plain, index).flip();
                byte[] bytes = new byte[ascending.remaining()];
                ascending.get(bytes);
                yield ByteBuffer.wrap(invert(bytes)).position(bytes.length);
            }
            case null, default ->
                throw new IllegalArgumentException(
                        "a tuple's element is a byte[], String, Long, Integer, Double, Boolean, UUID or Instant: index="
                                + index + ", type="
                                + (element == null ? null : element.getClass().getName()));
        };
    }

    private static byte[] invert(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) ~bytes[i];
        }
        return bytes;
    }

    private static ByteBuffer begin(byte code, int maxPayloadBytes) {
        return ByteBuffer.allocate(1 + maxPayloadBytes).put(code);
    }

    private static ByteBuffer escaped(byte code, byte[] bytes) {
        ByteBuffer output = begin(code, 2 * bytes.length + 1);
        for (byte each : bytes) {
            if (each == END || each == ESCAPE) {
                output.put(ESCAPE).put((byte) (each + 1));
            } else {
                output.put(each);
            }
        }
        return output.put(END);
    }

    /** Maps the bits of a double to a long with the same order, and back. */
    private static long reverseNegative(long bits) {
        return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
    }

    /** @throws IllegalArgumentException if the bytes are not the encoding of a tuple */
    static List<Object> decode(byte[] encoded) {
        List<Object> elements = new ArrayList<>();
        ByteBuffer input = ByteBuffer.wrap(encoded);
        ByteBuffer inverted = null;
        while (input.hasRemaining()) {
            int offset = input.position();
            try {
                if (encoded[offset] >= 0) {
                    elements.add(decodeElement(input));
                } else {
                    inverted = inverted == null ? ByteBuffer.wrap(invert(encoded.clone())) : inverted;
                    elements.add(new Descending(decodeElement(inverted.position(offset))));
                    input.position(inverted.position());
                }
            } catch (BufferUnderflowException | DateTimeException | IllegalArgumentException e) {
                throw new IllegalArgumentException("the bytes have no valid element of a tuple: offset=" + offset, e);
            }
        }
        return elements;
    }

    private static Object decodeElement(ByteBuffer input) {
        byte code = input.get();
        return switch (code) {
            case BYTES -> unescaped(input);
            case STRING -> STRINGS.decode(unescaped(input));
            case LONG -> input.getLong() ^ Long.MIN_VALUE;
            case DOUBLE -> Double.longBitsToDouble(reverseNegative(input.getLong() ^ Long.MIN_VALUE));
            case FALSE, TRUE -> code == TRUE;
            case UUID_CODE -> new UUID(input.getLong(), input.getLong());
            case INSTANT ->
                Instant.ofEpochSecond(input.getLong() ^ Long.MIN_VALUE).with(NANO_OF_SECOND, input.getInt());
            default -> throw new IllegalArgumentException("unknown type: code=" + code);
        };
    }

    private static byte[] unescaped(ByteBuffer input) {
        int end = input.position();
        while (end < input.limit() && input.get(end) != END) {
            end++;
        }
        byte[] bytes = new byte[end - input.position()];
        int length = 0;
        for (byte each = input.get(); each != END; each = input.get()) {
            int value = each == ESCAPE ? input.get() - 1 : each;
            if (each == ESCAPE && value != END && value != ESCAPE) {
                throw new IllegalArgumentException("invalid escape: offset=" + (input.position() - 1));
            }
            bytes[length++] = (byte) value;
        }
        return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
    }
}
