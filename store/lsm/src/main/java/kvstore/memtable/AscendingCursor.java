package kvstore.memtable;

import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;

/** A forward cursor over a memtable; see {@link NodeIterator}. */
final class AscendingCursor extends MemtableCursor {
    private final ReadLane lane;
    private final ByteArena values;
    private final byte @Nullable [] from;
    private final byte @Nullable [] to;
    private @Nullable NodeIterator iterator;

    AscendingCursor(SkipList list, ReadLane lane, ByteArena values, KeyRange range, long sequence) {
        super(list, values, sequence);
        this.lane = lane;
        this.values = values;
        this.from = range.from();
        this.to = range.to();
    }

    @Override
    int first() {
        NodeIterator begun = list.iterateFrom(from, values, lane.get());
        iterator = begun;
        return begun.next();
    }

    @Override
    int after(int current) {
        return iterator == null ? 0 : iterator.next();
    }

    @Override
    boolean inRange(int candidate) {
        return to == null || list.nodes().compare(to, 0, to.length, candidate) > 0;
    }
}
