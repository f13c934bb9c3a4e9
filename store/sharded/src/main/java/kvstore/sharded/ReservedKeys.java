package kvstore.sharded;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import kvstore.KeyRange;
import kvstore.Limits;

/**
 * The internal keys that a sharded store keeps on each server. They start with a zero byte and {@code
 * kv-shards}, a prefix that user keys must not have.
 *
 * <pre>
 * \0kv-shards                                        the {@link ListRecord}
 * \0kv-shards/versions                               after a rebalance: the {@link VersionOffsets}
 * \0kv-shards/copied                                 while copying: the first key not yet copied
 * \0kv-shards/changed/[round u32][SHA-256 of a key]  while copying: marks a changed key that must be copied again
 * </pre>
 */
final class ReservedKeys {
    private static final byte[] PREFIX = bytes("\0kv-shards");
    private static final byte[] VERSIONS = bytes("\0kv-shards/versions");
    private static final byte[] ABSENT = bytes("\0kv-shards/absent");
    private static final byte[] COPIED = bytes("\0kv-shards/copied");
    private static final byte[] CHANGED = bytes("\0kv-shards/changed/");

    private static final int HASH_BYTES = 32;

    private ReservedKeys() {}

    static byte[] record() {
        return PREFIX.clone();
    }

    static byte[] versions() {
        return VERSIONS.clone();
    }

    /** Returns a key that is never written. */
    static byte[] absent() {
        return ABSENT.clone();
    }

    static byte[] copied() {
        return COPIED.clone();
    }

    /**
     * Returns the key of a change marker. It is deterministic, so a frequently changed key has one marker per round.
     * The user's key is hashed because it may be too long to embed.
     */
    static byte[] changed(int round, byte[] key) {
        return ByteBuffer.allocate(CHANGED.length + Integer.BYTES + HASH_BYTES)
                .put(CHANGED)
                .putInt(round)
                .put(sha256(key))
                .array();
    }

    /** Returns the range of the change markers of all earlier rounds. */
    static KeyRange changedBefore(int round) {
        byte[] end = ByteBuffer.allocate(CHANGED.length + Integer.BYTES)
                .put(CHANGED)
                .putInt(round)
                .array();
        return KeyRange.of(CHANGED, end);
    }

    static boolean isReserved(byte[] key) {
        return key.length >= PREFIX.length && Arrays.equals(key, 0, PREFIX.length, PREFIX, 0, PREFIX.length);
    }

    /** @throws IllegalArgumentException if the key is invalid or reserved */
    static void check(byte[] key) {
        Limits.checkKey(key);
        checkNotReserved(key);
    }

    /** Like {@link #check}, for a bound of a range, which may have any length. */
    static void checkNotReserved(byte[] key) {
        if (isReserved(key)) {
            throw new IllegalArgumentException(
                    "keys that begin with a zero byte and 'kv-shards' are reserved for the list of"
                            + " servers; choose another key: key=" + new String(key, US_ASCII).substring(1));
        }
    }

    private static byte[] sha256(byte[] key) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(key);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }
}
