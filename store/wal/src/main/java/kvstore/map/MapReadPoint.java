package kvstore.map;

import java.util.function.Supplier;
import kvstore.clock.ReadTime;

/**
 * The state that a snapshot or scan reads: a pinned sequence number, and the time at which TTLs are evaluated.
 *
 * <p>Invariant: both were current at one instant during {@link #capture}. A later time could expire a value that was
 * renewed before its deadline, and an earlier time could show an expired value beside later writes.
 */
record MapReadPoint(long sequence, ReadTime time) {
    /** Returns the current read point. The caller must unpin its sequence number. */
    static MapReadPoint capture(VersionedMap map, Supplier<ReadTime> clock) {
        ReadTime earlier = ReadTime.NOTHING_EXPIRES;
        while (true) {
            long sequence = map.pin();
            try {
                ReadTime time = clock.get();
                // Either test suffices. The first lets a retry succeed under a constant stream of writes.
                if (time.isSameAs(earlier) || sequence == map.visibleSequence()) {
                    return new MapReadPoint(sequence, time);
                }
                earlier = time;
            } catch (RuntimeException | Error e) {
                map.unpin(sequence);
                throw e;
            }
            map.unpin(sequence);
        }
    }
}
