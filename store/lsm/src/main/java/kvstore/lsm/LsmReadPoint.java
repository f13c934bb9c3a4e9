package kvstore.lsm;

import kvstore.clock.Expiry;
import kvstore.clock.ReadTime;

/**
 * The state that a snapshot or scan reads: a view, a sequence number, and the time at which TTLs are evaluated.
 *
 * <p>Invariant: all three were current at one instant during {@link #capture}. No order of three separate reads ensures
 * this. A view that is newer than the sequence number lacks old versions, because tables keep only the newest. An older
 * view lacks the writes to the next memtable, although the sequence number includes them. A later time can expire a
 * value that was renewed before its deadline, and an earlier time shows an expired value beside later writes.
 */
record LsmReadPoint(ReadView view, long sequence, ReadTime time) {
    /** Returns the current read point, without blocking writers. The caller must release its view. */
    static LsmReadPoint capture(CurrentView views, WritePath writes, Expiry expiry) {
        ReadTime earlier = ReadTime.NOTHING_EXPIRES;
        while (true) {
            ReadView view = views.acquire();
            try {
                long sequence = writes.visibleSequence();
                ReadTime time = expiry.now();
                // Either test suffices. The first lets a retry succeed under a constant stream of writes.
                boolean simultaneous = time.isSameAs(earlier) || sequence == writes.visibleSequence();
                if (simultaneous && view == views.peek()) {
                    return new LsmReadPoint(view, sequence, time);
                }
                earlier = time;
            } catch (RuntimeException | Error e) {
                view.release();
                throw e;
            }
            view.release();
        }
    }
}
