package kvstore.table;

import java.io.IOException;
import java.util.Arrays;
import kvstore.sorted.KeyPrefix;
import kvstore.sorted.TableSteps;

/**
 * The in-memory index of a partition, which maps keys to blocks and blocks to file offsets. Uses about 28 bytes per
 * block, plus the separators.
 *
 * <p>A separator is the shortest prefix of a block's first key that distinguishes it from the previous key. Most
 * comparisons use only eight bytes of each separator, stored contiguously as longs. A radix table (the landmarks) first
 * narrows the binary search to one bucket of those longs, which is a single step if keys are evenly distributed. This
 * halves the search time among 16,000 blocks.
 *
 * <p>The top-level index of a table is a {@code BlockIndex} too, whose blocks are the partitions.
 */
final class BlockIndex {
    private static final int GROUP_BITS = 4;

    /** The shared prefix, followed by the rest of each separator. The first is empty, so it is not greater than any key. */
    private final byte[] separators;

    private final int[] separatorEnds;

    /** The length of the prefix shared by all separators except the first. */
    private final int common;

    /** The eight bytes of each separator that follow the shared prefix, as a long. */
    private final long[] prefixes;

    /** For each equal-width bucket of the prefix range, the index of the first separator in or after that bucket. */
    private final int[] landmarks;

    private final long leastPrefix;
    private final int landmarkShift;

    /**
     * The end of each block, relative to its group of 16 blocks. Fits in an int because a block is at most about 64
     * MiB.
     */
    private final int[] ends;

    private final long[] groupStarts;

    private BlockIndex(byte[] separators, int[] separatorEnds, int[] ends, long[] groupStarts) {
        this.common = commonBytes(separators, separatorEnds);
        this.separators = withPrefixOnce(separators, separatorEnds, common);
        this.separatorEnds = separatorEnds;
        this.ends = ends;
        this.groupStarts = groupStarts;
        this.prefixes = new long[separatorEnds.length];
        for (int i = 1; i < prefixes.length; i++) {
            int start = separatorEnds[i - 1];
            prefixes[i] = KeyPrefix.of(this.separators, start, separatorEnds[i] - start);
        }
        int count = prefixes.length;
        this.leastPrefix = count < 2 ? 0 : prefixes[1];
        long span = count < 2 ? 0 : prefixes[count - 1] - leastPrefix;
        this.landmarkShift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(span) - bits(count));
        this.landmarks = landmarks(span);
    }

    /** Returns the number of blocks. */
    int blocks() {
        return ends.length;
    }

    /** Returns the file offset of a block, or the end of the last block if {@code block} equals the block count. */
    long offset(int block) {
        if (block == 0) {
            return groupStarts.length == 0 ? 0 : groupStarts[0];
        }
        return groupStarts[(block - 1) >>> GROUP_BITS] + ends[block - 1];
    }

    /** Returns the on-disk size of a block. */
    int storedBytes(int block) {
        return (int) (offset(block + 1) - offset(block));
    }

    /** Returns the approximate memory usage of this index. */
    long memoryBytes() {
        return 200L
                + separators.length
                + 4L * (separatorEnds.length + landmarks.length + ends.length)
                + 8L * (prefixes.length + groupStarts.length);
    }

    /**
     * Returns the only block that can contain the key. Earlier blocks have smaller keys and later blocks larger keys.
     */
    int blockOf(byte[] key) {
        if (prefixes.length < 2) {
            return 0;
        }
        if (common > 0) {
            int order = compareCommon(key);
            if (order != 0) {
                return order < 0 ? 0 : prefixes.length - 1;
            }
        }
        long prefix = KeyPrefix.of(key, common, key.length - common);
        if (Long.compareUnsigned(prefix, leastPrefix) < 0) {
            return 0;
        }
        int part = partOf(prefix);
        return search(key, prefix, landmarks[part], end(part)) - 1;
    }

    /**
     * Returns the bucket of a prefix that is at least {@link #leastPrefix}, or the bucket count if it is past all
     * buckets.
     */
    private int partOf(long prefix) {
        long part = (prefix - leastPrefix) >>> landmarkShift;
        return part < landmarks.length - 1 && part >= 0 ? (int) part : landmarks.length - 1;
    }

    /** Returns the index of the first separator after a bucket. */
    private int end(int part) {
        return part + 1 < landmarks.length ? landmarks[part + 1] : prefixes.length;
    }

    /** Returns the number of separator comparisons made by a search for {@code key} that ended in {@code block}. */
    int steps(int block, byte[] key) {
        if (prefixes.length < 2 || compareCommon(key) != 0) {
            return 0;
        }
        long prefix = KeyPrefix.of(key, common, key.length - common);
        if (Long.compareUnsigned(prefix, leastPrefix) < 0) {
            return 0;
        }
        int part = partOf(prefix);
        return TableSteps.binarySearch(landmarks[part], end(part), block + 1);
    }

    /** Compares the separator of a block with a key. */
    int compareSeparator(int block, byte[] key) {
        if (block == 0) {
            return -key.length;
        }
        int order = compareCommon(key);
        return order == 0 ? compareRest(block, key) : -order;
    }

    /** Like {@link #compareSeparator}, for a key that starts with the shared prefix. */
    private int compareRest(int block, byte[] key) {
        return Arrays.compareUnsigned(
                separators, separatorEnds[block - 1], separatorEnds[block], key, common, key.length);
    }

    /**
     * Returns the index of the first separator greater than the key, which must be in {@code from} to {@code to}
     * inclusive. It branches on purpose: the processor then loads the next prefix speculatively, instead of waiting for
     * one cache miss after another.
     */
    private int search(byte[] key, long prefix, int from, int to) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(prefixes[middle], prefix);
            if (order == 0) {
                order = compareRest(middle, key);
            }
            if (order <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static int bits(int count) {
        return Math.max(1, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(Math.max(count, 1)));
    }

    /**
     * Builds the radix table. Element p is the first separator in bucket p or later; the last element is the separator
     * count.
     */
    private int[] landmarks(long span) {
        int count = prefixes.length;
        int parts = (int) (span >>> landmarkShift) + 1;
        int[] marks = new int[parts + 1];
        int next = 1;
        for (int part = 0; part < parts; part++) {
            while (next < count && ((prefixes[next] - leastPrefix) >>> landmarkShift) < part) {
                next++;
            }
            marks[part] = next;
        }
        marks[parts] = count;
        return marks;
    }

    /**
     * Returns the shared prefix length. The separators are sorted, so comparing the first non-empty one with the last
     * suffices.
     */
    private static int commonBytes(byte[] separators, int[] separatorEnds) {
        int last = separatorEnds.length - 1;
        if (last < 1) {
            return 0;
        }
        int start = separatorEnds[0];
        int mismatch = Arrays.mismatch(
                separators, start, separatorEnds[1], separators, separatorEnds[last - 1], separatorEnds[last]);
        return mismatch < 0 ? separatorEnds[1] - start : mismatch;
    }

    /**
     * Drops the shared prefix from all but the first non-empty separator, in place, and adjusts the ends. With long keys, it
     * would make a partition so large that the cache could not keep it, nor therefore its blocks.
     */
    private static byte[] withPrefixOnce(byte[] separators, int[] separatorEnds, int common) {
        int start = 0;
        int used = common;
        for (int i = 0; i < separatorEnds.length; i++) {
            int rest = Math.max(0, separatorEnds[i] - start - common);
            System.arraycopy(separators, start + common, separators, used, rest);
            start = separatorEnds[i];
            used += rest;
            separatorEnds[i] = used;
        }
        return Arrays.copyOf(separators, used);
    }

    /**
     * Compares a key with the shared prefix: negative if the key precedes all non-empty separators, positive if it
     * follows them, and 0 if it starts with the prefix.
     */
    private int compareCommon(byte[] key) {
        int mismatch = Arrays.mismatch(key, 0, Math.min(key.length, common), separators, 0, common);
        if (mismatch < 0) {
            return 0;
        }
        return mismatch == key.length ? -1 : Byte.compareUnsigned(key[mismatch], separators[mismatch]);
    }

    /** Builds an index from separators and block sizes, added in block order. */
    static final class Builder {
        private byte[] separators = new byte[1024];
        private final int[] separatorEnds;
        private final int[] ends;
        private final long[] groupStarts;
        private int blocks;
        private long end;

        /** @param start the file offset of the first block */
        Builder(int blocks, long start) {
            end = start;
            separatorEnds = new int[blocks];
            ends = new int[blocks];
            groupStarts = new long[(blocks + (1 << GROUP_BITS) - 1) >>> GROUP_BITS];
        }

        void add(byte[] separator, int length, int storedBytes) throws IOException {
            int start = blocks == 0 ? 0 : separatorEnds[blocks - 1];
            if (length > separators.length - start) {
                separators = Arrays.copyOf(separators, grown(separators.length, (long) start + length));
            }
            System.arraycopy(separator, 0, separators, start, length);
            separatorEnds[blocks] = start + length;
            int group = blocks >>> GROUP_BITS;
            if (blocks % (1 << GROUP_BITS) == 0) {
                groupStarts[group] = end;
            }
            end += storedBytes;
            ends[blocks] = (int) (end - groupStarts[group]);
            blocks++;
        }

        private static int grown(int capacity, long needed) throws IOException {
            if (needed > TableFormat.MAX_SECTION_BYTES) {
                throw new IOException("the index of a table has at most " + TableFormat.MAX_SECTION_BYTES
                        + " bytes of separators in memory");
            }
            return (int) Math.min(TableFormat.MAX_SECTION_BYTES, Math.max(needed, 2L * capacity));
        }

        BlockIndex build() {
            return new BlockIndex(separators, separatorEnds, ends, groupStarts);
        }
    }
}
