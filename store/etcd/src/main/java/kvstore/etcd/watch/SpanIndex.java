package kvstore.etcd.watch;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kvstore.etcd.mvcc.KeySpan;
import org.jspecify.annotations.Nullable;

/**
 * A map from spans to values that finds the spans containing a key. Ranges are kept in an interval tree: a treap,
 * ordered by start key, in which each node has the highest end of its subtree.
 *
 * <p>Not thread-safe.
 */
final class SpanIndex<V> {
    private static final Comparator<KeySpan> ORDER =
            Comparator.comparing(KeySpan::key, KeySpan.KEY_ORDER).thenComparing(KeySpan::end, KeySpan.KEY_ORDER);

    private static final ByteString UNBOUNDED = KeySpan.ALL.end();

    private final Map<KeySpan, V> values = new HashMap<>();
    private @Nullable Node<V> root;

    private static final class Node<V> {
        private final KeySpan span;
        private final V value;
        private final int priority = ThreadLocalRandom.current().nextInt();
        private ByteString maxEnd;
        private @Nullable Node<V> left;
        private @Nullable Node<V> right;

        Node(KeySpan span, V value) {
            this.span = span;
            this.value = value;
            this.maxEnd = span.end();
        }

        Node<V> link(@Nullable Node<V> newLeft, @Nullable Node<V> newRight) {
            left = newLeft;
            right = newRight;
            maxEnd = span.end();
            include(left);
            include(right);
            return this;
        }

        private void include(@Nullable Node<V> child) {
            if (child != null && !maxEnd.equals(UNBOUNDED) && child.endsAfter(maxEnd)) {
                maxEnd = child.maxEnd;
            }
        }

        boolean endsAfter(ByteString key) {
            return maxEnd.equals(UNBOUNDED) || KeySpan.KEY_ORDER.compare(key, maxEnd) < 0;
        }
    }

    @Nullable
    V get(KeySpan span) {
        return values.get(span);
    }

    Iterable<V> values() {
        return values.values();
    }

    V computeIfAbsent(KeySpan span, Supplier<V> factory) {
        return values.computeIfAbsent(span, absent -> {
            V value = factory.get();
            if (!span.isSingleKey()) {
                root = insert(root, new Node<>(span, value));
            }
            return value;
        });
    }

    void remove(KeySpan span) {
        if (values.remove(span) != null && !span.isSingleKey()) {
            root = delete(root, span);
        }
    }

    /** Passes the value of each span that contains a key to an action, and returns the number of ranges examined. */
    int forEachContaining(ByteString key, Consumer<V> action) {
        V exact = values.get(KeySpan.only(key));
        if (exact != null) {
            action.accept(exact);
        }
        return search(root, key, action);
    }

    private int search(@Nullable Node<V> node, ByteString key, Consumer<V> action) {
        if (node == null || !node.endsAfter(key)) {
            return 0;
        }
        int examined = 1 + search(node.left, key, action);
        if (KeySpan.KEY_ORDER.compare(key, node.span.key()) < 0) {
            return examined;
        }
        if (node.span.contains(key)) {
            action.accept(node.value);
        }
        return examined + search(node.right, key, action);
    }

    private Node<V> insert(@Nullable Node<V> node, Node<V> added) {
        if (node == null) {
            return added;
        }
        if (ORDER.compare(added.span, node.span) < 0) {
            Node<V> child = insert(node.left, added);
            return child.priority > node.priority
                    ? child.link(child.left, node.link(child.right, node.right))
                    : node.link(child, node.right);
        }
        Node<V> child = insert(node.right, added);
        return child.priority > node.priority
                ? child.link(node.link(node.left, child.left), child.right)
                : node.link(node.left, child);
    }

    private @Nullable Node<V> delete(@Nullable Node<V> node, KeySpan span) {
        if (node == null) {
            return null;
        }
        int order = ORDER.compare(span, node.span);
        if (order == 0) {
            return join(node.left, node.right);
        }
        return order < 0
                ? node.link(delete(node.left, span), node.right)
                : node.link(node.left, delete(node.right, span));
    }

    private @Nullable Node<V> join(@Nullable Node<V> low, @Nullable Node<V> high) {
        if (low == null || high == null) {
            return low == null ? high : low;
        }
        return low.priority > high.priority
                ? low.link(low.left, join(low.right, high))
                : high.link(join(low, high.left), high.right);
    }
}
