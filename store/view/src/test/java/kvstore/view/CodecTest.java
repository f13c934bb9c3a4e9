package kvstore.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CodecTest {
    @Test
    void numbersKeepTheirOrder() {
        assertOrdered(Codec.longs(), List.of(Long.MIN_VALUE, -256L, -1L, 0L, 1L, 255L, 256L, Long.MAX_VALUE));
        assertOrdered(Codec.integers(), List.of(Integer.MIN_VALUE, -256, -1, 0, 1, 255, 256, Integer.MAX_VALUE));
    }

    @Test
    void stringsAreOrderedByCodePoint() {
        assertOrdered(Codec.strings(), List.of("", "\0", "a", "a\0", "ab", "b", "é", "\uFFFD", "😀"));
    }

    @Test
    void uuidsAreOrderedLikeTheirText() {
        assertOrdered(
                Codec.uuids(),
                Stream.of(new UUID(0, 0), new UUID(0, -1), new UUID(1, 0), new UUID(-1, 0), new UUID(-1, -1))
                        .map(UUID::toString)
                        .sorted()
                        .map(UUID::fromString)
                        .toList());
    }

    @Test
    void encodingsAreTheDocumentedFormat() {
        HexFormat hex = HexFormat.of();

        assertThat(hex.formatHex(Codec.strings().encode("aé"))).isEqualTo("61c3a9");
        assertThat(hex.formatHex(Codec.longs().encode(258L))).isEqualTo("8000000000000102");
        assertThat(hex.formatHex(Codec.integers().encode(-2))).isEqualTo("7ffffffe");
        assertThat(hex.formatHex(Codec.uuids().encode(new UUID(1, 2)))).isEqualTo("00000000000000010000000000000002");
    }

    @Test
    void unpairedSurrogatesAreRejected() {
        for (String text : List.of("a\uD83D", "a\uDE00b", "a\uDE00\uD83D")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Codec.strings().encode(text))
                    .withMessageContaining("unpaired surrogate")
                    .withMessageEndingWith("index=1");
        }
    }

    @Test
    void invalidEncodingsAreRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Codec.strings().decode(new byte[] {'a', (byte) 0xFF}))
                .withMessage("the bytes are not valid UTF-8: offset=1");
        for (Codec<?> codec : List.of(Codec.longs(), Codec.integers(), Codec.uuids())) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> codec.decode(new byte[17]))
                    .withMessageEndingWith("but found 17");
        }
    }

    @Test
    void storedReplacementCharacterIsNotMistakenForMalformedBytes() {
        Codec<String> strings = Codec.strings();
        byte[] valid = strings.encode("é\uFFFD");

        assertThat(strings.decode(valid)).isEqualTo("é\uFFFD");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> strings.decode(Arrays.copyOf(valid, valid.length - 1)))
                .withMessage("the bytes are not valid UTF-8: offset=2");
    }

    private static <T> void assertOrdered(Codec<T> codec, List<T> ascending) {
        assertThat(ascending.stream()
                        .map(codec::encode)
                        .sorted(Arrays::compareUnsigned)
                        .map(codec::decode))
                .containsExactlyElementsOf(ascending);
    }
}
