package kvstore.net.memory;

import org.jspecify.annotations.Nullable;

/**
 * The bytes that one request or connection holds in a {@link MemoryBudget}. Sizes are totals, not increments. They are
 * rounded down to 8 KiB, so an ordinary get or put touches no shared state and never waits.
 *
 * <p><b>Threads.</b> Any. Callbacks run under the budget's monitor, so they must only pass a task to another thread.
 */
public final class Lease implements AutoCloseable {
    /** Smaller sizes are not counted. */
    public static final int GRANULE_BYTES = 8 << 10;

    enum Kind {
        WORK,
        INPUT,
        FORWARDED
    }

    final Leases owner;
    final Kind kind;
    final Runnable disconnect;
    private final MemoryBudget budget;

    // Written under the budget's monitor.
    volatile long bytes;

    @Nullable
    Pool pool;

    long wantedBytes;
    Runnable onGrant = () -> {};
    boolean hasOvertaken;
    private int silentTicks;

    volatile boolean isUrgent;
    private volatile boolean awaitsClient;
    private volatile boolean hasProgressed;
    private volatile boolean hasWaited;
    private volatile boolean isClosed;

    Lease(Leases owner, Kind kind, Runnable disconnect) {
        this.owner = owner;
        this.budget = owner.budget();
        this.kind = kind;
        this.disconnect = disconnect;
    }

    private static long counted(long bytes) {
        return bytes & -GRANULE_BYTES;
    }

    /** Grows to at least a size, unless that would exceed the budget or overtake a waiting request. */
    public boolean tryHold(long totalBytes) {
        return counted(totalBytes) <= bytes || budget.tryGrow(this, counted(totalBytes));
    }

    /** Sets the size, even beyond the budget. For memory that is already allocated, and to release memory. */
    public void hold(long totalBytes) {
        if (counted(totalBytes) != bytes) {
            budget.resize(this, counted(totalBytes));
        }
    }

    /**
     * Releases all bytes, and waits for a size, which is capped at the {@linkplain MemoryBudget#limit limit}. The caller
     * must have dropped what the lease covered, and must not resize it meanwhile. An earlier wait is cancelled.
     */
    public void await(long totalBytes, Runnable onGrant) {
        hasWaited = true;
        budget.await(this, counted(Math.min(totalBytes, budget.limit())), onGrant);
    }

    /** Lets this lease wait at the front of the queue, because its owner keeps old data alive while it waits. */
    public void makeUrgent() {
        isUrgent = true;
    }

    /**
     * Returns whether a connection that holds its input in this lease may receive more.
     *
     * @param onTurn runs when the caller should ask again. {@code null} if the connection has complete requests; it
     *     then needs no turn, and asks again once they are answered
     */
    public boolean mayReceive(@Nullable Runnable onTurn) {
        return bytes == 0 || budget.mayReceive(this, onTurn);
    }

    /**
     * As {@link #mayReceive}, but if the answer is yes, also charges what the client may send next. Never shrinks,
     * because the client keeps a window that it was given.
     */
    public boolean tryReceive(long receivedBytes, long windowBytes, Runnable onTurn) {
        hasWaited = true;
        long held = Math.max(bytes, Math.max(GRANULE_BYTES, counted(receivedBytes)));
        return budget.tryReceive(this, held, Math.max(held, counted(receivedBytes + windowBytes)), onTurn);
    }

    /**
     * As {@link #mayReceive}, for a request that has declared its size. If the answer is yes, charges all of it. The
     * caller must not shrink the lease while it waits.
     */
    public boolean tryReceiveDeclared(long receivedBytes, long missingBytes, @Nullable Runnable onTurn) {
        hasWaited = true;
        return budget.tryReceive(this, counted(receivedBytes), counted(receivedBytes + missingBytes), onTurn);
    }

    /** Returns how much more a waiting lease wants. */
    long missingBytes() {
        return Math.max(0, wantedBytes - bytes);
    }

    /** Releases the bytes of a complete request, unless it has the turn to exceed the input pool. */
    public void releaseUnlessInTurn() {
        if (bytes > 0) {
            budget.releaseUnlessInTurn(this);
        }
    }

    /** Records whether only the client can release these bytes, by reading a reply or by completing a request. */
    public void awaitClient(boolean awaits) {
        if (awaits != awaitsClient) {
            progressed();
            awaitsClient = awaits;
        }
    }

    /** Records that the client has sent or read some data. */
    public void progressed() {
        if (!hasProgressed) { // avoids a volatile write for every request
            hasProgressed = true;
        }
    }

    boolean awaitsClient() {
        return awaitsClient;
    }

    void tick() {
        silentTicks = hasProgressed ? 0 : silentTicks + 1;
        hasProgressed = false;
    }

    int silentTicks() {
        return silentTicks;
    }

    public boolean isClosed() {
        return isClosed || owner.isClosed();
    }

    /** Releases the bytes for good, and leaves the queue. Idempotent. */
    @Override
    public void close() {
        isClosed = true;
        if (bytes > 0 || hasWaited) {
            budget.close(this);
        }
    }
}
