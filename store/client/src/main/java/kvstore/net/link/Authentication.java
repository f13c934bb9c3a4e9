package kvstore.net.link;

import io.grpc.Attributes;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.stub.MetadataUtils;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.Guard;
import kvstore.net.Protection;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC interceptor that identifies the caller and applies the {@link Guard} before any service sees the call.
 *
 * <p>Nodes name the intended receiver of each call; clients do not. The address may since have been reused by another
 * node, even of another cluster, so calls for any other receiver are rejected. Without certificates this guards only
 * against mistakes: any program that knows a node ID can impersonate a node.
 */
public final class Authentication implements ServerInterceptor {
    /** Ends the rejection of a request that was meant for another node. */
    public static final String WRONG_NODE_ADVICE =
            "; this is expected while that node is being replaced or has just moved;"
                    + " if it persists, check that each node has its own address";

    /** The claim of a connection that closed before it was authenticated. */
    static final Claim CLOSED = new Claim.Invalid("the connection is closed");

    private static final Metadata.Key<String> RECEIVER =
            Metadata.Key.of("kv-receiver", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<Caller> CALLER = Context.key("kvstore.caller");
    private static final Context.Key<Object> CONNECTION = Context.keyWithDefault("kvstore.connection", "");

    private final String cluster;
    private final String node;
    private final Protection protection;

    /** Connections by endpoint pair, because gRPC exposes only their local and remote addresses. */
    private final Map<Ends, Channel> connections = new ConcurrentHashMap<>();

    private record Ends(
            @Nullable SocketAddress local, @Nullable SocketAddress remote) {}

    /** Creates the interceptor of the node with this cluster ID and node ID. */
    public Authentication(String cluster, String node, Protection protection) {
        this.cluster = cluster;
        this.node = node;
        this.protection = protection;
    }

    /** For a server that belongs to no cluster. */
    public static Authentication ofSingleServer(Protection protection) {
        return new Authentication("", "", protection);
    }

    /**
     * Returns an interceptor that marks outgoing calls as coming from a node.
     *
     * @param receiver the id of a node, or of a cluster if any of its nodes may answer
     */
    public static ClientInterceptor asNodeTo(String receiver) {
        Metadata headers = new Metadata();
        headers.put(RECEIVER, receiver);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Returns the caller of the call that the current thread is handling. */
    public static Caller caller() {
        return Objects.requireNonNull(CALLER.get(), "this thread serves no call");
    }

    /** Returns an object that identifies the connection of the current call: the caller's address and port. */
    public static Object connection() {
        return CONNECTION.get();
    }

    public Guard guard() {
        return protection.guard();
    }

    /** Registers a connection, and adds TLS to it. Called by the server's listener. */
    public void accepted(Channel connection) {
        if (protection.encryption().isOn()) {
            TlsAcceptor.addTo(connection, protection.encryption(), Channels.HTTP_2);
        }
        Ends ends = new Ends(connection.localAddress(), connection.remoteAddress());
        connections.put(ends, connection);
        var _ = connection.closeFuture().addListener(closed -> connections.remove(ends, connection));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);

        Claim claim = BasicLogin.claim(claimOf(call.getAttributes()), headers.get(BasicLogin.HEADER));
        String receiver = headers.get(RECEIVER);
        boolean mayBeNode = claim.equals(Claim.UNCHECKED) || claim.equals(Claim.NODE);
        Caller caller = Caller.at(remote, receiver != null && mayBeNode, claim);
        String method = call.getMethodDescriptor().getFullMethodName();
        try {
            protection.admit(caller, method);
        } catch (RefusedException e) {
            Audit.refusal(caller, method, String.valueOf(e.getMessage()));
            return refuse(call, statusOf(e, caller), e.getMessage());
        }
        if (receiver != null && !isMeant(receiver)) {
            return refuse(call, Status.FAILED_PRECONDITION, refusal(receiver));
        }
        return Contexts.interceptCall(
                Context.current().withValues(CALLER, caller, CONNECTION, remote), call, headers, next);
    }

    /** Returns the connection of a call, or {@code null} if it is closed. Called by the server's listener. */
    public @Nullable Channel connectionOf(Attributes call) {
        return connections.get(
                new Ends(call.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR), call.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
    }

    /** Returns whether the server is a node of a cluster. */
    public boolean isOfNode() {
        return !node.isEmpty();
    }

    /** Returns whether the server uses TLS, without which every caller is trusted. */
    public boolean isEncrypted() {
        return protection.encryption().isOn();
    }

    private Claim claimOf(Attributes call) {
        if (!protection.encryption().isOn()) {
            return Claim.UNCHECKED;
        }
        Channel connection = connectionOf(call);
        return connection == null ? CLOSED : TlsAcceptor.claimOf(connection, protection.encryption());
    }

    private Status statusOf(RefusedException refusal, Caller caller) {
        if (refusal.reason() == Reason.UNAVAILABLE) {
            return Status.UNAVAILABLE;
        }
        return isLoggedIn(caller) ? Status.PERMISSION_DENIED : Status.UNAUTHENTICATED;
    }

    private boolean isLoggedIn(Caller caller) {
        try {
            protection.admit(caller, Guard.LOGIN);
            return true;
        } catch (RefusedException no) {
            return false;
        }
    }

    private static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, Status status, @Nullable String reason) {
        call.close(status.withDescription(reason), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private boolean isMeant(String receiver) {
        return !receiver.isEmpty() && (receiver.equals(node) || receiver.equals(cluster));
    }

    private String refusal(String receiver) {
        return (node.isEmpty() ? "a server without a cluster" : "node " + node + " of cluster " + cluster)
                + " is at this address, and not " + receiver
                + WRONG_NODE_ADVICE;
    }
}
