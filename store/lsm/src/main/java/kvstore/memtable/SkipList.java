package kvstore.memtable;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A concurrent skip list of versioned keys, based on W. Pugh, "Skip Lists: A Probabilistic Alternative to Balanced
 * Trees", Communications of the ACM 33(6), 1990. Every node is linked at level 0, and a random subset of each level is
 * also linked at the next, which lets a search skip the other nodes. Searches and inserts take O(log n) expected steps.
 *
 * <p>Pugh's list is single-threaded. This one allows concurrent reads and inserts, which is simple because <em>nothing
 * is ever removed</em>: a deletion is another version, and the whole list is eventually discarded. A link changes only
 * when a node is inserted there, by compare-and-set, and needs no deletion mark. In addition, one node holds all
 * versions of its key, so an overwrite changes no tower and does not lengthen searches.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>At each level the keys ascend strictly.
 *   <li>A node in the list of a level is in the lists of all lower levels: it is linked from the bottom up.
 *   <li>A node is linked at level 0 only with a key and at least one version, and is never unlinked. Key and height
 *       never change.
 *   <li>The versions of a node descend strictly in sequence number.
 *   <li>The target of a link is written before the link (compare-and-set has release semantics), and links are read
 *       with acquire semantics. A thread that reaches a node or version sees all of it and everything it links to.
 * </ol>
 *
 * <p>During an insert, a tall node is briefly linked only at its lower levels. Searches remain correct, by invariant 2
 * and because level 0 determines the result; they may only take a few more steps.
 *
 * @see kvstore.simple.lsm.MemTable the simple version, to read first
 */
final class SkipList {
    /** A value that never occurs as a node's first word, because it would mean a key of 2^27 bytes. */
    private static final int NO_NODE = -1;

    private static final int FETCHED_AHEAD = 16;

    private final IntArena arena;
    private final Nodes nodes;
    private final Versions versions;
    private final Splices splices = new Splices();
    private final AtomicLong inserts = new AtomicLong();
    private final long seed;

    /** Index that shortens most searches; see {@link ExpressLane}. Replaced as a whole when the list outgrows it. */
    private volatile ExpressLane lane = ExpressLane.EMPTY;

    private final AtomicInteger nodesAtLane = new AtomicInteger();
    private final AtomicBoolean renewingLane = new AtomicBoolean();

    SkipList(IntArena arena, long seed) {
        this.arena = arena;
        this.nodes = new Nodes(arena);
        this.versions = new Versions(arena);
        this.seed = seed;
    }

    Nodes nodes() {
        return nodes;
    }

    Versions versions() {
        return versions;
    }

    ExpressLane lane() {
        return lane;
    }

    /** Returns the heap usage of the lane, which is outside the arena. */
    long laneBytes() {
        return lane.memoryBytes();
    }

    boolean isEmpty() {
        return nodes.next(nodes.head(), 0) == 0;
    }

    /** Returns the number of versions inserted, including inserts in progress. */
    long inserts() {
        return inserts.get();
    }

    /** Returns the node of a key, or 0. */
    int find(byte[] key, ExpressLane express) {
        int node = ceiling(key, express, express.placeBefore(key, 0, key.length, nodes));
        return node != 0 && nodes.compare(key, 0, key.length, node) == 0 ? node : 0;
    }

    /** Returns an iterator over the nodes at or after a key, or over all nodes if the key is {@code null}. */
    NodeIterator iterateFrom(byte @Nullable [] key, ByteArena values, ExpressLane express) {
        if (key == null) {
            return new NodeIterator(this, values, express, -1, nodes.next(nodes.head(), 0));
        }
        int place = express.placeBefore(key, 0, key.length, nodes);
        return new NodeIterator(this, values, express, place, ceiling(key, express, place));
    }

    /**
     * Returns the first node whose key is greater than or equal to the given key, or 0 if there is none.
     *
     * <p>This method and {@link #search} are the hot loops of all reads and writes, so they resolve each node's chunk
     * and index once, for both the comparison and the next link.
     */
    private int ceiling(byte[] key, ExpressLane express, int place) {
        if (express.crowdedAfter(place, nodes)) {
            return ceiling(key, ExpressLane.EMPTY, -1);
        }
        int start = express.node(place, nodes);
        int[] chunk = arena.chunk(start);
        int at = IntArena.index(chunk, start);
        int stop = express.nodeAfter(place);
        for (int level = express.levelsBelow() - 1; level >= 0; level--) {
            int next = Nodes.next(chunk, at, level);
            // The node that ended the search at the level above often recurs; do not compare it again.
            while (next != stop && next != 0) {
                int[] nextChunk = arena.chunk(next);
                int nextAt = IntArena.index(nextChunk, next);
                int below = fetchBelow(chunk, at, level);
                int order = Nodes.compare(key, 0, key.length, nextChunk, nextAt);
                if (order == 0) {
                    return next;
                }
                if (order < 0 || below == NO_NODE) {
                    stop = next;
                    break;
                }
                chunk = nextChunk;
                at = nextAt;
                next = Nodes.next(chunk, at, level);
            }
        }
        return stop;
    }

    /** Positions the splice just before the key, at all levels. Returns the key's node, or 0 if the key is absent. */
    int seek(Splice splice, byte[] key, int keyOffset, int keyLength) {
        splice.levels = Nodes.MAX_HEIGHT;
        return search(splice, Nodes.MAX_HEIGHT, nodes.head(), 0, key, keyOffset, keyLength);
    }

    /** Positions the splice after the last node. */
    void seekEnd(Splice splice) {
        int node = nodes.head();
        for (int level = Nodes.MAX_HEIGHT - 1; level >= 0; level--) {
            for (int next = nodes.next(node, level); next != 0; next = nodes.next(node, level)) {
                node = next;
            }
            splice.before[level] = node;
            splice.after[level] = 0;
        }
        splice.levels = Nodes.MAX_HEIGHT;
    }

    /**
     * Moves the splice back over one node. The splice must be valid at all levels. Levels above the node's height need
     * no change, so most steps search only one or two levels.
     *
     * @param key the key of the node before the splice
     */
    void stepBack(Splice splice, byte[] key, int keyLength) {
        int levels = nodes.height(splice.before[0]);
        int start = levels == Nodes.MAX_HEIGHT ? nodes.head() : splice.before[levels];
        search(splice, levels, start, splice.before[0], key, 0, keyLength);
    }

    /** Inserts a version of a key, creating the key's node if necessary. */
    void insert(long sequence, byte[] key, int keyOffset, int keyLength, int value) {
        Splice splice = splices.take();
        try {
            int height = drawHeight();
            int node = fits(splice, height, key, keyOffset, keyLength)
                    ? 0
                    : seek(splice, height, lane, key, keyOffset, keyLength);
            if (node == 0) {
                insertNode(splice, height, sequence, key, keyOffset, keyLength, value);
            } else {
                int version = arena.allocate(Versions.SIZE);
                versions.write(version, sequence, value);
                versions.insert(nodes.versions(node), version);
            }
        } finally {
            splices.putBack(splice);
        }
    }

    /**
     * Like {@link #seek(Splice, byte[], int, int)}, but may fill only the lowest {@code levels} levels of the splice.
     */
    int seek(Splice splice, int levels, ExpressLane express, byte[] key, int keyOffset, int keyLength) {
        if (levels > express.levelsBelow()) {
            return seek(splice, key, keyOffset, keyLength);
        }
        int place = express.placeBefore(key, keyOffset, keyLength, nodes);
        if (express.crowdedAfter(place, nodes)) {
            return seek(splice, key, keyOffset, keyLength);
        }
        int start = express.node(place, nodes);
        int stop = express.nodeAfter(place);
        splice.levels = express.levelsBelow();
        return search(splice, express.levelsBelow(), start, stop, key, keyOffset, keyLength);
    }

    /** Creates an unlinked node with its first version; see {@link #linkAll}. */
    int createUnlinked(long sequence, byte[] key, int keyOffset, int keyLength, int value) {
        int node = nodes.create(drawHeight(), key, keyOffset, keyLength);
        versions.write(nodes.firstVersion(node), sequence, value);
        return node;
    }

    /**
     * Links the first {@code count} nodes of an array, sorted by key, into this list, which must be empty and not yet
     * shared with other threads. Overwrites the array.
     *
     * @return the prefetched data, only so that the compiler cannot eliminate the reads
     */
    int linkAll(int[] sorted, int count) {
        int[] last = new int[Nodes.MAX_HEIGHT];
        Arrays.fill(last, nodes.head());
        int startCount = 0;
        int fetched = 0;
        for (int i = 0; i < count; i++) {
            int node = sorted[i];
            // Prefetch a later node, so that the cache misses overlap.
            fetched += i + FETCHED_AHEAD < count ? nodes.keyLength(sorted[i + FETCHED_AHEAD]) : 0;
            if (i > 0 && nodes.compare(last[0], node) == 0) {
                // Another version of the same key: its own node stays unlinked.
                versions.insert(nodes.versions(last[0]), nodes.firstVersion(node));
                continue;
            }
            int height = nodes.height(node);
            for (int level = 0; level < height; level++) {
                nodes.setNext(last[level], level, node);
                last[level] = node;
            }
            if (height > ExpressLane.LEVEL) {
                sorted[startCount++] = node; // reuses a slot that has already been processed
            }
        }
        nodesAtLane.set(startCount);
        if (startCount >= lane.outgrownAt()) {
            lane = ExpressLane.of(Arrays.copyOf(sorted, startCount), startCount, nodes);
        }
        return fetched;
    }

    /**
     * Searches the lowest {@code levels} levels and fills the splice at those levels. The start node must precede the
     * key and be linked at all of those levels. Returns the key's node, or 0.
     *
     * @param notBefore a node known to be at or after the key, or 0
     */
    private int search(Splice splice, int levels, int start, int notBefore, byte[] key, int keyOffset, int keyLength) {
        int node = start;
        int[] chunk = arena.chunk(node);
        int at = IntArena.index(chunk, node);
        int stop = notBefore;
        for (int level = levels - 1; level >= 0; level--) {
            int next = Nodes.next(chunk, at, level);
            while (next != stop && next != 0) {
                int[] nextChunk = arena.chunk(next);
                int nextAt = IntArena.index(nextChunk, next);
                int below = fetchBelow(chunk, at, level);
                if (Nodes.compare(key, keyOffset, keyLength, nextChunk, nextAt) <= 0 || below == NO_NODE) {
                    stop = next;
                    break;
                }
                node = next;
                chunk = nextChunk;
                at = nextAt;
                next = Nodes.next(chunk, at, level);
            }
            splice.before[level] = node;
            splice.after[level] = next;
        }
        return stop != 0 && nodes.compare(key, keyOffset, keyLength, stop) == 0 ? stop : 0;
    }

    /**
     * Prefetches the node that the search visits next if it descends here, while the node to compare is still being
     * loaded. A search in a large list is dominated by cache misses, and two overlapping misses cost as much as one.
     * This increases insert throughput by an eighth in a list of a million keys.
     *
     * @return the node's first word, only so that the compiler cannot eliminate the read; never {@link #NO_NODE}
     */
    private int fetchBelow(int[] chunk, int at, int level) {
        // The node exists, because every node of a level is also linked at the level below.
        return level == 0 ? 0 : arena.get(Nodes.next(chunk, at, level - 1));
    }

    /**
     * Derives a height by hashing the insert count (the SplitMix64 finalizer). Needs no other state, and is
     * reproducible for a seed.
     */
    private int drawHeight() {
        long bits = seed + inserts.incrementAndGet() * 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return Nodes.randomHeight(bits ^ (bits >>> 31));
    }

    /**
     * Returns whether a previously used splice is also valid for this key, as it is when keys arrive in ascending
     * order. The check reads only a few recently used nodes, so it costs little for random keys. Returns {@code false}
     * if other threads have inserted nodes there, which avoids a long traversal of one level.
     */
    private boolean fits(Splice splice, int height, byte[] key, int keyOffset, int keyLength) {
        int before = splice.before[0];
        int after = splice.after[0];
        if (height > splice.levels || before == nodes.head()) {
            return false;
        }
        for (int level = 0; level < height; level++) {
            if (nodes.next(splice.before[level], level) != splice.after[level]) {
                return false;
            }
        }
        return nodes.compare(key, keyOffset, keyLength, before) > 0
                && (after == 0 || nodes.compare(key, keyOffset, keyLength, after) < 0);
    }

    /**
     * Inserts a key that was absent when the splice was filled. If other threads have since inserted at that position,
     * the node is placed in order among theirs; if one of them inserted the same key, the version is added to its node.
     */
    void insertNode(Splice splice, int height, long sequence, byte[] key, int keyOffset, int keyLength, int value) {
        int node = nodes.create(height, key, keyOffset, keyLength);
        int version = nodes.firstVersion(node);
        versions.write(version, sequence, value);
        for (int level = 0; level < height; level++) {
            nodes.setNext(node, level, splice.after[level]);
            while (!nodes.compareAndSetNext(splice.before[level], level, splice.after[level], node)) {
                int twin = advance(splice, level, key, keyOffset, keyLength);
                if (twin != 0) {
                    // Another thread inserted the same key first. Its node takes the version; ours is left unlinked.
                    versions.insert(nodes.versions(twin), version);
                    return;
                }
                nodes.setNext(node, level, splice.after[level]);
            }
        }
        for (int level = 0; level < height; level++) {
            splice.before[level] = node;
        }
        if (height > ExpressLane.LEVEL) {
            renewLane();
        }
    }

    /** Rebuilds the lane if the list has outgrown it. One thread rebuilds, while the others keep using the old lane. */
    private void renewLane() {
        if (nodesAtLane.incrementAndGet() >= lane.outgrownAt() && renewingLane.compareAndSet(false, true)) {
            try {
                lane = lane.renewed(nodes);
            } finally {
                renewingLane.set(false);
            }
        }
    }

    /**
     * Corrects the splice at a level where another thread has inserted a node at the same position. Returns the key's
     * node if it now exists, which can happen only at level 0, and otherwise 0.
     */
    private int advance(Splice splice, int level, byte[] key, int keyOffset, int keyLength) {
        int node = splice.before[level];
        int next = nodes.next(node, level);
        int order = -1;
        while (next != 0 && (order = nodes.compare(key, keyOffset, keyLength, next)) > 0) {
            node = next;
            next = nodes.next(node, level);
        }
        splice.before[level] = node;
        splice.after[level] = next;
        return next != 0 && order == 0 ? next : 0;
    }
}
