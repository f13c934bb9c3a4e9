package kvstore.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.repeat.Project;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TupleTest {
    private static final Codec<Tuple> CODEC = Codec.tuples();
    private static final HexFormat HEX = HexFormat.ofDelimiter(" ").withUpperCase();
    private static final List<Class<?>> TYPES =
            List.of(byte[].class, String.class, Long.class, Double.class, Boolean.class, UUID.class, Instant.class);

    private final SplittableRandom random = new SplittableRandom(Setting.seed());

    @Test
    void theExamplesOfTheSpecificationHaveTheirBytes() throws IOException {
        String page = Files.readString(Project.root().resolve("docs/formats/tuple.md"));

        for (Tuple tuple : List.of(
                Tuple.of("kim", 42),
                Tuple.of(new byte[] {0, 1, 2}, ""),
                Tuple.of(-1),
                Tuple.of(Tuple.descending("a"), true),
                Tuple.of(1.5),
                Tuple.of(-1.5),
                Tuple.of(false, true),
                Tuple.of(new UUID(1, 2)),
                Tuple.of(Instant.ofEpochSecond(1, 500_000_000)))) {
            assertThat(page).contains("| `" + tuple + "` | `" + HEX.formatHex(CODEC.encode(tuple)) + "` |");
        }
    }

    @Test
    void encodingsHaveTheOrderAndThePrefixesOfTheElements() {
        for (int round = Sample.of(20_000, 500_000); round > 0; round--) {
            Object[] one = anyElements();
            Object[] other = random.nextBoolean() ? anyElements() : variationOf(one);
            byte[] oneBytes = CODEC.encode(Tuple.of(one));
            byte[] otherBytes = CODEC.encode(Tuple.of(other));

            boolean isPrefix = one.length <= other.length
                    && Arrays.compare(one, Arrays.copyOf(other, one.length), TupleTest::compare) == 0;
            assertThat(Integer.signum(Arrays.compareUnsigned(oneBytes, otherBytes)))
                    .as(() -> Tuple.of(one) + " and " + Tuple.of(other))
                    .isEqualTo(Integer.signum(Arrays.compare(one, other, TupleTest::compare)));
            assertThat(KeyRange.prefix(oneBytes).contains(otherBytes))
                    .as(() -> Tuple.of(one) + " as a prefix of " + Tuple.of(other))
                    .isEqualTo(isPrefix);
        }
    }

    @Test
    void aDescendingElementHasTheReverseOrderAndLeavesThatOfItsNeighbours() {
        for (int round = 0; round < 5_000; round++) {
            int type = random.nextInt(TYPES.size());
            Object[] one = {any(4), any(type), any(type)};
            Object[] other = {any(4), random.nextBoolean() ? one[1] : any(type), any(type)};
            Tuple first = CODEC.decode(CODEC.encode(Tuple.of(one[0], Tuple.descending(one[1]), one[2])));
            Tuple second = Tuple.of(other[0], Tuple.descending(other[1]), other[2]);

            int expected = Arrays.compare(
                    new Object[] {one[0], other[1], one[2]},
                    new Object[] {other[0], one[1], other[2]},
                    TupleTest::compare);
            assertThat(Integer.signum(first.compareTo(second)))
                    .as(() -> first + " and " + second)
                    .isEqualTo(Integer.signum(expected));
            assertThat(first.get(1, Object.class)).isEqualTo(one[1]);
            assertThat(first.get(2, Object.class)).isEqualTo(one[2]);
        }
    }

    @Test
    void decodingRestoresTheElements() {
        for (int round = 0; round < 5_000; round++) {
            Object[] elements = anyElements();

            Tuple decoded = CODEC.decode(CODEC.encode(Tuple.of(elements)));

            Object[] found = new Object[decoded.size()];
            Arrays.setAll(found, index -> decoded.get(index, Object.class));
            assertThat(found).containsExactly(elements);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00",
                "09",
                "FF",
                "FD 9E",
                "02 61",
                "01 01",
                "01 01 00",
                "01 01 03 00",
                "02 FF 00",
                "03 80",
                "08 80 00 00 00 00 00 00 00 7F 00 00 00",
                "08 FF FF FF FF FF FF FF FF 00 00 00 00"
            })
    void malformedBytesAreRejectedWithTheirOffset(String element) {
        assertThatThrownBy(() -> CODEC.decode(HEX.parseHex("06 " + element)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("offset=1");
    }

    @Test
    @SuppressWarnings("NullAway")
    void unsupportedElementsAndWrongTypesAreNamed() {
        assertThatThrownBy(() -> Tuple.of("a", 1f)).hasMessageEndingWith("index=1, type=java.lang.Float");
        assertThatThrownBy(() -> Tuple.of("a", null)).hasMessageEndingWith("index=1, type=null");
        assertThatThrownBy(() -> Tuple.of("a").getLong(0)).hasMessageContaining("a String, not a Long");
    }

    @Test
    void changingAnArrayDoesNotChangeATuple() {
        byte[] array = {7};
        Tuple tuple = Tuple.of(array);

        array[0]++;
        tuple.get(0, byte[].class)[0]++;
        CODEC.encode(tuple)[1]++;

        assertThat(tuple).isEqualTo(Tuple.of(new byte[] {7})).hasToString("(0x07)");
    }

    /** The specified order, computed without the encoding. */
    @SuppressWarnings("unchecked")
    private static int compare(Object one, Object other) {
        if (one.getClass() != other.getClass()) {
            return TYPES.indexOf(one.getClass()) - TYPES.indexOf(other.getClass());
        }
        return switch (one) {
            case byte[] bytes -> Arrays.compareUnsigned(bytes, (byte[]) other);
            case String text ->
                Arrays.compare(
                        text.codePoints().toArray(),
                        ((String) other).codePoints().toArray());
            case UUID id -> id.toString().compareTo(other.toString());
            default -> ((Comparable<Object>) one).compareTo(other);
        };
    }

    private Object[] anyElements() {
        return Stream.generate(() -> any(random.nextInt(TYPES.size())))
                .limit(random.nextInt(4))
                .toArray();
    }

    /** Keeps the types and some values, so that later elements decide the order. */
    private Object[] variationOf(Object[] elements) {
        Stream<Object> varied = Stream.of(elements)
                .map(element -> random.nextBoolean() ? element : any(TYPES.indexOf(element.getClass())));
        return Stream.concat(varied, Stream.of(anyElements())).toArray();
    }

    private Object any(int type) {
        return switch (type) {
            case 0 -> HexFormat.of().parseHex(concatenation("00", "01", "02", "7F", "80", "FF"));
            case 1 -> concatenation("\0", "\1", "\2", "a", "é", "\uFFFD", "\uD83D\uDE00");
            case 2 -> oneOf(Long.MIN_VALUE, -1L, 0L, 1L, 256L, Long.MAX_VALUE, random.nextLong());
            case 3 ->
                oneOf(Double.NEGATIVE_INFINITY, -0.0, 0.0, Double.NaN, Double.longBitsToDouble(random.nextLong()));
            case 4 -> random.nextBoolean();
            case 5 -> new UUID(random.nextLong(-1, 2), random.nextLong());
            default -> oneOf(Instant.MIN, Instant.MAX, Instant.ofEpochSecond(random.nextInt(-2, 2), random.nextInt()));
        };
    }

    private String concatenation(String... parts) {
        return String.join(
                "",
                Stream.generate(() -> parts[random.nextInt(parts.length)])
                        .limit(random.nextInt(4))
                        .toList());
    }

    private Object oneOf(Object... values) {
        return values[random.nextInt(values.length)];
    }
}
