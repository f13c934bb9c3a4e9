package kvstore.wal;

import kvstore.WriteBatch;
import kvstore.base.PerThread;

/** A reusable thread-local batch, so that a single put or delete allocates nothing. */
public final class ThreadBatch {
    private static final PerThread<WriteBatch> BATCH = new PerThread<>(WriteBatch::new);

    private ThreadBatch() {}

    /** Returns the calling thread's batch, emptied. Clear it after use, so that it does not retain a large value. */
    public static WriteBatch empty() {
        return BATCH.get().clear();
    }
}
