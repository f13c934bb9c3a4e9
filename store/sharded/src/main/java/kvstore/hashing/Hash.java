package kvstore.hashing;

import java.nio.charset.StandardCharsets;

/**
 * A 64-bit hash that distributes similar keys evenly. It must never change, because it determines where stored keys are
 * placed.
 */
public final class Hash {
    private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    private Hash() {}

    public static long of(byte[] bytes) {
        long hash = bytes.length * MULTIPLIER;
        for (byte next : bytes) {
            hash = (hash ^ (next & 0xFF)) * MULTIPLIER;
            hash ^= hash >>> 32;
        }
        return mix(hash);
    }

    public static long of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the hash of a number, such as a slot number. */
    public static long of(int number) {
        return combine(0, number);
    }

    /** Combines two hashes, such as those of a node and a key. */
    static long combine(long first, long second) {
        return mix(first * MULTIPLIER ^ second);
    }

    /** The finalizer, which makes every output bit depend on every input bit. */
    private static long mix(long hash) {
        long mixed = (hash ^ (hash >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return mixed ^ (mixed >>> 31);
    }
}
