package kvstore.net.server;

import kvstore.net.memory.MemoryBudget;

/**
 * An adaptive limit on a client's requests in flight. A request counts until its reply has been sent. The limit keeps the
 * replies within the client's share of the memory budget, so that values are rarely read only to be dropped.
 *
 * <p><b>Threads.</b> Any.
 */
final class InFlightLimit {
    private static final int MAX = 4096;
    private static final int MAX_BYTES = 16 << 20;

    /** All clients of another node share its stream, and some of their requests wait for locks or for the log. */
    private static final int MIN_FOR_NODE = 8;

    private final int shareBytes;
    private final int min;

    /** The estimated reply size. Updated without locking; a lost update is harmless. */
    private volatile int expectedReplyBytes = 512 << 10;

    InFlightLimit(MemoryBudget budget) {
        this(budget, false);
    }

    InFlightLimit(MemoryBudget budget, boolean isNode) {
        this.shareBytes = Math.min(MAX_BYTES, budget.shareBytes());
        this.min = Math.max(isNode ? MIN_FOR_NODE : 2, shareBytes >> 20);
    }

    /**
     * Returns the current limit, which falls when replies are large. It always allows several requests, so that one that
     * takes minutes does not block the rest.
     */
    int most() {
        return Math.clamp(shareBytes / expectedReplyBytes, min, MAX);
    }

    /** Updates the size estimate, which rises immediately and decays slowly. */
    void replied(int bytes) {
        int expected = expectedReplyBytes;
        expectedReplyBytes = Math.max(Math.max(1, bytes), expected - (expected + 63) / 64);
    }
}
