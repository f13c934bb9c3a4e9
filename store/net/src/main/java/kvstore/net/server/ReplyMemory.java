package kvstore.net.server;

import java.util.concurrent.atomic.AtomicLong;
import kvstore.net.link.LimitLog;
import org.slf4j.LoggerFactory;

/**
 * The shared memory budget for replies that the clients of a gRPC server have not read yet. Each client's share
 * shrinks as usage grows, so some memory always remains for the next client. Thread-safe.
 */
public final class ReplyMemory {
    /**
     * The minimum share: enough for thousands of small replies or one large one. Clients that use less are not counted.
     */
    static final int LEAST_FOR_EACH = 1 << 20;

    private static final int MAX_FOR_EACH = 16 << 20;

    private final long maxBytes;
    private final LimitLog log;
    private final AtomicLong usedBytes = new AtomicLong();

    public ReplyMemory(long maxBytes) {
        this(maxBytes, new LimitLog(LoggerFactory.getLogger(ReplyMemory.class)::warn));
    }

    ReplyMemory(long maxBytes, LimitLog log) {
        this.maxBytes = maxBytes;
        this.log = log;
    }

    /** Returns the approximate number of bytes that each client may have buffered. */
    public int forEach() {
        long freeBytes = maxBytes - usedBytes.get();
        return (int) Math.max(LEAST_FOR_EACH, Math.min(MAX_FOR_EACH, freeBytes / 4));
    }

    boolean isFull() {
        return usedBytes.get() >= maxBytes;
    }

    void changed(long bytes) {
        usedBytes.addAndGet(bytes);
        if (bytes > 0 && forEach() == LEAST_FOR_EACH) {
            log.warn("gRPC clients are throttled, because the memory for unread responses is full: bytes={}", maxBytes);
        }
    }
}
