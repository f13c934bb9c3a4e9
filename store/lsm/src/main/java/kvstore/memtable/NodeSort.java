package kvstore.memtable;

import java.util.Arrays;

/**
 * A stable radix sort of nodes by key (Knuth, The Art of Computer Programming 3, 5.2.5). Sorts by an 8-byte key prefix,
 * least significant byte first, then sorts each run of equal prefixes by the next eight bytes. Unlike a skip list
 * search, it has no dependent loads, so the CPU can overlap the cache misses.
 */
final class NodeSort {
    /** Ranges of up to this size use insertion sort. */
    private static final int FEW = 16;

    private static final int BUCKETS = 256;

    private final Nodes nodes;
    private final int[] sorted;
    private final int[] scratch;
    private final long[] numbers;
    private final long[] scratchNumbers;
    private final int[] places = new int[BUCKETS];

    private NodeSort(Nodes nodes, int[] unsorted, int count) {
        this.nodes = nodes;
        this.sorted = unsorted;
        this.scratch = new int[count];
        this.numbers = new long[count];
        this.scratchNumbers = new long[count];
    }

    /** Sorts the first {@code count} nodes of the array in place. */
    static void sort(Nodes nodes, int[] unsorted, int count) {
        new NodeSort(nodes, unsorted, count).sort(0, count, 0);
    }

    /** Sorts a range whose keys are equal in all words before {@code firstWord}. */
    private void sort(int from, int to, int firstWord) {
        if (to - from <= FEW) {
            insertionSort(from, to);
            return;
        }
        for (int word = firstWord; ; word += 2) {
            long differing = readNumbers(from, to, word);
            if (differing != 0) {
                sortByNumbers(from, to, differing);
                sortWithinNumbers(from, to, word + 2);
                return;
            }
            if (word >= longest(from, to)) {
                sortByLength(from, to);
                return;
            }
        }
    }

    /** Loads the range's 8-byte prefixes into {@link #numbers}, and returns a mask of the bits in which they differ. */
    private long readNumbers(int from, int to, int word) {
        long differing = 0;
        for (int i = from; i < to; i++) {
            numbers[i] = nodes.prefix(sorted[i], word);
            differing |= numbers[i] ^ numbers[from];
        }
        return differing;
    }

    private void sortByNumbers(int from, int to, long differing) {
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            if ((differing >>> shift & (BUCKETS - 1)) != 0) {
                sortByByte(from, to, shift);
            }
        }
    }

    private void sortByByte(int from, int to, int shift) {
        Arrays.fill(places, 0);
        for (int i = from; i < to; i++) {
            places[(int) (numbers[i] >>> shift) & (BUCKETS - 1)]++;
        }
        int place = from;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            int count = places[bucket];
            places[bucket] = place;
            place += count;
        }
        for (int i = from; i < to; i++) {
            int target = places[(int) (numbers[i] >>> shift) & (BUCKETS - 1)]++;
            scratchNumbers[target] = numbers[i];
            scratch[target] = sorted[i];
        }
        System.arraycopy(scratchNumbers, from, numbers, from, to - from);
        System.arraycopy(scratch, from, sorted, from, to - from);
    }

    private void sortWithinNumbers(int from, int to, int word) {
        int start = from;
        for (int i = from + 1; i <= to; i++) {
            if (i == to || numbers[i] != numbers[start]) {
                if (i - start > 1) {
                    sort(start, i, word);
                }
                start = i;
            }
        }
    }

    /** Sorts keys that differ only in trailing zeros, shortest first. */
    private void sortByLength(int from, int to) {
        long differing = 0;
        for (int i = from; i < to; i++) {
            numbers[i] = nodes.keyLength(sorted[i]);
            differing |= numbers[i] ^ numbers[from];
        }
        sortByNumbers(from, to, differing);
    }

    private int longest(int from, int to) {
        int words = 0;
        for (int i = from; i < to; i++) {
            words = Math.max(words, KeyWords.count(nodes.keyLength(sorted[i])));
        }
        return words;
    }

    private void insertionSort(int from, int to) {
        for (int i = from + 1; i < to; i++) {
            int node = sorted[i];
            int place = i;
            while (place > from && nodes.compare(sorted[place - 1], node) > 0) {
                sorted[place] = sorted[place - 1];
                place--;
            }
            sorted[place] = node;
        }
    }
}
