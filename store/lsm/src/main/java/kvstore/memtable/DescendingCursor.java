package kvstore.memtable;

import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * A reverse cursor over a memtable. The skip list has no backward links, because they could not be updated atomically
 * with the forward links and would cost memory in every node. Each step is therefore a search, usually a short one; see
 * {@link SkipList#stepBack}.
 */
final class DescendingCursor extends MemtableCursor {
    private final ReadLane lane;
    private final byte @Nullable [] from;
    private final byte @Nullable [] to;
    private final Splice splice = new Splice();

    DescendingCursor(SkipList list, ReadLane lane, ByteArena values, KeyRange range, long sequence) {
        super(list, values, sequence);
        this.lane = lane;
        this.from = range.from();
        this.to = range.to();
    }

    @Override
    int first() {
        if (to == null) {
            list.seekEnd(splice);
        } else {
            list.seek(
                    splice,
                    1,
                    lane.get(),
                    to,
                    0,
                    to.length); // through the lane, because many scans read only one entry
        }
        return nodeBefore();
    }

    @Override
    int after(int current) {
        if (splice.levels == Nodes.MAX_HEIGHT) {
            list.stepBack(splice, keyArray(), keyLength());
        } else {
            list.seek(splice, keyArray(), 0, keyLength());
        }
        return nodeBefore();
    }

    @Override
    boolean inRange(int candidate) {
        return from == null || list.nodes().compare(from, 0, from.length, candidate) <= 0;
    }

    private int nodeBefore() {
        int node = splice.before[0];
        return node == list.nodes().head() ? 0 : node;
    }
}
