package kvstore.etcd.server;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import kvstore.etcd.mvcc.MvccKeys;

/**
 * A replica's current revision, which is never lower than one that a read has seen. The apply thread publishes a
 * revision only after writing it, so a snapshot can be ahead. A watch from "now" must not start before that snapshot.
 *
 * <p>Thread-safe.
 */
final class ServedRevision {
    private final LongSupplier published;
    private final AtomicLong highestRead = new AtomicLong();

    ServedRevision(LongSupplier published) {
        this.published = published;
    }

    long get() {
        return Math.max(published.getAsLong(), highestRead.get());
    }

    /** Call before a snapshot is read. */
    void advanceTo(MvccKeys snapshot) {
        if (snapshot.revision() > get()) {
            highestRead.accumulateAndGet(snapshot.revision(), Math::max);
        }
    }
}
