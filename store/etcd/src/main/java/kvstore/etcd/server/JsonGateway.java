package kvstore.etcd.server;

import com.google.gson.JsonObject;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.timeout.IdleStateEvent;
import io.grpc.netty.shaded.io.netty.handler.timeout.IdleStateHandler;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.etcd.mvcc.RequestLimits;
import kvstore.etcd.v3.AuthGrpc;
import kvstore.etcd.v3.ClusterGrpc;
import kvstore.etcd.v3.ElectionGrpc;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.LeaseGrpc;
import kvstore.etcd.v3.LockGrpc;
import kvstore.etcd.v3.MaintenanceGrpc;
import kvstore.etcd.v3.WatchGrpc;
import kvstore.net.http.PageServer.Page;
import kvstore.net.listen.UnauthenticatedCallLimits;
import kvstore.net.memory.Leases;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one HTTP/1 connection of the JSON gateway: {@code /version}, the metrics, the probes, and a POST path for each
 * gRPC method. Requests are served one at a time.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
final class JsonGateway extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(JsonGateway.class);

    /** Twice the largest request, which allows for Base64 and field names. */
    private static final int MAX_BODY_BYTES = 2 * RequestLimits.HIGHEST.bytes();

    private static final int IDLE_SECONDS = 300;
    private static final Pattern API_PATH = Pattern.compile("/v3(?:beta|alpha)?/(?:kv/(?=lease/))?(.*)");

    private static final Map<String, MethodDescriptor<?, ?>> PATHS = Map.ofEntries(
            Map.entry("kv/range", KVGrpc.getRangeMethod()),
            Map.entry("kv/put", KVGrpc.getPutMethod()),
            Map.entry("kv/deleterange", KVGrpc.getDeleteRangeMethod()),
            Map.entry("kv/txn", KVGrpc.getTxnMethod()),
            Map.entry("kv/compaction", KVGrpc.getCompactMethod()),
            Map.entry("watch", WatchGrpc.getWatchMethod()),
            Map.entry("lease/grant", LeaseGrpc.getLeaseGrantMethod()),
            Map.entry("lease/revoke", LeaseGrpc.getLeaseRevokeMethod()),
            Map.entry("lease/keepalive", LeaseGrpc.getLeaseKeepAliveMethod()),
            Map.entry("lease/timetolive", LeaseGrpc.getLeaseTimeToLiveMethod()),
            Map.entry("lease/leases", LeaseGrpc.getLeaseLeasesMethod()),
            Map.entry("lock/lock", LockGrpc.getLockMethod()),
            Map.entry("lock/unlock", LockGrpc.getUnlockMethod()),
            Map.entry("election/campaign", ElectionGrpc.getCampaignMethod()),
            Map.entry("election/proclaim", ElectionGrpc.getProclaimMethod()),
            Map.entry("election/leader", ElectionGrpc.getLeaderMethod()),
            Map.entry("election/observe", ElectionGrpc.getObserveMethod()),
            Map.entry("election/resign", ElectionGrpc.getResignMethod()),
            Map.entry("cluster/member/list", ClusterGrpc.getMemberListMethod()),
            Map.entry("maintenance/alarm", MaintenanceGrpc.getAlarmMethod()),
            Map.entry("maintenance/status", MaintenanceGrpc.getStatusMethod()),
            Map.entry("maintenance/defragment", MaintenanceGrpc.getDefragmentMethod()),
            Map.entry("maintenance/snapshot", MaintenanceGrpc.getSnapshotMethod()),
            Map.entry("maintenance/transfer-leadership", MaintenanceGrpc.getMoveLeaderMethod()),
            Map.entry("auth/status", AuthGrpc.getAuthStatusMethod()),
            Map.entry("auth/authenticate", AuthGrpc.getAuthenticateMethod()));

    private final Channel connection;
    private final Dispatcher dispatcher;
    private final Health health;
    private final EtcdMetrics metrics;
    private final BodyMemory bodyMemory;

    private @Nullable HttpCall<?, ?> call;
    private boolean isRenderingMetrics;

    private JsonGateway(Channel connection, Dispatcher dispatcher, Leases leases, Health health, EtcdMetrics metrics) {
        this.connection = connection;
        this.dispatcher = dispatcher;
        this.health = health;
        this.metrics = metrics;
        this.bodyMemory = new BodyMemory(connection, leases);
    }

    static void serve(Channel connection, Dispatcher dispatcher, Leases leases, Health health, EtcdMetrics metrics) {
        connection
                .pipeline()
                .addLast(
                        new IdleStateHandler(0, 0, IDLE_SECONDS),
                        new HttpServerCodec(),
                        new KeepAlive(),
                        new HttpServerExpectContinueHandler(),
                        new JsonGateway(connection, dispatcher, leases, health, metrics));
    }

    /** Closes an HTTP/1.0 connection after its response, which is the only way to end a stream without chunks. */
    private static final class KeepAlive extends HttpServerKeepAliveHandler {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
            if (message instanceof HttpRequest request && isHttp10(request)) {
                HttpUtil.setKeepAlive(request, false);
            }
            super.channelRead(context, message);
        }
    }

    private static boolean isHttp10(HttpRequest request) {
        return request.protocolVersion().equals(HttpVersion.HTTP_1_0);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        boolean isPipelined =
                message instanceof HttpRequest && (call != null || isRenderingMetrics || !connection.isWritable());
        if (isPipelined) {
            dispatcher
                    .log()
                    .warn(
                            "an etcd client was disconnected for pipelining HTTP requests: client={}",
                            connection.remoteAddress());
            connection.close(); // its responses could pile up without bound
        } else if (message.decoderResult().isFailure()) {
            reject(Status.INVALID_ARGUMENT.withDescription("this port serves etcd's API over gRPC and HTTP/1.1"));
        } else if (message instanceof HttpRequest request) {
            start(request);
        } else if (message instanceof HttpContent content && call != null) {
            call.onContent(content);
        }
    }

    private void reject(Status status) {
        FullHttpResponse response = HttpCall.error(status);
        HttpUtil.setKeepAlive(response, false);
        connection.writeAndFlush(response);
    }

    private void start(HttpRequest request) {
        String path = request.uri().split("\\?", 2)[0];
        Matcher api = API_PATH.matcher(path);
        MethodDescriptor<?, ?> method = api.matches() ? PATHS.get(api.group(1)) : null;
        if (request.headers().contains(HttpHeaderNames.ORIGIN)) {
            // Otherwise any web page could write to a cluster on the machine of its visitor.
            reject(Status.PERMISSION_DENIED.withDescription("requests from web pages are not accepted"));
        } else if (path.equals("/metrics")) {
            sendMetrics(request);
        } else if (method == null) {
            connection.writeAndFlush(
                    api.matches() ? HttpCall.error(UnsupportedMethods.status(path)) : page(path, request.uri()));
        } else if (!request.method().equals(HttpMethod.POST)) {
            connection.writeAndFlush(HttpCall.error(Status.INVALID_ARGUMENT.withDescription("this path needs POST")));
        } else {
            start(dispatcher.lookupMethod(method.getFullMethodName(), null), request);
        }
    }

    private void sendMetrics(HttpRequest request) {
        isRenderingMetrics = true;
        metrics.pageFor(connection, headersOf(request))
                .whenCompleteAsync(
                        (page, failure) -> {
                            isRenderingMetrics = false;
                            connection.writeAndFlush(
                                    failure == null ? response(page) : HttpCall.error(dispatcher.report(failure)));
                        },
                        connection.eventLoop());
    }

    private static FullHttpResponse response(Page page) {
        FullHttpResponse response =
                HttpCall.response(HttpResponseStatus.valueOf(page.status()), HttpCall.bytes(page.text()));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, page.type());
        return response;
    }

    private static Metadata headersOf(HttpRequest request) {
        Metadata headers = new Metadata();
        String token = request.headers().get(HttpHeaderNames.AUTHORIZATION);
        if (token != null) {
            headers.put(Access.AUTHORIZATION, token);
        }
        if ("true".equals(request.headers().get("grpc-metadata-hasleader"))) {
            headers.put(Dispatcher.REQUIRE_LEADER, "true");
        }
        return headers;
    }

    private <Q, R> void start(ServerMethodDefinition<Q, R> method, HttpRequest request) {
        MethodDescriptor<Q, R> descriptor = method.getMethodDescriptor();
        int maxBytes = Dispatcher.isOpen(descriptor.getFullMethodName())
                ? UnauthenticatedCallLimits.MAX_OPEN_REQUEST_BYTES
                : MAX_BODY_BYTES;
        RequestBody body = new RequestBody(!descriptor.getType().clientSendsOneMessage(), maxBytes, bodyMemory);
        HttpCall<Q, R> started =
                new HttpCall<>(connection, descriptor, body, !isHttp10(request), dispatcher, this::finished);
        call = started;
        started.start(method.getServerCallHandler(), headersOf(request));
    }

    private void finished() {
        call = null;
        bodyMemory.hold(0, false);
    }

    private static FullHttpResponse version() {
        JsonObject version = new JsonObject();
        version.addProperty("etcdserver", AdminService.VERSION);
        version.addProperty("etcdcluster", AdminService.VERSION);
        return HttpCall.response(HttpResponseStatus.OK, HttpCall.bytes(version.toString()));
    }

    private FullHttpResponse page(String path, String uri) {
        FullHttpResponse page = path.equals("/version") ? version() : health.probe(uri);
        return page != null
                ? page
                : HttpCall.error(Status.NOT_FOUND.withDescription(
                        "this port serves /version, /metrics, /health, /livez, /readyz and POST /v3/…"));
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        HttpCall<?, ?> current = call;
        if (current != null && connection.isWritable()) {
            context.executor().execute(current::onWritable); // not within the write that caused the change
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && (call == null || call.awaitsClient())) {
            connection.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        bodyMemory.close();
        if (call != null) {
            call.onDisconnected();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("an HTTP client of the etcd API disconnected", cause);
        connection.close();
    }
}
