package kvstore.filter;

import java.util.zip.DataFormatException;

/**
 * A read-only view of a serialized Bloom filter (Bloom, Space/Time Trade-offs in Hash Coding with Allowable Errors,
 * 1970). Queries may return false positives but never false negatives. The bytes are not copied.
 *
 * <p><b>Format.</b> A bit array, least significant bit first in each byte, followed by one byte with the number of
 * probes (1 to 30). {@link KeyHash} defines the hash of a key and {@link Probes} its bit positions. Even an empty
 * filter has a bit array.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Errors.</b> Malformed input is rejected. The caller must detect corruption with a checksum, because a flipped
 * bit can cause a false negative.
 */
public final class BloomFilter {
    private final byte[] bytes;
    private final int offset;
    private final long bitCount;
    private final int probes;

    private BloomFilter(byte[] bytes, int offset, long bitCount, int probes) {
        this.bytes = bytes;
        this.offset = offset;
        this.bitCount = bitCount;
        this.probes = probes;
    }

    /** Returns a view of the whole array. */
    public static BloomFilter of(byte[] bytes) throws DataFormatException {
        return of(bytes, 0, bytes.length);
    }

    /**
     * Returns a view of part of an array, which must not be modified afterwards.
     *
     * @throws DataFormatException if the bytes are not a filter or the number of probes is unsupported; the message
     *     describes what was found
     */
    public static BloomFilter of(byte[] bytes, int offset, int length) throws DataFormatException {
        if (length < 2) {
            throw new DataFormatException("a filter of " + length + " bytes");
        }
        int probes = bytes[offset + length - 1];
        if (!supports(probes)) {
            throw new DataFormatException("a filter with " + (probes & 0xFF) + " probes");
        }
        return new BloomFilter(bytes, offset, (length - 1) * 8L, probes);
    }

    /**
     * Returns a view of a bit array that is not followed by its number of probes.
     *
     * @param probes a number that the caller has {@linkplain #supports checked}
     */
    public static BloomFilter ofBits(byte[] bits, int length, int probes) {
        return new BloomFilter(bits, 0, length * 8L, probes);
    }

    public static boolean supports(int probes) {
        return probes >= 1 && probes <= Probes.MAX_PROBES;
    }

    /** Returns which of a filter's pages has the bits of a key with this {@link KeyHash}. */
    public static int pageOf(long hash, int pages) {
        return (int) Probes.position(hash * Probes.PAGE_FACTOR, pages);
    }

    /** Returns whether the key may have been added. */
    public boolean mayContain(byte[] key) {
        return mayContain(KeyHash.hash(key, 0, key.length));
    }

    /** Returns whether a key with this {@link KeyHash} may have been added. */
    public boolean mayContain(long hash) {
        // Test two bits per iteration. Their positions do not depend on any loaded bit, so the CPU overlaps both loads
        // and speculatively starts the next two. Exiting early pays off because the first two bits reject three
        // quarters of absent keys. A branch after every bit would be mispredicted half of the time.
        long number = hash;
        long step = Probes.firstStep(hash);
        int left = probes;
        for (; left >= 2; left -= 2) {
            int first = bit(number);
            number += step;
            step = Probes.nextStep(step);
            int second = bit(number);
            number += step;
            step = Probes.nextStep(step);
            if ((first & second & 1) == 0) {
                return false;
            }
        }
        return left == 0 || (bit(number) & 1) != 0;
    }

    /** Returns the probed bit in bit 0. The caller must mask off the higher bits. */
    private int bit(long number) {
        long position = Probes.position(number, bitCount);
        return bytes[offset + (int) (position >>> 3)] >>> (position & 7);
    }

    public int probes() {
        return probes;
    }

    public long bitCount() {
        return bitCount;
    }

    /** Returns the theoretical false positive rate after {@code keyCount} keys were added. */
    public double falsePositiveRate(long keyCount) {
        return Math.pow(1 - Math.exp(-(double) probes * keyCount / bitCount), probes);
    }
}
