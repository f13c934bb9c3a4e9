package kvstore.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

/**
 * Converts keys or values to bytes and back. Implementations must be thread-safe.
 *
 * <p>Keys are identified and ordered by their encodings, compared as unsigned bytes. A codec for keys must therefore
 * encode equal objects to equal bytes, and different objects to different bytes. The built-in codecs preserve order,
 * and their encodings are a stored format that does not change between releases.
 *
 * @param <T> the type of the objects
 */
public interface Codec<T> {
    /**
     * Returns the encoding of an object.
     *
     * @throws IllegalArgumentException if the object cannot be encoded
     */
    byte[] encode(T object);

    /**
     * Returns the object with this encoding, never {@code null}. The object may retain the array.
     *
     * @throws IllegalArgumentException if the bytes are not a valid encoding
     */
    T decode(byte[] bytes);

    /**
     * Returns a codec for another type, such as a record, whose objects are converted to and from this codec's type. It
     * has the order of the converted objects.
     */
    default <R> Codec<R> map(Function<? super R, ? extends T> to, Function<? super T, ? extends R> from) {
        Objects.requireNonNull(to, "to");
        Objects.requireNonNull(from, "from");
        return of(object -> encode(to.apply(object)), bytes -> from.apply(decode(bytes)));
    }

    /** Returns a codec that calls the two functions. */
    static <T> Codec<T> of(Function<? super T, byte[]> encoder, Function<byte[], ? extends T> decoder) {
        Objects.requireNonNull(encoder, "encoder");
        Objects.requireNonNull(decoder, "decoder");
        return new Codec<>() {
            @Override
            public byte[] encode(T object) {
                return encoder.apply(object);
            }

            @Override
            public T decode(byte[] bytes) {
                return decoder.apply(bytes);
            }
        };
    }

    /**
     * Returns the UTF-8 codec, which rejects unpaired surrogates and malformed bytes. Strings are ordered by code
     * point. Unlike in {@link String#compareTo}, supplementary characters sort after U+E000 to U+FFFF.
     */
    static Codec<String> strings() {
        return of(Codec::encodeString, Codec::decodeString);
    }

    /** Returns a codec in numeric order: 8 bytes, big-endian, with the sign bit inverted. */
    static Codec<Long> longs() {
        return of(
                number -> ByteBuffer.allocate(Long.BYTES)
                        .putLong(number ^ Long.MIN_VALUE)
                        .array(),
                bytes -> exactly(Long.BYTES, bytes).getLong() ^ Long.MIN_VALUE);
    }

    /** Returns a codec in numeric order: 4 bytes, big-endian, with the sign bit inverted. */
    static Codec<Integer> integers() {
        return of(
                number -> ByteBuffer.allocate(Integer.BYTES)
                        .putInt(number ^ Integer.MIN_VALUE)
                        .array(),
                bytes -> exactly(Integer.BYTES, bytes).getInt() ^ Integer.MIN_VALUE);
    }

    /**
     * Returns a codec of 16 bytes, big-endian. UUIDs are ordered like their text form, whereas {@link UUID#compareTo}
     * compares signed numbers.
     */
    static Codec<UUID> uuids() {
        return of(Codec::encodeUuid, Codec::decodeUuid);
    }

    /** Returns the codec of {@linkplain Tuple tuples}, in their natural order. */
    static Codec<Tuple> tuples() {
        return of(Tuple::encode, bytes -> Tuple.decode(bytes.clone()));
    }

    /** Returns the identity codec. The order is that of {@link java.util.Arrays#compareUnsigned(byte[], byte[])}. */
    static Codec<byte[]> bytes() {
        return of(bytes -> bytes, bytes -> bytes);
    }

    private static byte[] encodeString(String text) {
        int index = 0;
        while (index < text.length()) {
            int codePoint = text.codePointAt(index);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                // getBytes would substitute '?', so that different keys would collide.
                throw new IllegalArgumentException(
                        "a string with an unpaired surrogate cannot be encoded as UTF-8: index=" + index);
            }
            index += Character.charCount(codePoint);
        }
        return text.getBytes(UTF_8);
    }

    private static String decodeString(byte[] bytes) {
        String text = new String(bytes, UTF_8); // several times faster than a decoder, but replaces malformed bytes
        if (text.indexOf('\uFFFD') >= 0) {
            checkUtf8(bytes);
        }
        return text;
    }

    private static void checkUtf8(byte[] bytes) {
        ByteBuffer input = ByteBuffer.wrap(bytes);
        try {
            UTF_8.newDecoder().decode(input);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the bytes are not valid UTF-8: offset=" + input.position(), e);
        }
    }

    private static byte[] encodeUuid(UUID uuid) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .array();
    }

    private static UUID decodeUuid(byte[] bytes) {
        ByteBuffer input = exactly(2 * Long.BYTES, bytes);
        return new UUID(input.getLong(0), input.getLong(Long.BYTES));
    }

    private static ByteBuffer exactly(int length, byte[] bytes) {
        if (bytes.length != length) {
            throw new IllegalArgumentException("expected " + length + " bytes, but found " + bytes.length);
        }
        return ByteBuffer.wrap(bytes);
    }
}
