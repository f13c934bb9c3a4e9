package kvstore.sorted;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of fragmented range tombstones: disjoint key ranges, each with a <em>stamp</em> that orders it
 * relative to the data. A tombstone hides the entries with a smaller stamp. Memtables use sequence numbers as stamps,
 * and tables use ages.
 *
 * <p>The set is a step function from keys to stamps. Its boundaries are stored in a persistent treap, so lookups and
 * updates take logarithmic time, and an update shares all but a logarithmic number of nodes with the previous set.
 * Adjacent ranges with the same stamp are coalesced.
 */
public final class RangeTombstones {
    /** The stamp of keys that no tombstone covers. It is smaller than the stamp of any tombstone. */
    public static final long UNCOVERED = 0;

    /** The set without tombstones. */
    public static final RangeTombstones EMPTY = new RangeTombstones(null);

    private static final byte[] START = {};
    private static final int NODE_BYTES = 48;

    private final @Nullable Node root;

    private RangeTombstones(@Nullable Node root) {
        this.root = root;
    }

    /**
     * A maximal range of keys with the same stamp. The arrays are shared and must not be modified.
     *
     * @param from the inclusive lower bound
     * @param to the exclusive upper bound, or {@code null}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Fragment(byte[] from, byte @Nullable [] to, long stamp) {
        public KeyRange range() {
            return KeyRange.of(from, to);
        }

        /** Returns the total length of the bounds. */
        public int boundBytes() {
            return from.length + (to == null ? 0 : to.length);
        }

        boolean contains(byte[] key, int offset, int length) {
            return compare(key, offset, length, from) >= 0 && (to == null || compare(key, offset, length, to) < 0);
        }
    }

    /** A boundary, whose stamp applies up to the next boundary. A parent has a higher priority than its children. */
    private static final class Node {
        final byte[] key;
        final long stamp;
        final int priority;
        final @Nullable Node left;
        final @Nullable Node right;

        /** The number of tombstones in this subtree. */
        final int tombstones;

        /** The highest stamp in this subtree. */
        final long newest;

        Node(byte[] key, long stamp, int priority, @Nullable Node left, @Nullable Node right) {
            this.key = key;
            this.stamp = stamp;
            this.priority = priority;
            this.left = left;
            this.right = right;
            this.tombstones = (stamp == UNCOVERED ? 0 : 1) + size(left) + size(right);
            this.newest = Math.max(stamp, Math.max(newest(left), newest(right)));
        }

        Node with(@Nullable Node newLeft, @Nullable Node newRight) {
            return new Node(key, stamp, priority, newLeft, newRight);
        }
    }

    /** Returns a set in which all keys of the range have the stamp. {@link #UNCOVERED} removes their tombstones. */
    public RangeTombstones with(KeyRange range, long stamp) {
        if (range.isEmpty()) {
            return this;
        }
        byte[] from = Objects.requireNonNullElse(range.from(), START);
        byte[] to = range.to();
        Node result = appendBoundary(before(root, from), from, stamp);
        if (to != null) {
            result = join(appendBoundary(result, to, stampAt(to, 0, to.length)), after(root, to));
        }
        return result == null ? EMPTY : new RangeTombstones(result);
    }

    /** Returns the stamp of the tombstone that covers the key, or {@link #UNCOVERED}. Allocates nothing. */
    public long stampAt(byte[] key, int offset, int length) {
        long stamp = UNCOVERED;
        Node node = root;
        while (node != null) {
            if (compare(key, offset, length, node.key) >= 0) {
                stamp = node.stamp;
                node = node.right;
            } else {
                node = node.left;
            }
        }
        return stamp;
    }

    /** Returns the tombstone that covers the key, or else the gap between tombstones that contains the key. */
    public Fragment fragmentAt(byte[] key, int offset, int length) {
        return find(key, offset, length, true);
    }

    /** Returns the tombstone or gap that contains the keys just below an exclusive upper bound. */
    Fragment fragmentBefore(byte[] bound) {
        return find(bound, 0, bound.length, false);
    }

    /** @param inclusive whether a fragment that starts exactly at the key matches */
    private Fragment find(byte[] key, int offset, int length, boolean inclusive) {
        byte[] from = START;
        byte[] to = null;
        long stamp = UNCOVERED;
        Node node = root;
        while (node != null) {
            int order = compare(key, offset, length, node.key);
            if (order > 0 || (order == 0 && inclusive)) {
                from = node.key;
                stamp = node.stamp;
                node = node.right;
            } else {
                to = node.key;
                node = node.left;
            }
        }
        return new Fragment(from, to, stamp);
    }

    /** Returns all tombstones in key order. */
    public List<Fragment> fragments() {
        return overlapping(START, null);
    }

    /**
     * Returns the whole tombstones that cover any key between two inclusive bounds, in key order.
     *
     * @param last {@code null} means no upper bound
     */
    public List<Fragment> overlapping(byte[] first, byte @Nullable [] last) {
        List<Fragment> found = new ArrayList<>();
        byte[] next = first;
        while (next != null && (last == null || Arrays.compareUnsigned(next, last) <= 0)) {
            Fragment fragment = fragmentAt(next, 0, next.length);
            if (fragment.stamp != UNCOVERED) {
                found.add(fragment);
            }
            next = fragment.to;
        }
        return found;
    }

    /** Returns the highest stamp of any key between two inclusive bounds. */
    public long newestIn(byte[] first, byte[] last) {
        long atBounds = Math.max(stampAt(first, 0, first.length), stampAt(last, 0, last.length));
        return Math.max(atBounds, newest(before(after(root, first), last)));
    }

    /** Returns whether all keys between two inclusive bounds have a higher stamp than the given one. */
    public boolean hidesAll(byte[] first, byte[] last, long stamp) {
        byte[] next = first;
        while (next != null && Arrays.compareUnsigned(next, last) <= 0) {
            Fragment fragment = fragmentAt(next, 0, next.length);
            if (fragment.stamp <= stamp) {
                return false;
            }
            next = fragment.to;
        }
        return true;
    }

    public boolean isEmpty() {
        return root == null;
    }

    /** Returns the number of tombstones. */
    public int size() {
        return size(root);
    }

    /** Estimates the heap that one update adds if the previous set is retained, excluding the bounds. */
    public long updateBytes() {
        int depth = Integer.SIZE - Integer.numberOfLeadingZeros(size());
        return 2L * (depth + 1) * NODE_BYTES;
    }

    /** Adds a boundary after all others, unless the last boundary has the same stamp. */
    private static @Nullable Node appendBoundary(@Nullable Node tree, byte[] key, long stamp) {
        long previous = UNCOVERED;
        for (Node node = tree; node != null; node = node.right) {
            previous = node.stamp;
        }
        return previous == stamp
                ? tree
                : join(tree, new Node(key, stamp, ThreadLocalRandom.current().nextInt(), null, null));
    }

    /** Returns the tree of the boundaries that are smaller than the key. */
    private static @Nullable Node before(@Nullable Node tree, byte[] key) {
        if (tree == null) {
            return null;
        }
        return Arrays.compareUnsigned(tree.key, key) < 0
                ? tree.with(tree.left, before(tree.right, key))
                : before(tree.left, key);
    }

    /** Returns the tree of the boundaries that are greater than the key. */
    private static @Nullable Node after(@Nullable Node tree, byte[] key) {
        if (tree == null) {
            return null;
        }
        return Arrays.compareUnsigned(tree.key, key) > 0
                ? tree.with(after(tree.left, key), tree.right)
                : after(tree.right, key);
    }

    /** Concatenates two trees. All boundaries of {@code low} must be smaller than those of {@code high}. */
    private static @Nullable Node join(@Nullable Node low, @Nullable Node high) {
        if (low == null || high == null) {
            return low == null ? high : low;
        }
        return low.priority > high.priority
                ? low.with(low.left, join(low.right, high))
                : high.with(join(low, high.left), high.right);
    }

    private static int size(@Nullable Node tree) {
        return tree == null ? 0 : tree.tombstones;
    }

    private static long newest(@Nullable Node tree) {
        return tree == null ? UNCOVERED : tree.newest;
    }

    private static int compare(byte[] key, int offset, int length, byte[] bound) {
        return Arrays.compareUnsigned(key, offset, offset + length, bound, 0, bound.length);
    }
}
