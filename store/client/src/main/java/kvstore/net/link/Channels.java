package kvstore.net.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.stub.MetadataUtils;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.ChannelResolver.Mode;

/** Factories for gRPC channels. A channel connects lazily, and never retries a call by itself. */
public final class Channels {
    /** The name of HTTP/2 in a TLS handshake. */
    public static final String HTTP_2 = "h2";

    /** A server's limit on concurrent calls per connection. gRPC clients learn it and queue further calls. */
    public static final int MAX_CALLS = 10_000;

    /** Larger than the largest write that a server accepts. */
    private static final int LARGEST_CHANGES_BYTES = 80 << 20;

    private Channels() {}

    /** Returns a client's channel to a store, with its I/O on the given event loop. */
    public static ManagedChannel toStore(
            Address address, Login login, EventLoop loop, ClientInterceptor... interceptors) {
        return through(loop, address, login, builder(address, Timeouts.CONNECT, Mode.ON_CONNECT))
                .maxInboundMessageSize(MessageSizes.MAX_MESSAGE_BYTES)
                .intercept(new ServiceNameRestorer())
                .intercept(interceptors)
                .build();
    }

    /** Returns a standby's channel to its leader. Responses are handled on the network thread. */
    public static ManagedChannel toLeader(Address address, Login login) {
        return toPeer(
                address,
                login,
                builder(address, Timeouts.CONNECT, Mode.ON_CONNECT).maxInboundMessageSize(LARGEST_CHANGES_BYTES));
    }

    /** Returns a channel to a node, for an operator or another node. Responses are handled on the network thread. */
    public static ManagedChannel toNode(Address address, Login login, ClientInterceptor... interceptors) {
        return toPeer(
                address,
                login,
                builder(address, Timeouts.CONNECT_TO_NODE, Mode.PERIODIC).intercept(interceptors));
    }

    /** As {@link #toNode(Address, Login, ClientInterceptor...)}, with its I/O on the given event loop. */
    public static ManagedChannel toNode(Address address, Login login, EventLoop loop, ClientInterceptor interceptor) {
        return through(loop, address, login, forPeer(builder(address, Timeouts.CONNECT_TO_NODE, Mode.PERIODIC)))
                .intercept(interceptor)
                .build();
    }

    /** Returns a channel to another product's server, whose certificates do not follow this project's rules. */
    public static ManagedChannel toOtherProduct(Address address, ChannelCredentials credentials) {
        return forAddress(address, credentials, Mode.ON_CONNECT)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Timeouts.CONNECT.toMillis())
                .maxInboundMessageSize(MessageSizes.MAX_MESSAGE_BYTES)
                .proxyDetector(target -> null)
                .disableServiceConfigLookUp()
                .build();
    }

    /**
     * Enables keepalive without active calls. The kernel of a paused server accepts connections, but the server never
     * completes the handshake. gRPC queues calls until then, and by default pings only during calls, so it would wait
     * forever. Store clients have their own handshake timeout.
     */
    private static NettyChannelBuilder forPeer(NettyChannelBuilder builder) {
        return builder.keepAliveWithoutCalls(true).directExecutor();
    }

    private static ManagedChannel toPeer(Address address, Login login, NettyChannelBuilder builder) {
        forPeer(builder);
        if (!login.encryption().isOn()) {
            return builder.build();
        }
        ClientLoop loop = ClientLoop.acquire();
        return loop.releaseOnShutdown(
                through(loop.eventLoop(), address, login, builder).build());
    }

    /** Installs TLS below gRPC, which is unaware of it, so that all ports use the same TLS implementation. */
    private static NettyChannelBuilder through(
            EventLoop loop, Address address, Login login, NettyChannelBuilder builder) {
        if (!login.authorization().isEmpty()) {
            Metadata headers = new Metadata();
            headers.put(BasicLogin.HEADER, login.authorization());
            builder.intercept(MetadataUtils.newAttachHeadersInterceptor(headers));
        }
        return builder.eventLoopGroup(loop)
                .intercept(new StoppedLoopGuard(loop))
                .channelFactory(() -> TlsConnector.channelTo(address, login.encryption()));
    }

    private static NettyChannelBuilder builder(Address address, Duration connect, Mode mode) {
        return forAddress(address, InsecureChannelCredentials.create(), mode)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) connect.toMillis())
                .keepAliveTime(Timeouts.PING_SERVER.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(Timeouts.PING_SERVER.toMillis() / 2, TimeUnit.MILLISECONDS)
                .proxyDetector(target -> null)
                .disableRetry()
                .disableServiceConfigLookUp();
    }

    @SuppressWarnings("deprecation") // the replacement is a global registry, which belongs to the application
    private static NettyChannelBuilder forAddress(Address address, ChannelCredentials credentials, Mode mode) {
        return NettyChannelBuilder.forTarget("dns:///" + URLEncoder.encode(address.toString(), UTF_8), credentials)
                .nameResolverFactory(ChannelResolver.factory(address, mode));
    }
}
