package kvstore.etcd.server;

import com.google.protobuf.Message;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import kvstore.base.Reasons;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.TxnRequest;
import kvstore.net.Caller;
import kvstore.net.Durations;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Leases;
import kvstore.net.v1.Failure.Reason;
import kvstore.production.metrics.RequestMetrics;
import kvstore.production.node.Supervision;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table of the supported methods. It does for each call what all of them share: authentication, the leader check,
 * memory accounting, metrics and error mapping.
 */
final class Dispatcher extends HandlerRegistry {
    /** The methods that need no credentials. Some clients list the members before they authenticate. */
    static final List<String> OPEN_METHODS = List.of("etcdserverpb.Auth/", "etcdserverpb.Cluster/MemberList");

    /**
     * The streams that start despite an expired token. Some clients never log in again to renew a lease, and a renewal
     * reveals and changes no key. A watch stream rejects each watch instead, as in etcd, which makes its client log in.
     */
    private static final Set<String> WITH_EXPIRED_TOKEN =
            Set.of("etcdserverpb.Lease/LeaseKeepAlive", "etcdserverpb.Watch/Watch");

    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    static final Metadata.Key<String> REQUIRE_LEADER = Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
    private final Set<Call<?>> streams = ConcurrentHashMap.newKeySet();
    private final CallMetrics calls = new CallMetrics();
    private final Access access;
    private final Identity identity;
    private final Leases leases;
    private final CallLimits limits;
    private final LimitLog log;
    private final Executor printers;
    private final RequestMetrics metrics;
    private final RequestMetrics.OfProtocol latencies;
    private final BooleanSupplier knowsLeader;
    private final BooleanSupplier isInContact;

    /** A method with one request and one response. It may also throw. */
    @FunctionalInterface
    interface Unary<Q, R extends Message> {
        CompletableFuture<R> call(Q request, Call<R> call);
    }

    /** @param isInContact whether this node has been up to date within the last few seconds */
    Dispatcher(
            Supervision supervision,
            Signers signers,
            Identity identity,
            Leases leases,
            CallLimits limits,
            LimitLog log,
            Executor printers,
            BooleanSupplier knowsLeader,
            BooleanSupplier isInContact) {
        this.access = new Access(supervision, signers);
        this.identity = identity;
        this.leases = leases;
        this.limits = limits;
        this.log = log;
        this.printers = printers;
        this.metrics = supervision.requests();
        this.latencies = metrics.of("etcd");
        this.knowsLeader = knowsLeader;
        this.isInContact = isInContact;
    }

    Access access() {
        return access;
    }

    CallMetrics calls() {
        return calls;
    }

    LimitLog log() {
        return log;
    }

    Identity identity() {
        return identity;
    }

    /** Returns the threads that print large JSON responses. */
    Executor printers() {
        return printers;
    }

    static boolean isOpen(String method) {
        return OPEN_METHODS.stream().anyMatch(method::startsWith);
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
        ServerMethodDefinition<?, ?> method = methods.get(name);
        return method == null ? UnsupportedMethods.definition(name) : method;
    }

    <Q extends Message, R extends Message> void unary(MethodDescriptor<Q, R> method, Unary<Q, R> service) {
        add(method, call -> new UnaryHandler<>(call, service));
    }

    private final class UnaryHandler<Q extends Message, R extends Message> implements Call.Handler<Q> {
        private final Call<R> call;
        private final Unary<Q, R> service;
        private boolean hasRequest;

        UnaryHandler(Call<R> call, Unary<Q, R> service) {
            this.call = call;
            this.service = service;
        }

        @Override
        public void onRequest(Q request) {
            hasRequest = true;
            long begun = System.nanoTime();
            limits.admitRequest(request, call, () -> serve(request, begun));
        }

        private void serve(Q request, long begun) {
            call.when(service.call(request, call), response -> {
                call.holdAtLeast(response.getSerializedSize());
                call.respond(response);
                call.finish();
                latencyOf(request).addSince(begun);
            });
        }

        @Override
        public void onHalfClose() {
            if (!hasRequest) {
                throw new EtcdException(Status.Code.INVALID_ARGUMENT, "the call has no request");
            }
        }
    }

    /** Ends a call before it has read a request. */
    static <Q> ServerCall.Listener<Q> reject(ServerCall<Q, ?> transport, Status status) {
        transport.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private Durations latencyOf(Message request) {
        if (request instanceof RangeRequest range) {
            return range.getRangeEnd().isEmpty() ? latencies.gets() : latencies.scans();
        }
        boolean isWrite =
                request instanceof PutRequest || request instanceof DeleteRangeRequest || request instanceof TxnRequest;
        return isWrite ? latencies.writes() : latencies.other();
    }

    /** Adds a method. The handler of a client stream requests its messages itself. */
    <Q, R extends Message> void add(MethodDescriptor<Q, R> method, Function<Call<R>, Call.Handler<Q>> service) {
        boolean isOpen = isOpen(method.getFullMethodName());
        CallMetrics.OfMethod counts = calls.register(method);
        methods.put(method.getFullMethodName(), ServerMethodDefinition.create(method, (transport, headers) -> {
            long begun = counts.start();
            try {
                return start(transport, headers, isOpen, call -> {
                    Call.Handler<Q> handler = service.apply(call);
                    Callbacks.whenDone(call.ended(), (none, failure) -> counts.end(begun, call.status()));
                    return handler;
                });
            } catch (EtcdException e) {
                counts.end(begun, e.status());
                return reject(transport, report(e));
            }
        }));
    }

    private <Q, R extends Message> ServerCall.Listener<Q> start(
            ServerCall<Q, R> transport, Metadata headers, boolean isOpen, Function<Call<R>, Call.Handler<Q>> service) {
        Access.Sender sender = access.sender(Call.connectionOf(transport), headers, isOpen);
        Caller caller =
                WITH_EXPIRED_TOKEN.contains(transport.getMethodDescriptor().getFullMethodName())
                        ? sender.caller()
                        : sender.current();
        if (!isOpen) {
            var _ = access.rightsOf(caller); // before a request is read, so that strangers cannot use memory
        }
        boolean requiresLeader = "true".equals(headers.get(REQUIRE_LEADER));
        MethodDescriptor.MethodType type = transport.getMethodDescriptor().getType();
        if (requiresLeader && !hasLeaderFor(type)) {
            throw EtcdError.NO_LEADER.exception();
        }
        Call<R> call = new Call<>(transport, this, sender, leases);
        limits.admitCall(transport.getMethodDescriptor(), call);
        Call.Handler<Q> handler = service.apply(call);
        if (!type.serverSendsOneMessage()) {
            startStream(call, handler, requiresLeader);
        }
        if (type.clientSendsOneMessage()) {
            call.requestNext();
        }
        return listener(call, handler);
    }

    /**
     * A stream may also start during an election. The clients of a crashed leader reconnect just when its followers
     * begin one, and etcd's clients give up a watch after "no leader".
     */
    private boolean hasLeaderFor(MethodDescriptor.MethodType type) {
        return knowsLeader.getAsBoolean() || (!type.serverSendsOneMessage() && isInContact.getAsBoolean());
    }

    /** A stream that requires a leader ends on a partitioned node, so that its client moves to another one. */
    private void startStream(Call<?> call, Call.Handler<?> handler, boolean requiresLeader) {
        streams.add(call);
        Callbacks.whenDone(call.ended(), (none, failure) -> streams.remove(call));
        call.sendHeaders();
        call.execute(handler::onReady);
        call.everySecond(() -> {
            if (requiresLeader && !isInContact.getAsBoolean()) {
                throw EtcdError.NO_LEADER.exception();
            }
            handler.onTick();
        });
    }

    private static <Q> ServerCall.Listener<Q> listener(Call<?> call, Call.Handler<Q> handler) {
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Q request) {
                call.run(() -> handler.onRequest(request));
            }

            @Override
            public void onHalfClose() {
                call.run(handler::onHalfClose);
            }

            @Override
            public void onReady() {
                call.run(handler::onReady);
            }

            @Override
            public void onComplete() {
                call.onTransportClosed();
            }

            @Override
            public void onCancel() {
                call.onTransportClosed();
            }
        };
    }

    /** Counts a failure, and returns the status for the client. */
    Status report(Throwable failure) {
        Throwable cause = Failures.unwrap(failure);
        if (cause instanceof RejectedExecutionException) {
            cause = EtcdError.STOPPED.exception();
        }
        if (!(cause instanceof EtcdException rejected)) {
            LOG.warn("an etcd request failed", cause);
            metrics.countFailure(Reason.FAILED);
            return Status.UNAVAILABLE.withDescription("etcdserver: " + Reasons.of(cause));
        }
        metrics.countFailure(
                switch (rejected.status().getCode()) {
                    case UNAVAILABLE -> Reason.UNAVAILABLE;
                    case RESOURCE_EXHAUSTED -> rejected.is(EtcdError.NO_SPACE) ? Reason.DISK_FULL : Reason.UNAVAILABLE;
                    case PERMISSION_DENIED, UNAUTHENTICATED -> Reason.DENIED;
                    default -> Reason.INVALID;
                });
        return rejected.status();
    }

    /** Ends all streams, so that their clients move to another node without waiting for this one to stop. */
    void endStreams() {
        streams.forEach(call -> call.execute(() -> call.fail(EtcdError.STOPPED.exception())));
    }
}
