package kvstore.net.server;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;

/**
 * Charges the input and the unread replies of one gRPC call to the memory budget.
 *
 * <p><b>Threads.</b> The methods for input run on the connection's event loop. Any thread may call those for replies.
 */
final class StreamMemory {
    /** Dropping a smaller reply would save nothing, because its request must be kept instead. */
    private static final int MIN_DROPPED_BYTES = 256;

    private final Leases leases;
    private final boolean isNode;
    private final Executor loop;
    private final Consumer<Boolean> suspend;
    private final Runnable regulateLater;
    private final Lease input;
    private final Lease replies;

    private long partialBytes;
    private long requestBytes;
    private long inputBytes;
    private volatile boolean isBlocked;
    private volatile boolean isReceiving;

    /** Guarded by this. */
    private long replyBytes;

    /**
     * @param isNode whether the caller is another node, whose requests never wait for the budget
     * @param suspend stops or resumes the client's sending
     */
    StreamMemory(Leases leases, boolean isNode, Executor loop, Consumer<Boolean> suspend, Runnable disconnect) {
        this.leases = leases;
        this.isNode = isNode;
        this.loop = loop;
        this.suspend = suspend;
        this.regulateLater = () -> loop.execute(this::regulate);
        this.input = isNode ? leases.forNode() : leases.forInput(disconnect);
        this.replies = isNode ? leases.forNode() : leases.forReplies(disconnect);
    }

    MemoryBudget budget() {
        return leases.budget();
    }

    Executor loop() {
        return loop;
    }

    boolean isNode() {
        return isNode;
    }

    /** Returns a new lease for work on behalf of this call. */
    Lease lease() {
        return isNode ? leases.forNode() : leases.forWork();
    }

    /** Charges a part of a message. */
    void receiving(long bytes) {
        partialBytes += bytes;
        inputBytes += bytes;
        progressed();
        regulate();
    }

    /** Records that the message is complete, and that its requests stay in memory until they are {@link #answered}. */
    void received(long bytes) {
        partialBytes = 0;
        requestBytes += bytes;
        inputBytes = requestBytes == 0 ? 0 : Math.max(inputBytes, requestBytes); // a decrease would end the turn
        regulate();
    }

    void answered(long bytes) {
        requestBytes -= bytes;
        inputBytes = partialBytes + requestBytes;
        regulate();
    }

    private void regulate() {
        input.hold(inputBytes);
        boolean mayReceive = input.mayReceive(requestBytes > 0 ? null : regulateLater);
        if (inputBytes >= Lease.GRANULE_BYTES) {
            isReceiving = mayReceive && requestBytes == 0;
            input.awaitClient(isBlocked || isReceiving);
        }
        suspend.accept(!mayReceive);
    }

    /** Charges a reply that can be computed again, unless the budget or this call's share is exhausted. */
    synchronized boolean tryAddReply(long bytes) {
        boolean isWithinShare = replyBytes == 0 || replyBytes + bytes <= 2L * budget().shareBytes();
        if (bytes >= MIN_DROPPED_BYTES && !(isWithinShare && replies.tryHold(replyBytes + bytes))) {
            return false;
        }
        addReply(bytes);
        return true;
    }

    /** Charges a reply even beyond the budget, or with a negative size releases one. */
    synchronized void addReply(long bytes) {
        replyBytes += bytes;
        replies.hold(replyBytes);
    }

    synchronized long replyBytes() {
        return replyBytes;
    }

    /** Records whether replies wait for the client to read. */
    void blocked(boolean blocked) {
        if (blocked != isBlocked) {
            isBlocked = blocked;
            replies.awaitClient(blocked);
            input.awaitClient(blocked || isReceiving);
        }
    }

    void progressed() {
        input.progressed();
        replies.progressed();
    }

    /** Call once gRPC has written or dropped the last reply. */
    void close() {
        input.close();
        replies.close();
    }
}
