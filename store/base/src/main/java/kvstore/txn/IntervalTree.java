package kvstore.txn;

import java.util.Arrays;
import java.util.Objects;
import java.util.SplittableRandom;
import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * An interval tree of key ranges, which may overlap or be equal. It is a treap ordered by start key, in which each node
 * also has the greatest end of its subtree. All operations take expected logarithmic time.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class IntervalTree<V> {
    private static final byte[] NO_START = {};

    /** Seeded, so that a controlled schedule can be replayed. */
    private final SplittableRandom priorities = new SplittableRandom(0);

    private @Nullable Node<V> root;
    private long added;

    /** A range in the tree. A {@code null} end means no bound. */
    static final class Node<V> {
        private final V value;
        private final byte[] start;
        private final byte @Nullable [] end;
        private final int priority;

        /** Orders nodes with equal starts. */
        private final long sequence;

        private byte @Nullable [] maxEnd;
        private @Nullable Node<V> left;
        private @Nullable Node<V> right;

        private Node(KeyRange range, V value, int priority, long sequence) {
            this.value = value;
            this.start = Objects.requireNonNullElse(range.from(), NO_START);
            this.end = range.to();
            this.priority = priority;
            this.sequence = sequence;
            this.maxEnd = end;
        }

        private boolean precedes(Node<V> other) {
            int order = Arrays.compareUnsigned(start, other.start);
            return order == 0 ? sequence < other.sequence : order < 0;
        }

        private Node<V> withChildren(@Nullable Node<V> newLeft, @Nullable Node<V> newRight) {
            left = newLeft;
            right = newRight;
            maxEnd = later(later(end, newRight), newLeft);
            return this;
        }
    }

    /** Adds a range that is not empty, and returns the argument for {@link #remove}. */
    Node<V> add(KeyRange range, V value) {
        Node<V> node = new Node<>(range, value, priorities.nextInt(), added++);
        root = insert(root, node);
        return node;
    }

    private Node<V> insert(@Nullable Node<V> tree, Node<V> node) {
        if (tree == null) {
            return node;
        }
        if (node.precedes(tree)) {
            Node<V> child = insert(tree.left, node);
            return child.priority > tree.priority
                    ? child.withChildren(child.left, tree.withChildren(child.right, tree.right))
                    : tree.withChildren(child, tree.right);
        }
        Node<V> child = insert(tree.right, node);
        return child.priority > tree.priority
                ? child.withChildren(tree.withChildren(tree.left, child.left), child.right)
                : tree.withChildren(tree.left, child);
    }

    /** Removes a node, if it is in the tree. */
    void remove(Node<V> node) {
        root = remove(root, node);
    }

    private @Nullable Node<V> remove(@Nullable Node<V> tree, Node<V> node) {
        if (tree == null) {
            return null;
        }
        if (tree.sequence == node.sequence) {
            return join(tree.left, tree.right);
        }
        return node.precedes(tree)
                ? tree.withChildren(remove(tree.left, node), tree.right)
                : tree.withChildren(tree.left, remove(tree.right, node));
    }

    private @Nullable Node<V> join(@Nullable Node<V> lower, @Nullable Node<V> upper) {
        if (lower == null || upper == null) {
            return lower == null ? upper : lower;
        }
        return lower.priority > upper.priority
                ? lower.withChildren(lower.left, join(lower.right, upper))
                : upper.withChildren(join(lower, upper.left), upper.right);
    }

    /** Returns the value of any range that overlaps the given one, which must not be empty, or {@code null}. */
    @Nullable
    V findOverlapping(KeyRange range) {
        byte[] start = Objects.requireNonNullElse(range.from(), NO_START);
        byte[] end = range.to();
        Node<V> node = root;
        while (node != null && !(isBefore(node.start, end) && isBefore(start, node.end))) {
            // If a range on the left ends late enough but does not overlap, it starts too late, like all on the right.
            node = node.left != null && isBefore(start, node.left.maxEnd) ? node.left : node.right;
        }
        return node == null ? null : node.value;
    }

    private static boolean isBefore(byte[] key, byte @Nullable [] end) {
        return end == null || Arrays.compareUnsigned(key, end) < 0;
    }

    private static byte @Nullable [] later(byte @Nullable [] end, @Nullable Node<?> subtree) {
        return end != null && subtree != null && isBefore(end, subtree.maxEnd) ? subtree.maxEnd : end;
    }
}
