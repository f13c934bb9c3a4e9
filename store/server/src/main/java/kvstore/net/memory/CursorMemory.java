package kvstore.net.memory;

import java.io.IOException;
import kvstore.base.LargeBuffers;
import org.jspecify.annotations.Nullable;

/**
 * Charges the {@link LargeBuffers} of a cursor to the work pool, before each is allocated. If one does not fit, the read
 * is aborted. The caller then closes the cursor, waits for {@link #retryBytes}, and reads again.
 *
 * <p>The lease covers only what a read adds. Between two reads the client sets the pace, so a caller that keeps the cursor
 * must be able to close it; see {@link #retainedBytes}.
 *
 * <p><b>Threads.</b> One at a time.
 */
public final class CursorMemory implements LargeBuffers.Account, AutoCloseable {
    private final Lease lease;
    private final long limit;

    private long retainedBytes;

    /** The part of {@link #retainedBytes} from before the current read. */
    private long carriedBytes;

    /** The allocations for the block that is being loaded. */
    private long loadingBytes;

    private long resultBytes;
    private long largestBytes;
    private long retryBytes;
    private boolean mayAbort;

    /** Aborts a read whose buffers do not fit. */
    public static final class Shortage extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Shortage() {
            super("a scan has to wait for memory", null, false, false);
        }
    }

    public CursorMemory(Lease lease, MemoryBudget budget) {
        this.lease = lease;
        this.limit = budget.limit();
    }

    /**
     * Runs a read of the cursor. The lease keeps its size afterwards.
     *
     * @param isRepeatable false if the read must go on even beyond the budget
     * @throws Shortage if the read has to wait
     */
    public <T extends @Nullable Object> T read(boolean isRepeatable, ScopedValue.CallableOp<T, IOException> read)
            throws IOException {
        mayAbort = isRepeatable;
        carriedBytes = retainedBytes;
        loadingBytes = 0;
        resultBytes = 0;
        return ScopedValue.where(LargeBuffers.ACCOUNT, this).call(read);
    }

    @Override
    public void allocating(int bytes) {
        largestBytes = Math.max(largestBytes, bytes);
        loadingBytes += bytes;
        long cursorBytes = retainedBytes + loadingBytes + largestBytes;
        retryBytes = Math.max(retryBytes, cursorBytes);
        if (tryHold()) {
            return;
        }
        if (mayAbort) {
            // Twice the need, so that a cursor with many runs needs few attempts.
            retryBytes = Math.min(limit, Math.max(retryBytes, 2 * cursorBytes));
            throw new Shortage();
        }
        lease.hold(neededBytes());
    }

    @Override
    public void retained(long growthBytes) {
        retainedBytes += growthBytes;
        loadingBytes = 0;
    }

    /** Charges the result of the current read, of this size so far, and returns whether it fits. */
    public boolean tryHoldResult(long totalBytes) {
        resultBytes = totalBytes;
        return tryHold();
    }

    /** A read that needs more than the whole pool runs alone. */
    private boolean tryHold() {
        return lease.tryHold(Math.min(limit, neededBytes()));
    }

    /** Includes the caller's copy of one value. */
    private long neededBytes() {
        return Math.max(0, retainedBytes - carriedBytes) + loadingBytes + largestBytes + resultBytes;
    }

    /** Returns the size of the cursor's large buffers. */
    public long retainedBytes() {
        return retainedBytes;
    }

    /** Records that the cursor has been closed. */
    public void cursorClosed() {
        retainedBytes = 0;
    }

    /** Returns the memory to wait for before a new cursor repeats a read; 0 if it had no large buffers. */
    public long retryBytes() {
        return retryBytes;
    }

    /** Returns the memory with which the open cursor can probably advance by one block: stored, unpacked and copied. */
    public long nextBlockBytes() {
        return Math.min(limit, 3 * largestBytes);
    }

    public Lease lease() {
        return lease;
    }

    @Override
    public void close() {
        lease.close();
    }
}
