package kvstore.filter;

import kvstore.codec.LittleEndian;

/**
 * The key hash for Bloom filters: Wang Yi's wyhash, final version 4.3, with seed 0 and the default secrets. Persisted
 * filters depend on this function, so it must not change while such files exist.
 *
 * <p>The hash is fast and well distributed, but not cryptographic: an attacker can construct colliding keys. Collisions
 * only cause more false positives, which cost time but do not affect correctness.
 */
public final class KeyHash {
    private static final long SECRET_0 = 0x2d358dccaa6c78a5L;
    private static final long SECRET_1 = 0x8bb84b93962eacc9L;
    private static final long SECRET_2 = 0x4b33a62ed433d4a3L;
    private static final long SECRET_3 = 0x4d5a2da51de1aa47L;

    private static final long SEED = mix(SECRET_0, SECRET_1);

    private static final int STRIPE_BYTES = 48;

    private KeyHash() {}

    /** Returns the hash of an array range, which may be empty. */
    public static long hash(byte[] key, int offset, int length) {
        long first;
        long last;
        long state = SEED;
        if (length > 16) {
            int at = offset;
            int rest = length;
            if (rest >= STRIPE_BYTES) {
                // Three independent dependency chains let the CPU run the multiplications in parallel.
                long second = state;
                long third = state;
                do {
                    state = mix(word(key, at) ^ SECRET_1, word(key, at + 8) ^ state);
                    second = mix(word(key, at + 16) ^ SECRET_2, word(key, at + 24) ^ second);
                    third = mix(word(key, at + 32) ^ SECRET_3, word(key, at + 40) ^ third);
                    at += STRIPE_BYTES;
                    rest -= STRIPE_BYTES;
                } while (rest >= STRIPE_BYTES);
                state ^= second ^ third;
            }
            while (rest > 16) {
                state = mix(word(key, at) ^ SECRET_1, word(key, at + 8) ^ state);
                at += 16;
                rest -= 16;
            }
            first = word(key, at + rest - 16);
            last = word(key, at + rest - 8);
        } else if (length >= 4) {
            int end = offset + length - 4;
            int middle = length >>> 3 << 2;
            first = half(key, offset) << 32 | half(key, offset + middle);
            last = half(key, end) << 32 | half(key, end - middle);
        } else {
            first = length > 0 ? upToThreeBytes(key, offset, length) : 0;
            last = 0;
        }
        long a = first ^ SECRET_1;
        long b = last ^ state;
        return mix(a * b ^ SECRET_0 ^ length, highHalf(a, b) ^ SECRET_1);
    }

    /** Returns the XOR of the two halves of the 128-bit product. */
    private static long mix(long a, long b) {
        return a * b ^ highHalf(a, b);
    }

    /** Returns the upper 64 bits of the unsigned 128-bit product. */
    static long highHalf(long a, long b) {
        return Math.multiplyHigh(a, b) + (a >> 63 & b) + (b >> 63 & a);
    }

    private static long word(byte[] key, int at) {
        return LittleEndian.getLong(key, at);
    }

    private static long half(byte[] key, int at) {
        return LittleEndian.getInt(key, at) & 0xFFFF_FFFFL;
    }

    private static long upToThreeBytes(byte[] key, int offset, int length) {
        return (key[offset] & 0xFFL) << 16
                | (key[offset + (length >>> 1)] & 0xFFL) << 8
                | (key[offset + length - 1] & 0xFFL);
    }
}
