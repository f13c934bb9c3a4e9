package kvstore.net.http;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.PendingWriteQueue;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.net.link.LimitLog;
import kvstore.net.listen.StreamMonitor;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes HTTP/1 from HTTP/2 on a connection that gRPC has accepted. HTTP/2 starts with {@code PRI}, and no HTTP/1
 * method that is served starts with {@code PR}. gRPC speaks first, so its output is held until the client has spoken.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
final class HttpDetector extends ChannelDuplexHandler {
    private static final int SILENT_SECONDS = 30;

    private final Consumer<Channel> http1;
    private final LimitLog log;
    private @Nullable PendingWriteQueue held;
    private @Nullable Future<?> timeout;
    private ByteBuf received = Unpooled.EMPTY_BUFFER;

    /** @param http1 adds the handlers to an HTTP/1 connection, whose gRPC handlers have been removed */
    HttpDetector(Consumer<Channel> http1, LimitLog log) {
        this.http1 = http1;
        this.log = log;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        held = new PendingWriteQueue(context);
        timeout = context.executor().schedule(() -> context.close(), SILENT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        Objects.requireNonNull(held).add(message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        received = Unpooled.wrappedBuffer(received, (ByteBuf) message);
        if (received.readableBytes() < 2) {
            return;
        }
        ByteBuf first = received;
        received = Unpooled.EMPTY_BUFFER;
        if (first.getByte(first.readerIndex()) == 'P' && first.getByte(first.readerIndex() + 1) == 'R') {
            context.pipeline().addBefore(context.name(), null, new StreamMonitor(log));
            Objects.requireNonNull(held).removeAndWriteAll();
            context.flush();
        } else {
            for (PendingWriteQueue output = Objects.requireNonNull(held); !output.isEmpty(); ) {
                output.remove().trySuccess(); // after a failed write, gRPC would close the connection
            }
            while (!equals(context.pipeline().last())) {
                context.pipeline().removeLast();
            }
            http1.accept(context.channel());
        }
        context.pipeline().remove(this);
        context.fireChannelRead(first);
    }

    /** Fails the held writes first, because gRPC closes a connection only after its last write has completed. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        dropHeld();
        context.close(promise);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        Objects.requireNonNull(timeout).cancel(false);
        ReferenceCountUtil.release(received);
        dropHeld();
    }

    private void dropHeld() {
        Objects.requireNonNull(held).removeAndFailAll(new ClosedChannelException());
    }
}
