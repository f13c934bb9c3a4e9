package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotsTest {
    /** The checksum of 123456789 is the example that Redis Cluster's specification gives: 0x31C3. */
    @ParameterizedTest
    @CsvSource({"123456789, 12739", "foo, 12182", "foo{}bar, 14292", "{foo}, 12182", "a{foo}b{c}, 12182"})
    void keysAreInTheSlotsOfRedis(String key, int slot) {
        assertThat(Slots.of(bytes(key))).isEqualTo(slot);
    }

    @ParameterizedTest
    @CsvSource({
        "user:1, user:1:name, {user:1} and {user:1}:name",
        "user:1:name, user:1:cart, {user:1}:name and {user:1}:cart",
        "{cat3:name}, {cat3:cart}, {cat3}:name and {cat3}:cart",
        "{cat3}:name, cat3:cart, {cat3}:name and {cat3}:cart",
        "user10, user11, {user10} and {user10}user11",
        "{a}b, a{b}, {a}b and {a}a",
        "a, b, {a} and {a}b",
        "{a}x, {b}y, {a}x and {a}y"
    })
    void aSuggestionPutsTwoKeysInOneSlot(String first, String second, String both) {
        assertThat(Slots.suggestion(bytes(first), bytes(second))).isEqualTo(both);
    }

    @ParameterizedTest
    @CsvSource({"{foo}, {foo~", "{foo}:, {foo};", "a{foo}b, a{foo}c", "{foo}a{x}, {foo}a{y}"})
    void aRangeWithinAPrefixThatHasAWholeTagIsInTheSlotOfTheTag(String from, String to) {
        assertThat(Slots.ofRange(range(from, to))).hasValue(12182);
    }

    @ParameterizedTest
    @CsvSource({",", "{foo},", ", {foo}", "foo, fop", "{foo, {fop", "{foo}, {foo~a", "a{foo}, b{foo}", "{}a, {}b"})
    void anyOtherRangeOfSeveralKeysHasNoSlot(@Nullable String from, @Nullable String to) {
        assertThat(Slots.ofRange(range(from, to))).isEmpty();
    }

    @Test
    void aRangeOfOneKeyIsInTheSlotOfThatKey() {
        assertThat(Slots.ofRange(KeyRange.only(bytes("foo").toByteArray()))).hasValue(12182);
    }

    private static KeyRange range(@Nullable String from, @Nullable String to) {
        return KeyRange.of(
                from == null ? null : bytes(from).toByteArray(),
                to == null ? null : bytes(to).toByteArray());
    }

    @Test
    void slotsAreWithinTheirNumber() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(Slots.of(bytes("k" + i))).isBetween(0, Slots.COUNT - 1);
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
