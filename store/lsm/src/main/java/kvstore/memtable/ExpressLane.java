package kvstore.memtable;

import java.util.Arrays;
import kvstore.sorted.KeyPrefix;

/**
 * A cache-friendly index over a skip list: a snapshot of one level, stored as parallel arrays of node addresses and
 * 8-byte key prefixes. A search does a binary search of the arrays, then continues in the list from the last indexed
 * node before the key. This replaces all but the last few steps, each a cache miss, with steps in an array that fits in
 * the CPU cache. Based on S. Sprenger, S. Zeuch and U. Leser, "Cache-Sensitive Skip List: Efficient Range Queries on
 * modern CPUs", 2016. There the arrays replace the upper levels; here those levels remain, so the list is complete
 * without a lane and supports concurrent inserts.
 *
 * <p>A stale lane is still correct. Nodes are never removed, and because they are linked bottom-up, each indexed node
 * is linked at the lane's level and all lower levels. Nodes inserted later are found in the list.
 *
 * <p>With 16-byte keys in random order, the lane cuts the time for half a million inserts, and for gets from a list of
 * that size, by 30%. It costs three bytes per key.
 *
 * <p>Immutable.
 */
final class ExpressLane {
    /** The level normally indexed, which one key in four reaches. A higher level would leave more steps in the list. */
    static final int LEVEL = 1;

    /** The level of a lane that indexes every key; see {@link ReadLane}. */
    private static final int LOWEST = 0;

    /** Minimum number of nodes for a lane. A smaller list fits in the CPU cache anyway. */
    private static final int FIRST_NODES = 16;

    /** Maximum number of newer nodes to step through between two indexed nodes. Random keys leave at most about one. */
    private static final int MAX_BETWEEN = 8;

    static final ExpressLane EMPTY = new ExpressLane(LEVEL, new int[0], 0, new long[0], new int[0], new int[0]);

    /** The skip list level that this lane indexes. */
    private final int level;

    private final int[] starts;
    private final int size;

    /** The eight bytes of each key that follow the common prefix, encoded so that signed comparison gives key order. */
    private final long[] prefixes;

    /** The prefix common to all keys of the lane, as words. */
    private final int[] common;

    /** For a complete lane, the address of each node's newest value when the lane was built; otherwise empty. */
    private final int[] values;

    private ExpressLane(int level, int[] starts, int size, long[] prefixes, int[] common, int[] values) {
        this.level = level;
        this.starts = starts;
        this.size = size;
        this.prefixes = prefixes;
        this.common = common;
        this.values = values;
    }

    /** Returns the number of indexed nodes. */
    int length() {
        return size;
    }

    /** Returns the node count of the lane's level at which a rebuild pays off: 1.5 times the size of this lane. */
    int outgrownAt() {
        return Math.max(FIRST_NODES, size + (size >>> 1));
    }

    /** Returns the number of levels left to search after this lane: all of them if the lane is empty. */
    int levelsBelow() {
        return size == 0 ? Nodes.MAX_HEIGHT : level + 1;
    }

    /** Returns whether the lane indexes every node that the list had when the lane was built. */
    boolean isComplete() {
        return level == LOWEST;
    }

    long memoryBytes() {
        return (starts.length + values.length) * (long) Integer.BYTES + prefixes.length * (long) Long.BYTES;
    }

    /** Builds a lane of the list's current state. Concurrent inserts are allowed. */
    ExpressLane renewed(Nodes nodes) {
        int[] found = new int[outgrownAt() + FIRST_NODES];
        int count = 0;
        int node = nodes.next(nodes.head(), level);
        // Traverse each segment from its already known start node, so that the CPU can overlap the cache misses. Only
        // following the links would serialize them.
        for (int i = 0; i <= size; i++) {
            int end = i < size ? starts[i] : 0;
            for (; node != end; node = nodes.next(node, level)) {
                found = with(found, count++, node);
            }
            if (end != 0) {
                found = with(found, count++, end);
                node = nodes.next(end, level);
            }
        }
        return of(found, count, nodes, this);
    }

    private static int[] with(int[] nodes, int count, int node) {
        int[] longer = count == nodes.length ? Arrays.copyOf(nodes, 2 * count) : nodes;
        longer[count] = node;
        return longer;
    }

    /** Builds a lane of the first {@code size} nodes, at least one, of a sorted array. Takes ownership of the array. */
    static ExpressLane of(int[] starts, int size, Nodes nodes) {
        return of(starts, size, nodes, EMPTY);
    }

    /** Like {@link #of}, for a complete lane: all nodes of a list, with the addresses of their values. */
    static ExpressLane ofAll(int[] sorted, int[] values, Nodes nodes) {
        ExpressLane all = of(sorted, sorted.length, nodes);
        return new ExpressLane(LOWEST, sorted, sorted.length, all.prefixes, all.common, values);
    }

    /** @param old a lane of a subset of these nodes, whose prefixes are reused instead of being read from the nodes */
    private static ExpressLane of(int[] starts, int size, Nodes nodes, ExpressLane old) {
        // The keys are sorted, so the common prefix of the first and last key is common to all.
        int[] common = nodes.commonWords(starts[0], starts[size - 1]);
        int known = Arrays.equals(common, old.common) ? old.size : 0;
        long[] prefixes = new long[size];
        for (int i = 0, place = 0; i < size; i++) {
            prefixes[i] = place < known && starts[i] == old.starts[place]
                    ? old.prefixes[place++]
                    : signed(nodes.prefix(starts[i], common.length));
        }
        return new ExpressLane(LEVEL, starts, size, prefixes, common, new int[0]);
    }

    /**
     * Returns the index of the last indexed node before the key, or -1, which stands for the head, if there is none.
     */
    int placeBefore(byte[] key, int offset, int length, Nodes nodes) {
        if (size == 0) {
            return -1;
        }
        int order = KeyWords.compareBeginning(key, offset, length, common);
        if (order != 0) {
            return order < 0 ? -1 : size - 1;
        }
        int commonBytes = Integer.BYTES * common.length;
        long prefix = signed(KeyPrefix.of(key, offset + commonBytes, length - commonBytes));
        int before = lastBelow(prefix);
        return before + 1 < size && prefixes[before + 1] == prefix
                ? lastBefore(key, offset, length, before, prefix, nodes)
                : before;
    }

    /** Returns the node at an index, or the head for -1. */
    int node(int place, Nodes nodes) {
        return place < 0 ? nodes.head() : starts[place];
    }

    /**
     * Returns the address of a node's newest value when this complete lane was built, or {@link Versions#TOMBSTONE}.
     */
    int value(int place) {
        return values[place];
    }

    /**
     * Returns the next indexed node, or 0. For an index from {@link #placeBefore}, its key is not less than the search
     * key.
     */
    int nodeAfter(int place) {
        return place + 1 < size ? starts[place + 1] : 0;
    }

    /**
     * Returns whether so many nodes have been inserted after this index that a search from the head is faster. This
     * happens with ascending keys, such as timestamps or counters, which are all inserted at one position. With two
     * interleaved ascending sequences and 200,000 keys, a put took 29 µs without this check and 2.5 µs with it.
     */
    boolean crowdedAfter(int place, Nodes nodes) {
        if (size == 0) {
            return false;
        }
        int node = node(place, nodes);
        int end = nodeAfter(place);
        for (int passed = 0; passed <= MAX_BETWEEN; passed++) {
            node = nodes.next(node, level);
            if (node == end) {
                return false;
            }
        }
        return true;
    }

    /** Returns the last index with a smaller prefix, or -1. A branchless binary search, to avoid mispredictions. */
    private int lastBelow(long prefix) {
        int below = -1;
        for (int left = prefixes.length; left > 0; ) {
            int half = (left + 1) >>> 1;
            boolean less = prefixes[below + half] < prefix;
            below = less ? below + half : below;
            left = less ? left - half : half - 1;
        }
        return below;
    }

    /**
     * Returns the last index with a smaller key, comparing full keys for the nodes after {@code below} that have an
     * equal prefix.
     */
    private int lastBefore(byte[] key, int offset, int length, int below, long prefix, Nodes nodes) {
        int before = below;
        for (int left = size - 1 - below; left > 0; ) {
            int half = (left + 1) >>> 1;
            int middle = before + half;
            if (prefixes[middle] == prefix && nodes.compare(key, offset, length, starts[middle]) > 0) {
                before = middle;
                left -= half;
            } else {
                left = half - 1;
            }
        }
        return before;
    }

    private static long signed(long unsigned) {
        return unsigned ^ Long.MIN_VALUE;
    }
}
