package kvstore.sstable;

import java.io.IOException;
import java.util.Arrays;
import kvstore.sorted.KeyPrefix;
import kvstore.sorted.TableSteps;

/**
 * The in-memory sparse index of a table: one fence pointer for each data chunk in which an entry starts. A
 * <em>fence</em> is the offset of the first entry that starts in the chunk, plus the shortest prefix of its key that
 * separates it from the previous key. The entries between two fences form a <em>run</em>: they all start in one chunk,
 * and only the last can extend beyond it.
 *
 * <p>The full index is not needed in memory. A lookup reads one run and searches it; it must read the whole chunk
 * anyway to verify the checksum. Ten million entries of 116 bytes need 300,000 fences, which take a few megabytes,
 * whereas their index block takes 280 MB.
 */
final class SparseIndex {
    private final byte[] keys;
    private final int[] keyEnds;
    private final long[] offsets;

    /** The length of the prefix shared by all fences except the first. */
    private final int common;

    /**
     * The eight bytes of each fence key after the common prefix, stored contiguously. Most searches need nothing else.
     */
    private final long[] prefixes;

    private SparseIndex(byte[] keys, int[] keyEnds, long[] offsets) {
        this.keys = keys;
        this.keyEnds = keyEnds;
        this.offsets = offsets;
        this.common = commonBytes();
        this.prefixes = new long[keyEnds.length];
        for (int run = 1; run < prefixes.length; run++) {
            int start = keyEnds[run - 1] + common;
            prefixes[run] = KeyPrefix.of(keys, start, keyEnds[run] - start);
        }
    }

    private int commonBytes() {
        int bytes = keyEnds.length < 2 ? 0 : keyEnds[1] - keyEnds[0];
        for (int run = 2; run < keyEnds.length; run++) {
            int mismatch = Arrays.mismatch(keys, keyEnds[0], keyEnds[0] + bytes, keys, keyEnds[run - 1], keyEnds[run]);
            bytes = mismatch < 0 ? bytes : mismatch;
        }
        return bytes;
    }

    /** Returns the number of runs. */
    int runs() {
        return keyEnds.length;
    }

    /** Returns the offset of a run's first entry, or the end of the data block if {@code run} equals {@link #runs}. */
    long offset(int run) {
        return offsets[run];
    }

    /**
     * Returns the only run that can contain the key. Keys in earlier runs are smaller, and keys in later runs are
     * larger.
     */
    int runOf(byte[] key) {
        // The first fence key is empty, so no key is smaller.
        int low = 1;
        int high = keyEnds.length;
        if (low < high) {
            int order = compareCommon(key);
            if (order != 0) {
                return order < 0 ? 0 : high - 1;
            }
        }
        long prefix = KeyPrefix.of(key, common, key.length - common);
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(prefixes[middle], prefix);
            if (order == 0) {
                order = Arrays.compareUnsigned(keys, keyEnds[middle - 1], keyEnds[middle], key, 0, key.length);
            }
            if (order <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /** Returns the number of fences compared by the search that found this run; 0 if the common prefix decided it. */
    int steps(byte[] key, int run) {
        boolean decided = runs() > 1 && compareCommon(key) != 0;
        return decided ? 0 : TableSteps.binarySearch(1, keyEnds.length, run + 1);
    }

    /**
     * Compares the start of the key with the common prefix. A nonzero result orders the key relative to all fences but
     * the first.
     */
    private int compareCommon(byte[] key) {
        int start = keyEnds[0];
        int mismatch = Arrays.mismatch(key, 0, Math.min(key.length, common), keys, start, start + common);
        if (mismatch < 0) {
            return 0;
        }
        return mismatch == key.length ? -1 : Byte.compareUnsigned(key[mismatch], keys[start + mismatch]);
    }

    /** Collects the fences during a scan of the index block. */
    static final class Builder {
        private byte[] keys = new byte[1024];
        private int[] keyEnds = new int[16];
        private long[] offsets = new long[16];
        private int runs;
        private long chunkEnd;

        void add(IndexCursor entry) throws IOException {
            if (entry.dataOffset() < chunkEnd) {
                return;
            }
            if (runs == keyEnds.length) {
                keyEnds = Arrays.copyOf(keyEnds, grown(runs, runs + 1L));
                offsets = Arrays.copyOf(offsets, keyEnds.length);
            }
            int keyBytes = runs == 0 ? 0 : keyEnds[runs - 1];
            int length = entry.distinctKeyBytes();
            if (length > keys.length - keyBytes) {
                keys = Arrays.copyOf(keys, grown(keys.length, (long) keyBytes + length));
            }
            System.arraycopy(entry.keyArray(), entry.keyOffset(), keys, keyBytes, length);
            keyEnds[runs] = keyBytes + length;
            offsets[runs] = entry.dataOffset();
            runs++;
            chunkEnd = SsTableFormat.chunkStart(entry.dataOffset()) + SsTableFormat.CHUNK_BYTES;
        }

        SparseIndex build(long dataEnd) {
            int keyBytes = runs == 0 ? 0 : keyEnds[runs - 1];
            long[] ends = Arrays.copyOf(offsets, runs + 1);
            ends[runs] = dataEnd;
            return new SparseIndex(Arrays.copyOf(keys, keyBytes), Arrays.copyOf(keyEnds, runs), ends);
        }

        private static int grown(int capacity, long needed) throws IOException {
            long most = Integer.MAX_VALUE - 8;
            if (needed > most) {
                throw new IOException("the sparse index of a table has at most " + most + " bytes of keys");
            }
            return (int) Math.min(most, Math.max(needed, 2L * capacity));
        }
    }
}
