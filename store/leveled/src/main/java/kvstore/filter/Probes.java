package kvstore.filter;

/**
 * The probe sequence of a Bloom filter: the number and positions of a key's bits.
 *
 * <p><b>Format.</b> Persisted filters depend on this sequence. For a key hash {@code h} and {@code d = rotateLeft(h,
 * 32)}, the bits are {@code position(h)}, {@code position(h + d)}, {@code position(h + d + rotateLeft(d, 9))} and so
 * on: the step is rotated by nine bits after each addition. In a filter of m bits, the position of an unsigned number
 * is {@code number * m / 2^64}.
 */
final class Probes {
    /*
     * Double hashing (Kirsch and Mitzenmacher, Less Hashing, Same Performance: Building a Better Bloom Filter, 2006)
     * derives all k probes from one hash, using its two halves as start and step. With a constant step, two keys with
     * the same start and step share all bits, and many keys with similar values share most. This is measurable in small
     * filters with many probes: 1.17 times the theoretical false positive rate for 1,000 keys at 20 bits per key.
     * Rotating the step costs one instruction and restores the theoretical rate.
     *
     * Positions are reduced by multiplication (Lemire, Fast Random Integer Generation in an Interval, 2019), so the
     * filter size need not be rounded up to a power of two.
     */

    static final int MAX_PROBES = 30;

    /** Mixes the hash before it selects a page. Otherwise the keys of a page would share their first probe. */
    static final long PAGE_FACTOR = 0x9E3779B97F4A7C15L;

    private static final int TURN = 9;

    private Probes() {}

    /** Returns the number of probes that minimizes false positives: ln 2 times the bits per key. */
    static int bestCount(int bitsPerKey) {
        return Math.max(1, Math.min(MAX_PROBES, (int) Math.round(bitsPerKey * Math.log(2))));
    }

    static long firstStep(long hash) {
        return Long.rotateLeft(hash, 32);
    }

    static long nextStep(long step) {
        return Long.rotateLeft(step, TURN);
    }

    /** Maps an unsigned number to the range 0 to {@code bitCount - 1}. */
    static long position(long number, long bitCount) {
        return Math.multiplyHigh(number, bitCount) + (number >> 63 & bitCount); // bitCount is never negative
    }
}
