package kvstore.net.listen;

import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import kvstore.net.link.NetworkThread;

/**
 * Drops the warning and stack trace that gRPC logs for each response that a disconnected client has not read. Otherwise
 * any client could flood the log of an application that embeds a server. The application's own gRPC servers run on
 * other threads, and keep their warnings.
 */
final class ClosedStreamFilter implements Filter {
    /** A strong reference: the log manager forgets an unreferenced logger and its filter. */
    private static final Logger HANDLER =
            Logger.getLogger(NettyServerBuilder.class.getPackageName() + ".NettyServerHandler");

    private ClosedStreamFilter() {}

    /** Installs the filter, unless the logger already has one. */
    static void install() {
        if (HANDLER.getFilter() == null) {
            HANDLER.setFilter(new ClosedStreamFilter());
        }
    }

    @Override
    public boolean isLoggable(LogRecord record) {
        return !(Thread.currentThread() instanceof NetworkThread
                && record.getThrown() instanceof Http2Exception failure
                && failure.error() == Http2Error.STREAM_CLOSED);
    }
}
