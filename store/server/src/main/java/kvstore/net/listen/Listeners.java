package kvstore.net.listen;

import com.sun.net.httpserver.HttpServer;
import io.grpc.ServerBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioChannelOption;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import kvstore.net.Address;
import kvstore.net.link.Authentication;
import kvstore.net.link.Channels;
import kvstore.net.link.Encryption;
import kvstore.net.link.LimitLog;
import kvstore.net.link.MessageSizes;
import kvstore.net.link.Timeouts;
import kvstore.net.link.TlsAcceptor;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.MemoryBudget;
import org.slf4j.LoggerFactory;

/** Factories for listening servers, with keepalive to detect dead clients. */
public final class Listeners {
    private static final int BACKLOG = 1024;
    private static final int REDIS_PINGS = 3;

    private Listeners() {}

    /**
     * Returns a gRPC server builder that only needs its services added. They run on the connection's network thread.
     */
    public static ServerBuilder<?> forGrpc(
            InetSocketAddress address,
            EventLoopGroup loops,
            ClientLimit limit,
            Authentication authentication,
            MemoryBudget budget) {
        LimitLog log = new LimitLog(LoggerFactory.getLogger(Listeners.class)::warn);
        // Nodes send each other log entries of a few MiB, whatever their heaps.
        long maxMessageBytes = Math.max(8 << 20, budget.maxRequestBytes() + (1 << 20));
        ServerBuilder<?> server = StreamControl.addTo(
                        NettyServerBuilder.forAddress(address), authentication::connectionOf, budget)
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .channelFactory(() -> new ListeningChannel(limit, connection -> {
                    authentication.accepted(connection);
                    connection.pipeline().addLast(new StreamMonitor(log));
                }))
                .maxInboundMessageSize((int) Math.min(MessageSizes.MAX_MESSAGE_BYTES, maxMessageBytes))
                .keepAliveTime(Timeouts.PING_CLIENT.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(Timeouts.PING_CLIENT.toMillis() / 2, TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(Timeouts.PING_SERVER.toMillis() / 2, TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .maxConcurrentCallsPerConnection(Channels.MAX_CALLS)
                .directExecutor();
        return authentication.isEncrypted()
                ? server.addStreamTracerFactory(new UnauthenticatedCallLimits(
                        authentication::connectionOf, List.of(), Allowance.OF_CONNECTIONS, log))
                : server;
    }

    /**
     * Listens for Redis or HTTP clients. A client may half-close its connection and keep reading.
     *
     * @param accepted receives each connection, on its network thread
     * @throws IOException if the address cannot be used
     */
    public static Channel forClients(
            InetSocketAddress address, EventLoopGroup loops, Encryption encryption, Consumer<SocketChannel> accepted)
            throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        pingWhenSilent(channel, Timeouts.PING_REDIS_CLIENT);
                        ConnectionMeter.addTo(channel);
                        TlsAcceptor.addTo(channel, encryption);
                        accepted.accept(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new Address(address.getHostString(), address.getPort()).cannotListen(bound.cause());
        }
        return bound.channel();
    }

    /**
     * Closes a connection at once, and frees its unsent data. {@link Channel#close} is graceful instead: gRPC waits for
     * all open calls, and TLS waits several seconds for the client to read.
     */
    public static void abort(Channel connection) {
        ChannelHandlerContext nextToSocket = connection.pipeline().firstContext();
        var _ = nextToSocket == null ? connection.close() : nextToSocket.close();
    }

    /** Returns an HTTP server that has not been started. */
    public static HttpServer forHttp(Address address) throws IOException {
        return HttpServer.create(new InetSocketAddress(address.host(), address.port()), BACKLOG);
    }

    /**
     * Configures TCP keepalive. The options are set per channel so that systems that lack them do not flood the log.
     */
    public static void pingWhenSilent(Channel channel, Duration idle) {
        int seconds = (int) idle.toSeconds();
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), seconds);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), seconds / REDIS_PINGS);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), REDIS_PINGS);
    }
}
