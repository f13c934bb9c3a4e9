package kvstore.map;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.base.LeakDetector;

/** The pin of one snapshot or cursor. It is released when it is closed or becomes unreachable. Thread-safe. */
final class SequencePin {
    private final AtomicBoolean closed = new AtomicBoolean();
    private final VersionedMap map;
    private final long sequence;
    private final Cleaner.Cleanable watch;

    /** @param sequence is already pinned */
    SequencePin(VersionedMap map, long sequence, LeakDetector leaks) {
        this.map = map;
        this.sequence = sequence;
        AtomicBoolean flag = closed;
        this.watch = leaks.watch(this, () -> unpinOnce(flag, map, sequence));
    }

    private static int unpinOnce(AtomicBoolean closed, VersionedMap map, long sequence) {
        if (closed.getAndSet(true)) {
            return 0;
        }
        map.unpin(sequence);
        return 1;
    }

    /** A read that calls this method last keeps the pin reachable until then. */
    boolean isClosed() {
        try {
            return closed.get();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    void close() {
        try {
            unpinOnce(closed, map, sequence);
            watch.clean();
        } finally {
            Reference.reachabilityFence(this);
        }
    }
}
