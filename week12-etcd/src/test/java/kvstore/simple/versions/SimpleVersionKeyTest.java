package kvstore.simple.versions;

import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import org.junit.jupiter.api.Test;

/** Accepts any encoding that can be decoded, and that has the required order. */
class SimpleVersionKeyTest {
    private static final List<Long> NEWEST_FIRST =
            List.of(Long.MAX_VALUE, 1L << 32, 1L << 31, 65_536L, 256L, 255L, 128L, 127L, 10L, 9L, 1L, 0L);

    @Test
    void keyAndRevisionAreDecoded() {
        List<byte[]> keys = shortKeys();
        keys.addAll(TestData.keys());
        for (byte[] key : keys) {
            for (long revision : NEWEST_FIRST) {
                byte[] encoded = VersionKey.encode(key, revision);

                assertThat(shown(VersionKey.keyOf(encoded), VersionKey.revisionOf(encoded)))
                        .isEqualTo(shown(key, revision));
            }
        }
    }

    @Test
    void newerVersionOfAKeySortsFirst() {
        assertSorted(List.of(bytes("a")));
    }

    @Test
    void keysKeepTheirOrderWhateverTheirLength() {
        assertSorted(List.of(bytes("aaa"), bytes("b"), bytes("cc"), bytes("é")));
    }

    @Test
    void versionsOfAKeyPrecedeThoseOfItsExtensions() {
        assertSorted(List.of(bytes(""), bytes("a"), bytes("ab"), bytes("abc"), bytes("b")));
    }

    @Test
    void keyMayContainAnyByte() {
        List<byte[]> keys = shortKeys();
        for (int b = 0; b < 256; b++) {
            keys.add(new byte[] {'a', (byte) b});
        }
        keys.add(bytes("a"));
        keys.addAll(TestData.keys());

        assertSorted(keys);
    }

    @Test
    void encodingAtMostTriplesALongKey() {
        for (int b : List.of(0, 1, (int) 'a', 0xFF)) {
            byte[] key = new byte[VersionedStore.MAX_KEY_BYTES];
            Arrays.fill(key, (byte) b);

            assertThat(VersionKey.encode(key, 1).length).isLessThanOrEqualTo(3 * key.length + 100);
        }
    }

    /** Returns all keys of up to three bytes that an encoding is likely to treat specially. */
    private static List<byte[]> shortKeys() {
        List<byte[]> keys = new ArrayList<>(List.of(Bytes.EMPTY));
        for (int i = 0; keys.get(i).length < 3; i++) {
            for (int last : List.of(0, 1, 0x7F, 0x80, 0xFF)) {
                keys.add(Concat.of(keys.get(i), new byte[] {(byte) last}));
            }
        }
        return keys;
    }

    private static void assertSorted(List<byte[]> keys) {
        Set<byte[]> sorted = new TreeSet<>(Bytes::compare);
        sorted.addAll(keys);
        byte[] previous = null;
        String previousName = "";
        for (byte[] key : sorted) {
            for (long revision : NEWEST_FIRST) {
                byte[] encoded = VersionKey.encode(key, revision);
                if (previous != null && Bytes.compare(previous, encoded) >= 0) {
                    throw new AssertionError(previousName + " must sort before " + shown(key, revision)
                            + ", but they are encoded as " + hex(previous) + " and " + hex(encoded));
                }
                previous = encoded;
                previousName = shown(key, revision);
            }
        }
    }

    private static String shown(byte[] key, long revision) {
        return "the key " + hex(key) + " at revision " + revision;
    }

    private static String hex(byte[] bytes) {
        return "[" + HexFormat.ofDelimiter(" ").formatHex(bytes) + "]";
    }
}
