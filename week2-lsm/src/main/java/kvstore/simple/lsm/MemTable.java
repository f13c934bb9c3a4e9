package kvstore.simple.lsm;

import java.util.Arrays;
import java.util.Random;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * The newest entry of each recently written key, in a skip list. Level 0 links all nodes in key order, and each higher
 * level links about a quarter of the level below, so a search takes O(log n) steps.
 */
final class MemTable {
    private static final int MAX_HEIGHT = 12;

    /** The approximate heap size of a node, without the bytes of its key and value. */
    private static final int NODE_BYTES = 100;

    private static final class Node {
        /** The key of {@link #entry}. A search that reads it from here saves a cache miss at each step. */
        final byte[] key;

        KeyValue entry;

        /** The successor on each level of this node, or {@code null} at the end of that level. */
        final @Nullable Node[] next;

        Node(KeyValue entry, int height) {
            this.key = entry.key();
            this.entry = entry;
            this.next = new Node[height];
        }
    }

    /** A sentinel before the first key, on all levels. */
    private final Node head = new Node(new KeyValue(Bytes.EMPTY, null), MAX_HEIGHT);

    private final Random random = new Random(1); // a fixed seed makes failures repeatable
    private long bytes;

    /** Adds a put or a tombstone. */
    void put(KeyValue entry) {
        insert(entry);
        bytes += NODE_BYTES + entry.size();
    }

    /** Returns the size of all writes so far. Overwritten entries count too, so that a limit also bounds the log. */
    long bytes() {
        return bytes;
    }

    /** Returns, for each level, the last node whose key is less than {@code key}; {@link #head} if there is none. */
    private Node[] predecessors(byte[] key) {
        // exercise week2/simple-skip-list
        Node[] before = new Node[MAX_HEIGHT];
        Node node = head;
        for (int level = MAX_HEIGHT - 1; level >= 0; level--) {
            Node next = node.next[level];
            while (next != null && Bytes.compare(next.key, key) < 0) {
                node = next;
                next = node.next[level];
            }
            before[level] = node;
        }
        return before;
        // exercise ends
    }

    /** Replaces the entry of an existing key, or links a new node of random height. */
    private void insert(KeyValue entry) {
        // exercise week2/simple-skip-list
        Node[] before = predecessors(entry.key());
        Node found = before[0].next[0];
        if (found != null && Arrays.equals(found.key, entry.key())) {
            found.entry = entry;
            return;
        }
        int height = 1;
        while (height < MAX_HEIGHT && random.nextInt(4) == 0) {
            height++;
        }
        Node node = new Node(entry, height);
        for (int level = 0; level < height; level++) {
            node.next[level] = before[level].next[level];
            before[level].next[level] = node;
        }
        // exercise ends
    }

    /** Returns the key's entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) {
        // exercise week2/simple-skip-list
        Node node = predecessors(key)[0].next[0];
        return node != null && Arrays.equals(node.key, key) ? node.entry : null;
        // exercise ends
    }

    /** Iterates over the entries whose key is at least {@code from}, including tombstones. */
    EntryIterator scan(byte[] from) {
        // exercise week2/simple-skip-list
        return new EntryIterator() {
            private @Nullable Node node = predecessors(from)[0].next[0];

            @Override
            public @Nullable KeyValue next() {
                if (node == null) {
                    return null;
                }
                KeyValue entry = node.entry;
                node = node.next[0];
                return entry;
            }
        };
        // exercise ends
    }

    /** Counts the nodes on a level, which shows the shape of the list. */
    int nodesOnLevel(int level) {
        int count = 0;
        for (Node node = head.next[level]; node != null; node = node.next[level]) {
            count++;
        }
        return count;
    }
}
