package kvstore.net.http;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.HandlerRegistry;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.base.MemoryPlan;
import kvstore.net.Address;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.link.BasicLogin;
import kvstore.net.link.Channels;
import kvstore.net.link.Encryption;
import kvstore.net.link.LimitLog;
import kvstore.net.link.NetworkThread;
import kvstore.net.link.Timeouts;
import kvstore.net.link.TlsAcceptor;
import kvstore.net.link.Workers;
import kvstore.net.listen.ClientLimit;
import kvstore.net.listen.Listeners;
import kvstore.net.listen.ListeningChannel;
import kvstore.net.listen.StreamControl;
import kvstore.net.listen.UnauthenticatedCallLimits;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * A port that serves both gRPC and HTTP/1.1, with the same TLS as the other ports. Calls and requests are handled on
 * the connection's network thread. The handlers authorize them, using {@link #caller}. gRPC's health service needs no
 * credentials.
 */
public final class GrpcHttpPort implements Closeable {
    /** The attribute of a gRPC call that holds its connection. */
    public static final Attributes.Key<Channel> CONNECTION = Attributes.Key.create("kvstore.connection");

    private static final int MAX_CLIENTS = 20_000;
    private static final int SECONDS_TO_DRAIN = 2;

    /** In order of preference: a client that offers several is an HTTP client, because gRPC offers only HTTP/2. */
    private static final String[] PROTOCOLS = {"http/1.1", "http/1.0", Channels.HTTP_2};

    private final Encryption encryption;
    private final ClientLimit limit;
    private final Consumer<Channel> http;
    private final long throttleBytes;
    private final LimitLog log;
    private final Server server;
    private final HealthStatusManager health = new HealthStatusManager();

    /** Connections by their two addresses, which are all that gRPC exposes of them. */
    private final Map<List<@Nullable SocketAddress>, Channel> connections = new ConcurrentHashMap<>();

    /**
     * What a port serves.
     *
     * @param name the name for log messages
     * @param openMethods the name prefixes of the gRPC methods that need no credentials, whose requests must be small
     * @param http adds the handlers to an HTTP/1 connection
     */
    public record Protocol(
            String name, HandlerRegistry grpc, int maxMessageBytes, List<String> openMethods, Consumer<Channel> http) {}

    /**
     * Starts listening.
     *
     * @param port 0 for any free port
     * @param openCalls the memory for calls that stay open
     */
    public GrpcHttpPort(
            String host,
            int port,
            Encryption encryption,
            Protocol protocol,
            Allowance openCalls,
            MemoryBudget budget,
            LimitLog log)
            throws IOException {
        InetSocketAddress address = Address.toListenOn(host, port);
        this.encryption = encryption;
        this.limit = new ClientLimit(MAX_CLIENTS, protocol.name);
        this.http = protocol.http;
        this.throttleBytes = MemoryPlan.inputBytes(budget.limit()) / 4;
        this.log = log;
        EventLoopGroup loops = NetworkThread.ofForwarding();
        // gRPC's handshake timeout and pings would close HTTP/1 connections.
        // HttpDetector and TCP keepalive replace them.
        this.server = StreamControl.addTo(NettyServerBuilder.forAddress(address), call -> call.get(CONNECTION), budget)
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .channelFactory(() -> new ListeningChannel(limit, this::accepted))
                .handshakeTimeout(Long.MAX_VALUE, TimeUnit.MILLISECONDS)
                .keepAliveTime(Long.MAX_VALUE, TimeUnit.NANOSECONDS)
                .permitKeepAliveTime(Timeouts.PING_SERVER.toMillis() / 4, TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .maxInboundMessageSize(protocol.maxMessageBytes)
                .maxConcurrentCallsPerConnection(Channels.MAX_CALLS)
                .addTransportFilter(new ConnectionFilter())
                .addService(health.getHealthService())
                .addStreamTracerFactory(new UnauthenticatedCallLimits(
                        call -> call.get(CONNECTION), protocol.openMethods, openCalls, log))
                .fallbackHandlerRegistry(protocol.grpc)
                .directExecutor()
                .build();
        try {
            server.start();
        } catch (IOException e) {
            throw new Address(host, port).cannotListen(e);
        }
    }

    private void accepted(Channel connection) {
        Listeners.pingWhenSilent(connection, Timeouts.PING_CLIENT);
        TlsAcceptor.addTo(connection, encryption, PROTOCOLS);
        ReadThrottle.addTo(connection, throttleBytes, log);
        connection.pipeline().addLast(new HttpDetector(http, log));
        List<@Nullable SocketAddress> ends = Arrays.asList(connection.localAddress(), connection.remoteAddress());
        connections.put(ends, connection);
        var _ = connection.closeFuture().addListener(closed -> connections.remove(ends, connection));
    }

    private final class ConnectionFilter extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes transport) {
            Channel connection = connections.get(Arrays.asList(
                    transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR), transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
            return connection == null
                    ? transport
                    : transport.toBuilder().set(CONNECTION, connection).build();
        }
    }

    /**
     * Returns the sender of a request. Call on the connection's network thread.
     *
     * @param authorization the request's credentials, as in {@link BasicLogin#header}
     */
    public static Caller caller(Channel connection, Encryption encryption, @Nullable String authorization) {
        Claim claim = BasicLogin.claim(TlsAcceptor.claimOf(connection, encryption), authorization);
        return Caller.at(connection.remoteAddress(), false, claim);
    }

    public int port() {
        return server.getPort();
    }

    /** Returns the number of open connections. */
    public int connections() {
        return limit.count();
    }

    /** Stops accepting calls, allows a moment for those in flight, and closes all connections. */
    @Override
    public void close() {
        if (!server.isShutdown()) {
            health.enterTerminalState(); // logs a warning if it is repeated
        }
        server.shutdown();
        if (!Workers.awaitEnd(server::awaitTermination, SECONDS_TO_DRAIN)) {
            server.shutdownNow();
        }
        connections.values().forEach(Listeners::abort);
        Workers.awaitEnd(server::awaitTermination, SECONDS_TO_DRAIN);
    }
}
