package kvstore.net.client;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kvstore.net.StoreConnection;
import kvstore.net.WatchReceiver;
import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Buffers up to two messages of a watch for the application. Taking one requests the next.
 *
 * <p><b>Threads.</b> One consumer; any thread may close the queue.
 */
final class WatchQueue implements WatchReceiver {
    private static final int MAX_WAITING = 2;
    private static final WatchReply CLOSED = WatchReply.getDefaultInstance();

    private final BlockingQueue<WatchReply> replies = new LinkedBlockingQueue<>();
    private final Source source;

    /** Begins a watch. */
    WatchQueue(StoreConnection connection, WatchRequest request) {
        this.source = connection.watch(request, this);
    }

    /**
     * Returns the next message, or {@code null} on timeout. The final message is a failure, or is empty if the queue
     * was closed.
     */
    @Nullable
    WatchReply take(long nanos) throws InterruptedException {
        WatchReply reply = replies.poll(nanos, TimeUnit.NANOSECONDS);
        source.proceed();
        return reply;
    }

    /** Ends the watch, and wakes the thread that waits for a message. */
    void close() {
        source.close();
        replies.add(CLOSED);
    }

    @Override
    public boolean isReady() {
        return replies.size() < MAX_WAITING;
    }

    @Override
    public void send(WatchReply reply) {
        replies.add(reply);
    }

    @Override
    public void fail(Failure failure) {
        replies.add(WatchReply.newBuilder().setFailure(failure).build());
    }
}
