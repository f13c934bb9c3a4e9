package kvstore.net.memory;

/** Creates the leases of one server, and releases the remaining ones when that server stops. Thread-safe. */
public final class Leases implements AutoCloseable {

    private final MemoryBudget budget;
    private volatile boolean isClosed;

    public Leases(MemoryBudget budget) {
        this.budget = budget;
    }

    public MemoryBudget budget() {
        return budget;
    }

    /** Returns a lease for work that ends without the client's help. */
    public Lease forWork() {
        return forReplies(() -> {});
    }

    /**
     * Returns a lease for the replies that a client has not read yet.
     *
     * @param disconnect starts to close the client's connection, and may run repeatedly
     */
    public Lease forReplies(Runnable disconnect) {
        return new Lease(this, Lease.Kind.WORK, disconnect);
    }

    /** As {@link #forReplies}, for the requests that a connection has received, in whole or in part. */
    public Lease forInput(Runnable disconnect) {
        return new Lease(this, Lease.Kind.INPUT, disconnect);
    }

    /** Returns a lease for the requests or replies of another node. It is counted, but never waits. */
    public Lease forNode() {
        return new Lease(this, Lease.Kind.FORWARDED, () -> {});
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        budget.closeAll(this);
    }
}
