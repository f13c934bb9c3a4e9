package kvstore.net.listen;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;

/**
 * Copies the data of calls that may have to wait for their window. gRPC keeps a frame as a slice of the socket's read
 * buffer, so a waiting call would retain 64 KiB for its first 8.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread.
 */
final class FrameCopier extends Http2FrameListenerDecorator {
    private final Http2ConnectionDecoder decoder;

    private FrameCopier(Http2ConnectionDecoder decoder) {
        super(decoder.frameListener());
        this.decoder = decoder;
    }

    /** Idempotent. */
    static void addTo(Http2ConnectionDecoder decoder) {
        if (!(decoder.frameListener() instanceof FrameCopier)) {
            decoder.frameListener(new FrameCopier(decoder));
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        Http2Stream stream = isLast ? null : decoder.connection().stream(streamId);
        if (stream == null || decoder.flowController().initialWindowSize(stream) > 0) {
            return super.onDataRead(context, streamId, data, padding, isLast);
        }
        ByteBuf copy = data.copy();
        try {
            return super.onDataRead(context, streamId, copy, padding, false);
        } finally {
            copy.release();
        }
    }
}
