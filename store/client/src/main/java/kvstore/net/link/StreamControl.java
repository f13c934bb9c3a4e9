package kvstore.net.link;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2LocalFlowController;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Flow control for a message that is still arriving on a gRPC call. Once a message is requested, gRPC buffers all of it,
 * whatever its size. This class reports its bytes, and suspends it by withholding the updates of the stream's HTTP/2
 * window. Pings and the connection's other calls continue.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread, except for {@link #disconnect}.
 */
public final class StreamControl extends ServerStreamTracer {
    private static final Context.Key<StreamControl> CURRENT = Context.key("kvstore.stream");

    private final Function<Attributes, @Nullable Channel> connections;
    private LongConsumer onReceived = bytes -> {};
    private boolean isSuspended;

    /** {@code null} if the connection closed before the call started. */
    private volatile @Nullable Channel connection;

    private int streamId;

    private StreamControl(Function<Attributes, @Nullable Channel> connections) {
        this.connections = connections;
    }

    static Factory factory(Function<Attributes, @Nullable Channel> connections) {
        return new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new StreamControl(connections);
            }
        };
    }

    /** Returns the control of the call that the current thread is starting. */
    public static StreamControl current() {
        return Objects.requireNonNull(CURRENT.get(), "this thread serves no call");
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(CURRENT, this);
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
        Channel found = connections.apply(call.getAttributes());
        Http2Connection streams = streamsOf(found);
        if (streams != null) {
            connection = found;
            streamId = streams.remote().lastStreamCreated();
        }
    }

    private static @Nullable Http2Connection streamsOf(@Nullable Channel connection) {
        Http2ConnectionHandler http2 =
                connection == null ? null : connection.pipeline().get(Http2ConnectionHandler.class);
        return http2 == null ? null : http2.connection();
    }

    /** Reports the bytes of requested messages as they arrive, and each frame that the client accepts. */
    public void track(LongConsumer received, Runnable sent) {
        onReceived = received;
        Channel open = connection;
        if (open != null) {
            StreamMonitor.track(open, sent);
        }
    }

    @Override
    public void inboundWireSize(long bytes) {
        onReceived.accept(bytes);
    }

    /** Suspends or resumes the stream. The client can still send the rest of its current window. */
    public void suspend(boolean suspends) {
        Channel open = connection;
        Http2Connection streams = suspends || isSuspended ? streamsOf(open) : null;
        Http2Stream stream = streams == null ? null : streams.stream(streamId);
        isSuspended = suspends;
        if (open == null || streams == null || stream == null) {
            return;
        }
        Http2LocalFlowController windows = streams.local().flowController();
        try {
            int wanted = suspends ? 0 : windows.initialWindowSize();
            windows.incrementWindowSize(stream, wanted - windows.initialWindowSize(stream));
            if (!suspends) {
                open.eventLoop().execute(open::flush); // flushing here could call back into the caller
            }
        } catch (Http2Exception e) {
            open.pipeline().fireExceptionCaught(e);
        }
    }

    /** Starts to close the call's connection. Cancelling only the call would not free what a full socket holds. */
    public void disconnect() {
        Channel open = connection;
        if (open != null) {
            open.eventLoop().execute(() -> Listeners.abort(open));
        }
    }
}
