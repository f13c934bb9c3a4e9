package kvstore.repeat;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generators of keys, values and offsets that expose mistakes which small ASCII data hide: signed comparison, decoding
 * as text, trimming, comparing hashes, recursion and {@code int} overflow.
 *
 * <p>Every result contains all of its edge cases, so a verdict does not depend on luck. The {@linkplain Setting#seed
 * seed} determines their order and the random data that are added. Repeated calls return equal data in new arrays.
 */
public final class TestData {
    /** A number of repetitions that overflows the default stack if each takes a frame, even a compiled one. */
    public static final int LONG_RUN = 100_000;

    private static final int RANDOM_ELEMENTS = 16;
    private static final List<String> TEXTS = List.of(
            "a", "A", "ab", " a", "a ", "a b", "a\tb", "a\nb", "a\r\nb", "a=b", "=", "user:1", "a,b", "a/b", "a\\nb",
            "#a", "a.*", "%s", "\"a\"", "null", "Aa", "BB", "größe", "鍵");
    private static final List<String> BINARY = List.of("00", "0000", "6100", "61ff", "7f", "80", "81", "ff", "ffff");

    private TestData() {}

    /** Returns about 50 distinct, non-empty keys of at most 300 bytes, unsorted. Some are prefixes of others. */
    public static List<byte[]> keys() {
        Random random = new Random(Setting.seed());
        Set<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        TEXTS.forEach(text -> keys.add(utf8(text)));
        BINARY.forEach(digits -> keys.add(hex(digits)));
        // Lengths and shared prefixes that fit neither a signed nor an unsigned byte.
        IntStream.of(128, 256, 300).forEach(length -> keys.add(utf8("k".repeat(length))));
        int count = keys.size() + RANDOM_ELEMENTS;
        while (keys.size() < count) {
            keys.add(bytes(random, 1 + random.nextInt(24)));
        }
        return shuffled(keys.stream(), random);
    }

    /** Returns the {@link #keys}, an empty value, and a value whose length does not fit 16 bits. */
    public static List<byte[]> values() {
        Random random = new Random(~Setting.seed());
        return shuffled(Stream.concat(keys().stream(), Stream.of(new byte[0], bytes(random, 66_000))), random);
    }

    /** Returns a modifiable map in unsigned key order that contains all {@link #keys} and all {@link #values}. */
    public static NavigableMap<byte[], byte[]> entries() {
        NavigableMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        List<byte[]> keys = keys();
        List<byte[]> values = values();
        for (int i = 0; i < values.size(); i++) {
            entries.put(i < keys.size() ? keys.get(i) : utf8("key " + i), values.get(i));
        }
        return entries;
    }

    /**
     * Returns entries for a text format, with spaces, separators, escapes, non-ASCII letters and an empty value.
     *
     * @param notInKeys the characters that the format does not allow in keys
     * @param notInValues the characters that the format does not allow in values
     */
    public static Map<String, String> textEntries(String notInKeys, String notInValues) {
        Map<String, String> entries = new LinkedHashMap<>();
        for (String text : shuffled(TEXTS.stream(), new Random(Setting.seed()))) {
            if (containsNone(text, notInKeys)) {
                entries.put(text, "value" + entries.size());
            }
            if (containsNone(text, notInValues)) {
                entries.put("key" + entries.size(), text);
            }
        }
        entries.put("empty", "");
        return entries;
    }

    /** Two different, non-empty byte strings that a faulty comparison considers equal. The first sorts first. */
    public record Collision(String reason, String firstHex, String secondHex) {
        public byte[] first() {
            return hex(firstHex);
        }

        public byte[] second() {
            return hex(secondHex);
        }

        @Override
        public String toString() {
            return "0x" + firstHex + " and 0x" + secondHex + " (" + reason + ")";
        }
    }

    /** Returns one pair for each common substitute for comparing all bytes. */
    public static List<Collision> collisions() {
        return List.of(
                new Collision("same String.hashCode and Arrays.hashCode", "4161", "4242"),
                new Collision("same ByteBuffer.hashCode", "4242", "6141"),
                new Collision("equal when decoded as UTF-8", "80", "81"),
                new Collision("equal except for the sign bit", "01", "81"),
                new Collision("equal except for case", "41", "61"),
                new Collision("equal when trimmed or padded with zeros", "61", "6100"),
                new Collision("same first 16 bytes", "6b".repeat(16) + "31", "6b".repeat(16) + "32"));
    }

    /** Returns {@link #LONG_RUN} four-byte keys in ascending order. Each begins with a zero byte. */
    public static List<byte[]> longRun() {
        return IntStream.range(0, LONG_RUN)
                .mapToObj(i -> ByteBuffer.allocate(Integer.BYTES).putInt(i).array())
                .toList();
    }

    /** Returns ascending file offsets or sequence numbers around 2 GiB and 4 GiB, and a random one below 8 GiB. */
    public static List<Long> largeOffsets() {
        long random = new Random(Setting.seed()).nextLong((1L << 32) + 1, 1L << 33);
        return List.of((1L << 31) - 1, 1L << 31, (1L << 32) - 1, 1L << 32, random);
    }

    private static boolean containsNone(String text, String characters) {
        return text.chars().allMatch(character -> characters.indexOf(character) < 0);
    }

    private static <T> List<T> shuffled(Stream<T> elements, Random random) {
        List<T> list = new ArrayList<>(elements.toList());
        Collections.shuffle(list, random);
        return list;
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
