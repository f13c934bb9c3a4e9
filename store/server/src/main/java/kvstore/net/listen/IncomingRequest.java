package kvstore.net.listen;

import kvstore.net.memory.Lease;

/**
 * The only request of a gRPC call, while it arrives. Its client may send more than the first window only after the input
 * pool has been charged for it, so any number of calls can start at once.
 *
 * <p>The call's handler charges the complete request. One that has arrived beyond the pool's limit keeps the turn until
 * its response, or complete requests would pile up.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread, except for {@link #close}.
 */
public final class IncomingRequest implements AutoCloseable {
    /** The size of a request is unknown, so its window grows with what has arrived. */
    private static final int WINDOW_GROWTH = 8;

    private final StreamControl stream;
    private final Lease input;
    private long receivedBytes;
    private boolean hasArrived;

    IncomingRequest(StreamControl stream, Lease input) {
        this.stream = stream;
        this.input = input;
    }

    void receiving(long totalBytes) {
        receivedBytes = totalBytes;
        // Less than the first window, which also covers prefixes and padding that are not reported.
        if (totalBytes >= stream.firstWindowBytes() / 8 * 7L) {
            input.progressed();
            regulate();
        }
    }

    private void regulate() {
        if (hasArrived || input.isClosed()) {
            return;
        }
        int window = (int) Math.min(WINDOW_GROWTH * receivedBytes, stream.maxWindowBytes());
        boolean mayReceive = input.tryReceive(receivedBytes, window, () -> stream.execute(this::regulate));
        input.awaitClient(mayReceive);
        stream.setWindow(mayReceive ? window : 0);
    }

    void arrived() {
        hasArrived = true;
        stream.setWindow(0);
        input.awaitClient(false);
        input.releaseUnlessInTurn();
    }

    /** Passes the turn on. Call early for a request that may wait for other clients. */
    @Override
    public void close() {
        input.close();
    }
}
