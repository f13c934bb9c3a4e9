package kvstore.net.listen;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundBuffer;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.concurrent.ThreadLocalRandom;
import kvstore.net.memory.MemoryGuard;

/**
 * Estimates for the {@link MemoryGuard} what a connection holds, without trusting any protocol's accounting: the bytes
 * received since the last response, the bytes that the socket has not accepted, and the open HTTP/2 streams.
 *
 * <p><b>Threads.</b> The connection's network thread, except for the methods of {@link MemoryGuard.Client}.
 */
final class ConnectionMeter extends ChannelDuplexHandler implements MemoryGuard.Client {
    /** The guard checks once for about this much traffic. Sampling avoids a counter that all threads share. */
    private static final int CHECK_INTERVAL_BYTES = 1 << 20;

    /** An open call, and the responses that gRPC may buffer for it. */
    private static final int STREAM_BYTES = 2 * CallQuota.CALL_BYTES;

    private final Channel connection;
    private final MemoryGuard guard = MemoryGuard.OF_PROCESS;
    private volatile long unansweredBytes;
    private volatile boolean isExempt;
    private volatile boolean isDisconnected;

    private ConnectionMeter(Channel connection) {
        this.connection = connection;
    }

    /** Call before the handlers of the protocol are added. */
    static void addTo(Channel connection) {
        ConnectionMeter meter = new ConnectionMeter(connection);
        connection.pipeline().addLast(meter);
        meter.guard.add(meter);
        var _ = connection.closeFuture().addListener(closed -> meter.guard.remove(meter));
    }

    /** Keeps the guard from closing a connection, because it belongs to another node or to a standby. */
    static void exempt(Channel connection) {
        ConnectionMeter meter = connection.pipeline().get(ConnectionMeter.class);
        if (meter != null) {
            meter.isExempt = true;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            long before = unansweredBytes; // only this thread writes it
            unansweredBytes = before + bytes.readableBytes();
            sample(bytes);
        }
        if (isDisconnected) { // the close waits until this thread has read from all other ready connections
            ReferenceCountUtil.release(message);
            Listeners.abort(connection);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (unansweredBytes != 0) {
            unansweredBytes = 0;
        }
        if (message instanceof ByteBuf bytes) {
            sample(bytes);
        }
        var _ = context.write(message, promise);
    }

    private void sample(ByteBuf traffic) {
        if (ThreadLocalRandom.current().nextInt(CHECK_INTERVAL_BYTES) < traffic.readableBytes()) {
            guard.check();
        }
    }

    @Override
    public long heldBytes() {
        ChannelOutboundBuffer unsent = connection.unsafe().outboundBuffer();
        if (isExempt || isDisconnected || unsent == null) {
            return 0;
        }
        Http2ConnectionHandler http2 = connection.pipeline().get(Http2ConnectionHandler.class);
        long streams = http2 == null ? 0 : http2.connection().numActiveStreams(); // a stale count is good enough
        return unansweredBytes + unsent.totalPendingWriteBytes() + streams * STREAM_BYTES;
    }

    @Override
    public void disconnect() {
        isDisconnected = true;
        connection.eventLoop().execute(() -> Listeners.abort(connection));
    }
}
