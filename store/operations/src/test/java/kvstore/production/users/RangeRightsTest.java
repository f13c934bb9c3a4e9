package kvstore.production.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.repeat.TestData;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The boundary cases of a scan's permission check. Each character of a key stands for one byte. */
class RangeRightsTest {
    @Test
    void rangeWithinAPrefixIsAllowed() {
        assertAllowed(reader("price:", "shop:"), "shop:1", "shop:5", "both bounds have the second prefix");
    }

    @Test
    void wholePrefixIsAllowed() {
        assertAllowed(reader("shop:"), "shop:", "shop;", "the upper bound is exclusive, so it need not be readable");
    }

    @Test
    void writeAccessImpliesReadAccess() {
        Rights writer = new Rights("user", List.of(), prefixes("shop:"), false);

        assertAllowed(writer, "shop:1", "shop:5", "the user may write these keys");
    }

    @Test
    void administratorMayScanEverything() {
        assertAllowed(Rights.all("admin"), null, null, "an administrator needs no prefix");
    }

    @Test
    void emptyPrefixAllowsEverything() {
        assertAllowed(reader(""), null, null, "every key begins with the empty prefix");
    }

    @Test
    void userWithoutPrefixesMayScanNothing() {
        assertRejected(reader(), "a", "b", "a");
    }

    @Test
    void rangeThatEndsAfterThePrefixIsRejected() {
        assertRejected(reader("shop:"), "shop:1", "shop;1", "shop;");
        assertRejected(reader("shop:"), "shop:1", null, "users");
    }

    @Test
    void rangeThatBeginsBeforeThePrefixIsRejected() {
        assertRejected(reader("shop:"), "shop", "shop:5", "shop");
        assertRejected(reader("shop:"), null, "shop:5", "price:1");
    }

    @Test
    @DisplayName("P21: a range across the gap between two readable prefixes is rejected")
    void rangeAcrossTheGapBetweenTwoPrefixesIsRejected() {
        assertRejected(reader("price:", "shop:"), "price:1", "shop:5", "salary:1");
    }

    @Test
    void boundsAreComparedAsUnsignedBytes() {
        assertRejected(reader("a"), "a", "\u00e9", "b");
        assertRejected(reader("\u00e9"), "a", "\u00e91", "b");
    }

    @Test
    void prefixThatEndsWithTheHighestByteIsBoundedByItsSuccessor() {
        assertAllowed(reader("a\u00ff"), "a\u00ff", "b", "b is the first key after those with the prefix");
        assertRejected(reader("a\u00ff"), "a\u00ff", "b\u0000", "b");
    }

    @Test
    void prefixOfOnlyHighestBytesHasNoUpperBound() {
        assertAllowed(reader("\u00ff"), "\u00ff", null, "every key from 0xFF on begins with 0xFF");
        assertRejected(reader("\u00ff"), "a", null, "a");
    }

    @Test
    void binaryPrefixAllowsExactlyThePrefixesThatExtendIt() {
        List<byte[]> keys = TestData.keys();
        for (byte[] granted : keys) {
            ByteString prefix = ByteString.copyFrom(granted);
            Rights rights = new Rights("user", List.of(prefix), List.of(), false);
            for (byte[] scanned : keys) {
                KeyRange range = KeyRange.prefix(scanned);
                assertThat(rights.mayRead(range))
                        .as(() -> "a scan of " + range.describe() + "; the user " + rights.describe())
                        .isEqualTo(ByteString.copyFrom(scanned).startsWith(prefix));
            }
        }
    }

    private static void assertAllowed(Rights rights, @Nullable String from, @Nullable String to, String reason) {
        assertThat(rights.mayRead(range(from, to)))
                .withFailMessage(
                        "a scan from %s to %s was rejected, but %s; the user %s", from, to, reason, rights.describe())
                .isTrue();
    }

    private static void assertRejected(Rights rights, @Nullable String from, @Nullable String to, String leaked) {
        assertThat(rights.mayRead(range(from, to)))
                .withFailMessage(
                        "a scan from %s to %s was allowed, but includes the key %s; the user %s",
                        from, to, leaked, rights.describe())
                .isFalse();
    }

    private static KeyRange range(@Nullable String from, @Nullable String to) {
        return KeyRange.of(
                from == null ? null : from.getBytes(ISO_8859_1), to == null ? null : to.getBytes(ISO_8859_1));
    }

    private static Rights reader(String... prefixes) {
        return new Rights("user", prefixes(prefixes), List.of(), false);
    }

    private static List<ByteString> prefixes(String... prefixes) {
        return Stream.of(prefixes)
                .map(prefix -> ByteString.copyFrom(prefix, ISO_8859_1))
                .toList();
    }
}
