package kvstore.net.listen;

import io.grpc.Attributes;
import io.grpc.Codec;
import io.grpc.Context;
import io.grpc.DecompressorRegistry;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2LocalFlowController;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;
import kvstore.base.MemoryPlan;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Flow control for a message that is still arriving on a gRPC call. Once a message is requested, gRPC buffers all of it,
 * whatever its size. This class reports its bytes, and suspends it by withholding the updates of the stream's HTTP/2
 * window. Pings and the connection's other calls continue.
 *
 * <p>A client can use a call's first window without asking, so its size follows the heap. It widens once
 * the call has used half of it: for a single request as far as its {@link IncomingRequest} allows, and for a stream to
 * its share of the server's windows.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread, except for {@link #disconnect} and {@link
 * #outboundMessage}.
 */
public final class StreamControl extends ServerStreamTracer {
    /** A request that exceeds the first window takes another round trip, which hardly matters beyond this size. */
    private static final int MAX_FIRST_WINDOW_BYTES = 128 << 10;

    /** The number of first windows that together equal the work pool, unless that is small. */
    private static final int FIRST_WINDOWS_PER_POOL = 8 << 10;

    private static final int MIN_CONNECTION_WINDOW_BYTES = 1 << 20;

    private static final Context.Key<StreamControl> CURRENT = Context.key("kvstore.stream");

    private final Port port;
    private LongConsumer onReceived = bytes -> {};
    private long receivedBytes;
    private boolean isSuspended;
    private boolean sharesWindows;
    private boolean isWide;
    private int windowBytes;

    /** Set before the call's handler starts. */
    private @Nullable IncomingRequest request;

    /** {@code null} if the connection closed before the call started. */
    private volatile @Nullable Channel connection;

    private @Nullable Http2Connection streams;
    private int streamId;

    /** What the calls of one server share. */
    private record Port(
            Function<Attributes, @Nullable Channel> connections,
            int firstWindowBytes,
            int maxWindowBytes,
            AtomicInteger wideStreams) {}

    private StreamControl(Port port) {
        this.port = port;
        this.windowBytes = port.firstWindowBytes;
    }

    /**
     * Gives each call of a server a control.
     *
     * @param connections returns the connection of a call, or {@code null} if it is closed
     */
    public static NettyServerBuilder addTo(
            NettyServerBuilder server, Function<Attributes, @Nullable Channel> connections, MemoryBudget budget) {
        int first = Math.clamp(budget.limit() / FIRST_WINDOWS_PER_POOL, Lease.GRANULE_BYTES, MAX_FIRST_WINDOW_BYTES);
        Port port = new Port(connections, first, MemoryPlan.windowBytes(budget.limit()), new AtomicInteger());
        // gRPC would inflate a request to any size before it can be admitted. Without a decompressor, it refuses the
        // call.
        server.decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, true));
        return server.flowControlWindow(first).addStreamTracerFactory(new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new StreamControl(port);
            }
        });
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
        Channel found = port.connections.apply(call.getAttributes());
        Http2ConnectionHandler http2 = found == null ? null : found.pipeline().get(Http2ConnectionHandler.class);
        if (http2 != null) {
            connection = found;
            streams = http2.connection();
            FrameCopier.addTo(http2.decoder());
            streamId = streams.remote().lastStreamCreated();
            adoptFirstWindow(found, streams.local().flowController());
            // gRPC has one setting for both, but the connection's window only limits the throughput.
            resize(0, Math.max(MIN_CONNECTION_WINDOW_BYTES, port.maxWindowBytes));
        }
    }

    /** Netty widens all windows once the client has acknowledged the settings, which would resume a suspended call. */
    private void adoptFirstWindow(Channel open, Http2LocalFlowController windows) {
        try {
            if (windows.initialWindowSize() < port.firstWindowBytes) {
                windows.initialWindowSize(port.firstWindowBytes);
            }
        } catch (Http2Exception e) {
            open.pipeline().fireExceptionCaught(e);
        }
    }

    /**
     * Makes the call's only request wait for input memory while it arrives. Call within {@code startCall}.
     *
     * @param onStall runs on any thread, if the client keeps others waiting
     */
    public IncomingRequest admitRequest(Leases leases, Runnable onStall) {
        IncomingRequest incoming = new IncomingRequest(this, leases.forInput(onStall));
        request = incoming;
        setWindow(0);
        return incoming;
    }

    /** Keeps the memory guard from closing this call's connection, which belongs to another server. */
    public void exemptConnection() {
        Channel open = connection;
        if (open != null) {
            ConnectionMeter.exempt(open);
        }
    }

    /** Narrows this stream's window while many such streams are open. */
    public void shareWindows() {
        sharesWindows = true;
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
        receivedBytes += bytes;
        if (request != null) {
            request.receiving(receivedBytes);
            return;
        }
        if (!isWide && receivedBytes >= port.firstWindowBytes / 2) {
            isWide = true;
            port.wideStreams.addAndGet(sharesWindows ? 1 : 0);
        }
        onReceived.accept(bytes);
        suspend(isSuspended);
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long uncompressedBytes) {
        if (request != null) {
            request.arrived();
        }
    }

    @Override
    public void outboundMessage(int number) {
        if (request != null) {
            request.close();
        }
    }

    @Override
    public void streamClosed(Status status) {
        if (request != null) {
            request.close();
        }
        port.wideStreams.addAndGet(isWide && sharesWindows ? -1 : 0);
        sharesWindows = false;
    }

    /** Suspends or resumes a stream of requests. The client can still send the rest of its current window. */
    public void suspend(boolean suspends) {
        if (request != null) {
            return;
        }
        isSuspended = suspends;
        int rivals =
                sharesWindows ? Math.max(MemoryPlan.WIDEST_STREAMS, port.wideStreams.get()) : MemoryPlan.WIDEST_STREAMS;
        int wide = Math.max(2 * port.firstWindowBytes, port.maxWindowBytes * MemoryPlan.WIDEST_STREAMS / rivals);
        setWindow(suspends ? 0 : isWide ? wide : port.firstWindowBytes);
    }

    int firstWindowBytes() {
        return port.firstWindowBytes;
    }

    int maxWindowBytes() {
        return port.maxWindowBytes;
    }

    /** Sets the size to which the call's window is refilled. */
    void setWindow(int bytes) {
        if (bytes != windowBytes && streams != null) {
            windowBytes = bytes;
            // Until the client has acknowledged the settings, Netty starts with a larger window, and subtracts later.
            // It sends an update only if half of the window is missing, and without one the stream would then stall.
            int unacknowledged = streams.local().flowController().initialWindowSize() - port.firstWindowBytes;
            resize(streamId, bytes == 0 ? 0 : bytes + 2 * unacknowledged);
        }
    }

    private void resize(int id, int bytes) {
        Channel open = connection;
        Http2Stream stream = streams == null ? null : streams.stream(id);
        if (open == null || streams == null || stream == null) {
            return;
        }
        Http2LocalFlowController windows = streams.local().flowController();
        int growth = bytes - windows.initialWindowSize(stream);
        try {
            if (growth != 0) {
                windows.incrementWindowSize(stream, growth);
            }
            if (growth > 0) {
                execute(open::flush); // flushing here could call back into the caller
            }
        } catch (Http2Exception e) {
            open.pipeline().fireExceptionCaught(e);
        }
    }

    /** Runs a task on the network thread, later. */
    void execute(Runnable task) {
        Channel open = connection;
        if (open != null && open.isOpen()) {
            open.eventLoop().execute(task);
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
