package kvstore.net.server;

/**
 * An adaptive limit on a client's requests in flight. A request counts until its reply has been sent, which bounds the
 * server memory used by a client that reads no replies.
 *
 * <p><b>Threads.</b> All methods run on the connection's event loop, except {@link #replied}, which any thread may
 * call.
 */
final class InFlightLimit {
    private static final int MAX = 4096;

    private final ReplyMemory memory;

    /** The estimated reply size. Updated without locking; a lost update is harmless. */
    private volatile int expectedReplyBytes = 512 << 10;

    /** The memory reserved for the replies to the requests in flight. */
    private long reservedBytes;

    InFlightLimit(ReplyMemory memory) {
        this.memory = memory;
    }

    /**
     * Returns the current limit, which falls when replies are large or the shared budget is low. While memory is
     * available it allows several requests, so that one that takes minutes does not block the rest.
     */
    int most() {
        int bytes = memory.forEach();
        return Math.max(bytes / ReplyMemory.LEAST_FOR_EACH, Math.min(MAX, bytes / expectedReplyBytes));
    }

    /**
     * Records the number of requests in flight. Small amounts are not counted, so clients that keep up never write to
     * the shared counter.
     */
    void unanswered(int count) {
        long bytes = (long) count * expectedReplyBytes;
        long now = bytes < ReplyMemory.LEAST_FOR_EACH ? 0 : bytes;
        if (Math.abs(now - reservedBytes) >= ReplyMemory.LEAST_FOR_EACH) {
            memory.changed(now - reservedBytes);
            reservedBytes = now;
        }
    }

    /** Updates the size estimate, which rises immediately and decays slowly. */
    void replied(int bytes) {
        int expected = expectedReplyBytes;
        expectedReplyBytes = Math.max(Math.max(1, bytes), expected - (expected + 63) / 64);
    }
}
