package kvstore.net.http;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import kvstore.net.link.LimitLog;

/**
 * Backpressure for a connection: stops reading from it while its requests in progress exceed a size. Count only requests
 * that end without further input from the client, or the connection may deadlock.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread.
 */
public final class ReadThrottle extends ChannelOutboundHandlerAdapter {
    private static final AttributeKey<ReadThrottle> KEY = AttributeKey.valueOf("kvstore.read-throttle");

    private final Channel connection;
    private final long maxBytes;
    private final LimitLog log;
    private long bytes;

    private ReadThrottle(Channel connection, long maxBytes, LimitLog log) {
        this.connection = connection;
        this.maxBytes = maxBytes;
        this.log = log;
    }

    static void addTo(Channel connection, long maxBytes, LimitLog log) {
        ReadThrottle throttle = new ReadThrottle(connection, maxBytes, log);
        connection.attr(KEY).set(throttle); // unlike a handler, an attribute outlives the connection's close
        connection.pipeline().addLast(throttle);
    }

    /** Returns the throttle of a connection to a {@link GrpcHttpPort}. */
    public static ReadThrottle of(Channel connection) {
        return connection.attr(KEY).get();
    }

    /** Counts a request that has started, or with a negative size one that has ended. */
    public void add(long requestBytes) {
        boolean wasPaused = isPaused();
        bytes += requestBytes;
        if (isPaused() == wasPaused) {
            return;
        }
        connection.config().setAutoRead(wasPaused);
        if (!wasPaused) {
            log.warn(
                    "a client is throttled, because it sends requests faster than they complete: client={}",
                    connection.remoteAddress());
        }
    }

    public boolean isPaused() {
        return bytes > maxBytes;
    }

    /** Netty's HTTP/2 handler requests more data even if automatic reading is off. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (!isPaused()) {
            context.read();
        }
    }
}
