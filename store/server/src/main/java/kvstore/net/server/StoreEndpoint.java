package kvstore.net.server;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import kvstore.net.StoreService;
import kvstore.net.link.Authentication;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.NetworkThread;
import kvstore.net.link.OneShard;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.ScanPage;
import kvstore.net.v1.ScanRequest;
import kvstore.net.v1.StoreGrpc;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;

/** The gRPC service for version 1 of the protocol. Its methods run on the event loop of the client's connection. */
public final class StoreEndpoint extends StoreGrpc.StoreImplBase {
    private final StoreService service;
    private final OpenSnapshots snapshots;
    private final EventLoopGroup loops;
    private final Executor workers;
    private final MemoryBudget memory;
    private final Set<ExchangeCall> exchanges = ConcurrentHashMap.newKeySet();
    private final Set<ScanCall> scans = ConcurrentHashMap.newKeySet();
    private final Set<WatchCall> watches = ConcurrentHashMap.newKeySet();

    public StoreEndpoint(
            StoreService service,
            OpenSnapshots snapshots,
            EventLoopGroup loops,
            Executor workers,
            MemoryBudget memory) {
        this.service = service;
        this.snapshots = snapshots;
        this.loops = loops;
        this.workers = workers;
        this.memory = memory;
    }

    @Override
    public void hello(HelloRequest request, StreamObserver<HelloReply> client) {
        Callbacks.whenDone(service().hello(request), (reply, failure) -> {
            client.onNext(
                    failure == null
                            ? withinBudget(reply)
                            : HelloReply.newBuilder()
                                    .setFailure(Failures.of(failure))
                                    .build());
            client.onCompleted();
        });
    }

    /** Lowers the limits to what this server's memory allows, so that a client refuses a larger write by itself. */
    private HelloReply withinBudget(HelloReply hello) {
        long maxBytes = memory.maxRequestBytes();
        return hello.toBuilder()
                .setMaxValueBytes((int) Math.min(hello.getMaxValueBytes(), maxBytes))
                .setMaxWriteBytes((int) Math.min(hello.getMaxWriteBytes(), maxBytes))
                .build();
    }

    @Override
    public void ask(Request request, StreamObserver<Reply> client) {
        StreamMemory call = MemoryInterceptor.current();
        AdmittedRequests admitted = new AdmittedRequests(requests(), call, reply -> {
            call.blocked(true); // until the call is closed
            client.onNext(reply);
            client.onCompleted();
        });
        ((ServerCallStreamObserver<Reply>) client).setOnCancelHandler(admitted::close);
        admitted.ask(List.of(request));
    }

    @Override
    public StreamObserver<Requests> exchange(StreamObserver<Replies> client) {
        ExchangeCall call = new ExchangeCall(
                requests(),
                (ServerCallStreamObserver<Replies>) client,
                NetworkThread.current(loops),
                MemoryInterceptor.current(),
                exchanges::remove);
        exchanges.add(call);
        call.start();
        return call;
    }

    @Override
    public StreamObserver<ScanRequest> scan(StreamObserver<ScanPage> client) {
        ScanCall call = new ScanCall(
                requests(),
                (ServerCallStreamObserver<ScanPage>) client,
                NetworkThread.current(loops),
                workers,
                MemoryInterceptor.current(),
                scans::remove);
        scans.add(call);
        call.start();
        return call;
    }

    @Override
    public void watch(WatchRequest request, StreamObserver<WatchReply> client) {
        WatchCall call = new WatchCall(
                (ServerCallStreamObserver<WatchReply>) client,
                requests().snapshots(),
                MemoryInterceptor.current(),
                watches::remove);
        watches.add(call);
        call.start(service(), request);
    }

    /** Returns the service view for the caller of the current call. */
    private StoreService service() {
        return (OneShard.isExpected() ? service.asShard() : service).as(Authentication.caller());
    }

    private SnapshotRequests requests() {
        return new SnapshotRequests(
                service(), snapshots.ownedBy(Authentication.caller(), Authentication.connection()), workers);
    }

    /** Ends all streams: scans and watches immediately, and request streams once they are idle. */
    public void drain() {
        scans.forEach(ScanCall::stop);
        watches.forEach(watch -> watch.fail(Failures.of(Reason.UNAVAILABLE, "this server is being stopped")));
        exchanges.forEach(ExchangeCall::drain);
    }
}
