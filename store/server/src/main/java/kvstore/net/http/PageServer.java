package kvstore.net.http;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kvstore.base.Reasons;
import kvstore.net.Address;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.link.BasicLogin;
import kvstore.net.link.Encryption;
import kvstore.net.link.NetworkThread;
import kvstore.net.link.TlsAcceptor;
import kvstore.net.listen.ClientLimit;
import kvstore.net.listen.Listeners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A minimal HTTP server for GET requests, with the same TLS and authentication as the other ports. Each connection
 * serves one request.
 *
 * <p><b>Threads.</b> Any.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
public final class PageServer implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);

    private static final int MAX_CLIENTS = 100;
    private static final int SECONDS_FOR_CLIENT = 30;

    private final Encryption encryption;
    private final Pages pages;
    private final EventLoopGroup loop = NetworkThread.group(1, "kv-http");
    private final ClientLimit limit = new ClientLimit(MAX_CLIENTS, "HTTP");
    private final Channel listening;

    /** An HTTP response. */
    public record Page(int status, String type, String text) {
        /** Returns a one-line plain text response. */
        public static Page of(int status, String line) {
            return new Page(status, "text/plain; charset=utf-8", line + "\n");
        }
    }

    /** The request handler. It runs on the network thread and must not block. */
    public interface Pages {
        CompletableFuture<Page> at(String path, Caller caller);
    }

    /** @param port 0 for any free port */
    public PageServer(String host, int port, Encryption encryption, Pages pages) throws IOException {
        this.encryption = encryption;
        this.pages = pages;
        try {
            this.listening = Listeners.forClients(Address.toListenOn(host, port), loop, encryption, this::accept);
        } catch (IOException e) {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            throw e;
        }
    }

    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    private void accept(SocketChannel channel) {
        if (!limit.enter()) {
            channel.close();
            return;
        }
        Future<?> end = channel.eventLoop().schedule(() -> channel.close(), SECONDS_FOR_CLIENT, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> {
            end.cancel(false);
            limit.leave();
        });
        channel.pipeline().addLast(new HttpServerCodec(), new Exchange());
    }

    private final class Exchange extends SimpleChannelInboundHandler<HttpObject> {
        private boolean asked;

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
            if (message instanceof HttpRequest request && !asked) {
                asked = true;
                answer(request, context.channel()).whenComplete((page, failure) -> {
                    Page told = failure == null ? page : Page.of(500, Reasons.of(failure));
                    context.writeAndFlush(response(told)).addListener(ChannelFutureListener.CLOSE);
                });
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent && !asked) {
                context.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("an HTTP client disconnected", cause);
            context.close();
        }
    }

    private CompletableFuture<Page> answer(HttpRequest request, Channel channel) {
        boolean reads =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        if (request.decoderResult().isFailure() || !reads) {
            return CompletableFuture.completedFuture(Page.of(400, "this port only answers GET requests of HTTP"));
        }
        Claim claim = BasicLogin.claim(
                TlsAcceptor.claimOf(channel, encryption), request.headers().get(HttpHeaderNames.AUTHORIZATION));
        return pages.at(request.uri().split("\\?", 2)[0], Caller.at(channel.remoteAddress(), false, claim));
    }

    private static FullHttpResponse response(Page page) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(page.status()),
                Unpooled.copiedBuffer(page.text(), StandardCharsets.UTF_8));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, page.type())
                .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
                .set(HttpHeaderNames.CONNECTION, "close")
                .set("x-content-type-options", "nosniff");
        if (response.status().equals(HttpResponseStatus.UNAUTHORIZED)) {
            response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Basic realm=kvstore");
        }
        return response;
    }

    @Override
    public void close() {
        listening.close().awaitUninterruptibly();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
