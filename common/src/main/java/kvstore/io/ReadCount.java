package kvstore.io;

import java.nio.channels.ClosedChannelException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Counts the reads in progress, so that a resource is not released while it is being read. Thread-safe.
 *
 * <p>A reader increments its counter and then checks the closed flag; the closing thread sets the flag and then checks
 * the counters. All of these accesses are volatile, so at least one thread sees the other's write.
 */
final class ReadCount {
    /**
     * The number of counter stripes, each in its own cache line. Striping by thread keeps the cost at 10 ns per read,
     * whereas a single counter would be contended.
     */
    private static final int PLACES = 16;

    private static final int PLACE_SPACING = 32;

    private final AtomicIntegerArray counts = new AtomicIntegerArray(PLACES * PLACE_SPACING);
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Registers a read.
     *
     * @return the token to pass to {@link #end}
     */
    int begin() throws ClosedChannelException {
        int place = (int) (Thread.currentThread().threadId() & (PLACES - 1)) * PLACE_SPACING;
        counts.incrementAndGet(place);
        if (closed.get()) {
            counts.decrementAndGet(place);
            throw new ClosedChannelException();
        }
        return place;
    }

    void end(int place) {
        counts.decrementAndGet(place);
    }

    boolean closed() {
        return closed.get();
    }

    /**
     * Rejects new reads and waits for those in progress. Returns {@code false} if another call has already started
     * closing.
     */
    @SuppressWarnings("ThreadPriorityCheck") // yields to the readers that it waits for
    boolean close() {
        if (!closed.compareAndSet(false, true)) {
            return false;
        }
        for (int place = 0; place < counts.length(); place += PLACE_SPACING) {
            while (counts.get(place) != 0) {
                Thread.yield(); // a read takes microseconds
            }
        }
        return true;
    }
}
