package kvstore.memtable;

/**
 * A prefetching forward iterator over the nodes of a skip list. Adjacent nodes are scattered in memory, so following
 * the links costs one dependent cache miss per step. This iterator takes several upcoming nodes from an {@link
 * ExpressLane} and advances from each in turn, so that their cache misses overlap. The prefetch distance starts small,
 * because most scans are short.
 *
 * <p>The links alone determine which nodes are returned; prefetching affects only timing.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class NodeIterator {
    private static final int[] NOTHING = new int[0];

    /**
     * Approximate number of nodes prefetched at first. It grows to {@link #MAX_AHEAD}; more would be evicted before
     * use.
     */
    private static final int FIRST_AHEAD = 8;

    private static final int MAX_AHEAD = 32;

    /** Maximum number of nodes prefetched between two lane entries. Any others are loaded on demand. */
    private static final int MAX_BETWEEN = 12;

    private final Nodes nodes;
    private final Versions versions;
    private final ByteArena values;
    private final ExpressLane lane;

    /** The next node to return, or 0 at the end. */
    private int node;

    /** The first node not yet prefetched. {@link #place} is the last lane index at or before it. */
    private int border;

    private int place;

    private int ahead = FIRST_AHEAD;

    /** Reused scratch arrays: the current node of each segment, and (in {@link #found}) the nodes visited. */
    private int[] reached = NOTHING;

    private int[] found = NOTHING;

    /** Sink for the prefetched data, so that the compiler cannot eliminate the reads. */
    @SuppressWarnings("UnusedVariable")
    private int fetched;

    /** @param place the index of the last lane entry before {@code first} */
    NodeIterator(SkipList list, ByteArena values, ExpressLane lane, int place, int first) {
        this.nodes = list.nodes();
        this.versions = list.versions();
        this.values = values;
        this.lane = lane;
        this.place = first == lane.nodeAfter(place) ? place + 1 : place;
        this.node = first;
        this.border = first;
    }

    /** Returns the next node, or 0 once the end is reached. */
    int next() {
        int shown = node;
        if (shown != 0) {
            if (shown == border) {
                lookAhead();
            }
            node = nodes.next(shown, 0);
        }
        return shown;
    }

    /** Prefetches the nodes and values of the next few segments. A segment extends from one lane entry to the next. */
    private void lookAhead() {
        int stretches = Math.min(lane.isComplete() ? ahead : ahead / 4, lane.length() - place);
        if (lane.isComplete()) {
            fetchKnown(stretches);
        } else {
            fetch(goAlong(stretches));
        }
        place += stretches;
        border = lane.nodeAfter(place - 1);
        ahead = Math.min(2 * ahead, MAX_AHEAD);
    }

    /**
     * Advances through the segments round-robin, one node at a time. A finished segment reads the head and adds
     * nothing, so no branch depends on the loaded data and none can be mispredicted.
     *
     * @return the number of nodes found
     */
    private int goAlong(int stretches) {
        if (reached.length < stretches) {
            reached = new int[stretches];
            found = new int[stretches * MAX_BETWEEN + 1];
        }
        reached[0] = border;
        for (int i = 1; i < stretches; i++) {
            reached[i] = lane.node(place + i, nodes);
        }
        int head = nodes.head();
        int count = 0;
        for (int step = 0; step < MAX_BETWEEN; step++) {
            for (int i = 0; i < stretches; i++) {
                int at = reached[i];
                boolean more = at != lane.nodeAfter(place + i);
                int next = nodes.next(more ? at : head, 0);
                found[count] = at;
                count += more ? 1 : 0;
                reached[i] = more ? next : at;
            }
        }
        return count;
    }

    /** Prefetches nodes and values from a complete lane. A value newer than the lane is loaded on demand. */
    private void fetchKnown(int count) {
        int bytes = 0;
        for (int i = Math.max(place, 0); i < place + count; i++) { // index -1 is the head, which is already cached
            int value = lane.value(i);
            bytes += nodes.fetch(lane.node(i, nodes)) + (value == Versions.TOMBSTONE ? 0 : values.fetch(value));
        }
        fetched = bytes;
    }

    /**
     * Prefetches the values of the nodes found. Collects all addresses first and then reads them in a tight loop, so
     * that the cache misses overlap.
     */
    private void fetch(int count) {
        int addresses = 0;
        for (int i = 0; i < count; i++) {
            int value = versions.value(versions.newest(nodes.versions(found[i]), Long.MAX_VALUE));
            found[addresses] = value;
            addresses += value == Versions.TOMBSTONE ? 0 : 1;
        }
        int bytes = 0;
        for (int i = 0; i < addresses; i++) {
            bytes += values.fetch(found[i]);
        }
        fetched = bytes;
    }
}
