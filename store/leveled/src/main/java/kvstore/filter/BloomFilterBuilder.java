package kvstore.filter;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link BloomFilter} from key hashes. The filter size depends on the final key count, so the builder buffers
 * eight bytes per key and sets all bits in one pass at the end.
 *
 * <p>Beyond {@value #MAX_HASHES} keys the buffer would be too large. The builder then switches to setting bits
 * directly, as soon as a filter sized for the maximum key count needs no more memory than a grown buffer. At the end it
 * folds that filter in half repeatedly while it remains large enough. The result has up to twice the requested bits,
 * and fewer false positives.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class BloomFilterBuilder {
    static final int MAX_HASHES = 1 << 22;

    private static final int FIRST_CAPACITY = 1 << 10;

    /** Minimum size of the bit array, so that even an empty filter can be probed. */
    private static final long MIN_BYTES = 8;

    /** A filter whose size is a multiple of this value can be folded in half ten times. */
    private static final int FOLDABLE = 1 << 10;

    private final int bitsPerKey;
    private final int probes;
    private final long maxKeys;
    private long[] hashes = new long[FIRST_CAPACITY];
    private byte @Nullable [] large;
    private int count;

    /** Creates a builder for up to {@value #MAX_HASHES} keys. */
    public BloomFilterBuilder(int bitsPerKey) {
        this(bitsPerKey, MAX_HASHES);
    }

    /**
     * @param bitsPerKey at least 1
     * @param maxKeys the maximum number of keys; a filter for that many keys must fit in an array
     */
    public BloomFilterBuilder(int bitsPerKey, long maxKeys) {
        if (bitsPerKey < 1) {
            throw new IllegalArgumentException("a filter has at least one bit for each key: bitsPerKey=" + bitsPerKey);
        }
        this.bitsPerKey = bitsPerKey;
        this.probes = Probes.bestCount(bitsPerKey);
        this.maxKeys = maxKeys;
    }

    public void add(byte[] key, int offset, int length) {
        add(KeyHash.hash(key, offset, length));
    }

    /** Adds a key by its {@link KeyHash}. */
    public void add(long hash) {
        if (count == maxKeys) {
            throw new IllegalStateException("the filter is full: mostKeys=" + maxKeys);
        }
        if (large == null && count == hashes.length) {
            makeRoom();
        }
        if (large != null) {
            set(large, large.length * (long) Byte.SIZE, hash, probes);
        } else {
            hashes[count] = hash;
        }
        count++;
    }

    private void makeRoom() {
        int more = count * 2;
        if (count >= MAX_HASHES && bytesFor(maxKeys) <= (long) more * Long.BYTES) {
            large = largeFilter();
        } else {
            hashes = Arrays.copyOf(hashes, more);
        }
    }

    /** Converts the buffered hashes into a filter sized for the maximum key count, and releases the buffer. */
    private byte[] largeFilter() {
        long bytes = (bytesFor(maxKeys) + FOLDABLE - 1) / FOLDABLE * FOLDABLE;
        byte[] filter = new byte[Math.toIntExact(bytes)];
        setAll(filter, filter.length);
        hashes = new long[0];
        return filter;
    }

    /** Returns the number of keys added. */
    public int count() {
        return count;
    }

    /** Returns the approximate size of the filter that {@link #build} would return now. */
    public int byteSize() {
        return Math.toIntExact(bytesFor(count) + 1);
    }

    private long bytesFor(long keys) {
        return Math.max(MIN_BYTES, (keys * bitsPerKey + 7) / Byte.SIZE);
    }

    /** Returns a filter of all keys added so far. The caller may add more keys and build again. */
    public byte[] build() {
        byte[] filter;
        if (large == null) {
            filter = new byte[byteSize()];
            setAll(filter, filter.length - 1);
        } else {
            filter = folded(large);
        }
        filter[filter.length - 1] = (byte) probes;
        return filter;
    }

    /**
     * Returns the bits of a filter that is divided into pages of equal size, and removes all keys. All bits of a key
     * are in {@linkplain BloomFilter#pageOf one page}.
     *
     * @throws IllegalStateException if the builder no longer has the hashes, because there were too many
     */
    public byte[][] takePages(int maxPageBytes) {
        if (large != null) {
            throw new IllegalStateException("pages need the hashes of all keys: count=" + count);
        }
        long bytes = bytesFor(count);
        int pageCount = Math.toIntExact((bytes + maxPageBytes - 1) / maxPageBytes);
        int pageBytes = (int) ((bytes + pageCount - 1) / pageCount);
        byte[][] pages = new byte[pageCount][pageBytes];
        for (int i = 0; i < count; i++) {
            set(pages[BloomFilter.pageOf(hashes[i], pageCount)], pageBytes * (long) Byte.SIZE, hashes[i], probes);
        }
        count = 0;
        return pages;
    }

    public int probes() {
        return probes;
    }

    private void setAll(byte[] filter, int bytes) {
        for (int i = 0; i < count; i++) {
            set(filter, bytes * (long) Byte.SIZE, hashes[i], probes);
        }
    }

    /**
     * Halves the filter as often as possible. Halving the size halves every bit position (see {@link Probes#position}),
     * so each bit of the result is the OR of the adjacent bits that map to it.
     */
    private byte[] folded(byte[] filter) {
        int folds = 0;
        while (FOLDABLE >> folds > 1 && filter.length >> (folds + 1) >= bytesFor(count)) {
            folds++;
        }
        byte[] smaller = new byte[(filter.length >> folds) + 1];
        for (int i = 0; i < filter.length; i++) {
            for (int bits = filter[i] & 0xFF; bits != 0; bits &= bits - 1) {
                long position = ((long) i * Byte.SIZE + Integer.numberOfTrailingZeros(bits)) >>> folds;
                smaller[(int) (position >>> 3)] |= (byte) (1 << (position & 7));
            }
        }
        return smaller;
    }

    /** Sets the bits of a key at the positions that {@link Probes} defines. The lowest bit of a byte comes first. */
    private static void set(byte[] filter, long bitCount, long hash, int probes) {
        long number = hash;
        long step = Probes.firstStep(hash);
        for (int i = 0; i < probes; i++) {
            long position = Probes.position(number, bitCount);
            filter[(int) (position >>> 3)] |= (byte) (1 << (position & 7));
            number += step;
            step = Probes.nextStep(step);
        }
    }
}
