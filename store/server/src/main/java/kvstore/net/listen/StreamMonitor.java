package kvstore.net.listen;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import kvstore.net.link.Channels;
import kvstore.net.link.LimitLog;
import org.jspecify.annotations.Nullable;

/**
 * Reads the headers of a gRPC server's outgoing HTTP/2 frames, for the flow control that gRPC does not expose.
 *
 * <ul>
 *   <li>It reports each call's progress. gRPC reports only whole messages, which cannot distinguish a slow client from a
 *       stalled one. A DATA frame is written only if both the stream's window and the socket accept data.
 *   <li>It frees the queued responses of a stream that is reset, as at its deadline. gRPC reports the cancellation at
 *       once, but Netty keeps the responses until the socket has accepted the reset.
 *   <li>It warns when a connection has reached its limit of calls, because clients queue further ones silently.
 * </ul>
 *
 * <p><b>Threads.</b> Confined to the connection's network thread.
 */
public final class StreamMonitor extends ChannelOutboundHandlerAdapter {
    private static final int TYPE_OFFSET = 3;
    private static final int STREAM_OFFSET = 5;
    private static final int EXTRA_CALLS_STEP = 1_000;

    private final Map<Integer, Runnable> listeners = new HashMap<>();
    private final ByteBuffer header = ByteBuffer.allocate(Http2CodecUtil.FRAME_HEADER_LENGTH);
    private final LimitLog log;
    private int extraCalls;
    private int remainingPayload;
    private @Nullable Http2Connection streams;

    public StreamMonitor(LimitLog log) {
        this.log = log;
    }

    /** Reports the progress of the call that is starting on a connection. Call within {@code startCall}. */
    public static void track(Channel connection, Runnable onProgress) {
        StreamMonitor monitor = connection.pipeline().get(StreamMonitor.class);
        monitor.listeners.put(monitor.streamsOf(connection).remote().lastStreamCreated(), onProgress);
    }

    /**
     * Raises a connection's limit of {@link Channels#MAX_CALLS} by about its number of long-lived calls. A client would
     * otherwise queue all further calls behind those forever. Does nothing for HTTP/1.
     */
    public static void exemptFromLimit(Channel connection, int longLivedCalls) {
        StreamMonitor monitor = connection.pipeline().get(StreamMonitor.class);
        if (monitor != null && longLivedCalls >= monitor.extraCalls + EXTRA_CALLS_STEP) {
            monitor.extraCalls = longLivedCalls;
            ChannelHandlerContext http2 = connection.pipeline().context(Http2ConnectionHandler.class);
            Http2Settings raised = new Http2Settings().maxConcurrentStreams((long) Channels.MAX_CALLS + longLivedCalls);
            var _ = ((Http2ConnectionHandler) http2.handler())
                    .encoder()
                    .writeSettings(http2, raised, http2.newPromise());
            http2.flush();
        }
    }

    /** Resolves lazily, because gRPC adds its handler after this one. */
    private Http2Connection streamsOf(Channel connection) {
        if (streams == null) {
            streams = connection.pipeline().get(Http2ConnectionHandler.class).connection();
            streams.addListener(new Http2ConnectionAdapter() {
                @Override
                public void onStreamClosed(Http2Stream stream) {
                    listeners.remove(stream.id());
                }
            });
        }
        return streams;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            int index = bytes.readerIndex() + remainingPayload;
            while (index < bytes.writerIndex()) {
                header.put(bytes.getByte(index++));
                if (!header.hasRemaining()) {
                    index += header.getInt(0) >>> Byte.SIZE; // the 24-bit length
                    onFrame(context.channel(), header.get(TYPE_OFFSET), header.getInt(STREAM_OFFSET));
                    header.clear();
                }
            }
            remainingPayload = index - bytes.writerIndex();
        }
        var _ = context.write(message, promise);
    }

    private void onFrame(Channel connection, byte type, int streamId) {
        Runnable listener = type == Http2FrameTypes.DATA ? listeners.get(streamId) : null;
        if (listener != null) {
            listener.run();
        }
        if (type == Http2FrameTypes.HEADERS && !streamsOf(connection).remote().canOpenStream()) {
            log.warn(
                    "a connection has reached its limit of concurrent calls, so further calls wait: client={}, calls={}",
                    connection.remoteAddress(),
                    streamsOf(connection).numActiveStreams());
        }
        Http2Stream reset = type == Http2FrameTypes.RST_STREAM ? streamsOf(connection).stream(streamId) : null;
        if (reset != null) {
            connection.eventLoop().execute(reset::close); // not within Netty's own write
        }
    }
}
