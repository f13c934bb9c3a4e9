package kvstore.bench.workload;

/**
 * Allocation-free generator of 16-digit decimal keys. The <i>n</i> keys of a store are the even numbers below
 * 2<i>n</i>, so the odd numbers serve as absent keys.
 *
 * <p>The random order is a permutation, in which each key occurs exactly once. It uses a Feistel network over the
 * smallest power of four that is at least <i>n</i>, with cycle walking until the result is below <i>n</i> (Black and
 * Rogaway, "Ciphers with Arbitrary Finite Domains", 2002).
 */
public final class Keys {
    public static final int BYTES = 16;

    private final long count;
    private final int halfBits;
    private final long halfMask;
    private final long seed;

    /**
     * Creates the key set of a store.
     *
     * @param count the number of keys
     * @param seed the seed of the random order
     */
    public Keys(long count, long seed) {
        this.count = count;
        this.seed = seed;
        int bits = Math.max(2, 64 - Long.numberOfLeadingZeros(Math.max(1, count - 1)));
        this.halfBits = (bits + 1) / 2;
        this.halfMask = (1L << halfBits) - 1;
    }

    public long count() {
        return count;
    }

    /** Writes the i-th key in sorted order into {@code key}. */
    public static void inOrder(long i, byte[] key) {
        digits(2 * i, key);
    }

    /** Returns the i-th key in sorted order, as a new array. */
    public static byte[] inOrder(long i) {
        byte[] key = new byte[BYTES];
        inOrder(i, key);
        return key;
    }

    /** Writes the absent key that follows the i-th sorted key into {@code key}. */
    public static void missingAfter(long i, byte[] key) {
        digits(2 * i + 1, key);
    }

    /** Writes the i-th key in random order into {@code key}. */
    public void shuffled(long i, byte[] key) {
        inOrder(permuted(i), key);
    }

    /** Maps an index in random order to its position in sorted order. */
    public long permuted(long i) {
        long at = i;
        do {
            long left = at >>> halfBits;
            long right = at & halfMask;
            for (int round = 0; round < 4; round++) {
                long next = left ^ (mix(right + seed * (round + 1)) & halfMask);
                left = right;
                right = next;
            }
            at = left << halfBits | right;
        } while (at >= count);
        return at;
    }

    /** The inverse of {@link #permuted}: maps a position in sorted order to its index in random order. */
    public long turnOf(long position) {
        long at = position;
        do {
            long left = at >>> halfBits;
            long right = at & halfMask;
            for (int round = 3; round >= 0; round--) {
                long previous = right ^ (mix(left + seed * (round + 1)) & halfMask);
                right = left;
                left = previous;
            }
            at = left << halfBits | right;
        } while (at >= count);
        return at;
    }

    /** Hashes a number with the SplitMix64 mixing function. */
    public static long mix(long number) {
        long z = number + 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    private static void digits(long number, byte[] key) {
        long rest = number;
        for (int i = BYTES - 1; i >= 0; i--) {
            key[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
    }
}
