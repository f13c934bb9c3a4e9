package kvstore.simple.leveled;

import java.util.BitSet;
import java.util.List;

/** A Bloom filter: a set that never misses a key that was added, and wrongly reports about 1 % of all other keys. */
final class Bloom {
    static final int BITS_PER_KEY = 10;

    /** The number of bits that each key sets. The optimum is {@link #BITS_PER_KEY} times ln 2. */
    private static final int PROBES = 7;

    private final int bitCount;
    private final BitSet bits;

    Bloom(List<byte[]> keys) {
        this(keys, BITS_PER_KEY);
    }

    Bloom(List<byte[]> keys, int bitsPerKey) {
        bitCount = Math.max(Long.SIZE, Math.multiplyExact(keys.size(), bitsPerKey));
        bits = new BitSet(bitCount);
        keys.forEach(this::add);
    }

    private void add(byte[] key) {
        // exercise week3/simple-bloom
        long hash = hash(key);
        for (int probe = 0; probe < PROBES; probe++) {
            bits.set(bitOf(hash, probe));
        }
        // exercise ends
    }

    /** Returns {@code false} only if the key was not added. */
    boolean mightContain(byte[] key) {
        // exercise week3/simple-bloom
        long hash = hash(key);
        for (int probe = 0; probe < PROBES; probe++) {
            if (!bits.get(bitOf(hash, probe))) {
                return false;
            }
        }
        return true;
        // exercise ends
    }

    /** Double hashing: returns (one half of the hash + probe × the other half) modulo {@link #bitCount}. */
    private int bitOf(long hash, int probe) {
        // exercise week3/simple-bloom
        int start = (int) hash;
        int step = (int) (hash >>> 32);
        return Math.floorMod(start + probe * step, bitCount);
        // exercise ends
    }

    /** Returns 64 well-mixed bits. {@code Arrays.hashCode} would give many similar keys the same hash. */
    private static long hash(byte[] key) {
        long hash = key.length;
        for (byte b : key) {
            hash = (hash + b) * 0x9E3779B97F4A7C15L; // 2^64 divided by the golden ratio
            hash ^= hash >>> 29;
        }
        return hash;
    }
}
