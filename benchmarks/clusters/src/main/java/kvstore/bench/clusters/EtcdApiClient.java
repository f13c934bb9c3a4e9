package kvstore.bench.clusters;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.MaintenanceGrpc;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.StatusRequest;
import kvstore.etcd.v3.StatusResponse;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchGrpc;
import kvstore.etcd.v3.WatchRequest;
import kvstore.net.Address;

/** The workloads of the etcd API. The same code, with one unary call per request, measures etcd and this store. */
final class EtcdApiClient implements Closeable {
    static final int KEYS = 100_000;

    private static final int KEYS_PER_TXN = 100;
    private static final int PAGE_KEYS = 500;
    private static final int WATCH_STREAMS = 10;

    private final List<ManagedChannel> nodes;
    private final Random random = new Random(1);
    private final ByteString smallValue = randomBytes(100);
    private final ByteString object = randomBytes(1_000);
    private final AtomicLong objects = new AtomicLong();

    /** Starts one request on a node. */
    interface Request {
        void send(KVGrpc.KVStub node, Reply<Object> reply);
    }

    /** @param endpoints starting with the leader's */
    EtcdApiClient(List<Address> endpoints) {
        this.nodes = endpoints.stream()
                .map(address -> NettyChannelBuilder.forAddress(address.host(), address.port())
                        .usePlaintext()
                        .directExecutor()
                        .disableRetry()
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .build())
                .toList();
    }

    static ByteString randomBytes(int count) {
        byte[] bytes = new byte[count];
        ThreadLocalRandom.current().nextBytes(bytes);
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    static ByteString key(String prefix, long number) {
        return ByteString.copyFromUtf8(prefix + (1_000_000_000 + number));
    }

    KVGrpc.KVBlockingStub leader() {
        return KVGrpc.newBlockingStub(nodes.get(0));
    }

    String version() {
        return status().getVersion();
    }

    long diskBytes() {
        return status().getDbSize();
    }

    private StatusResponse status() {
        return MaintenanceGrpc.newBlockingStub(nodes.get(0)).status(StatusRequest.getDefaultInstance());
    }

    /** Puts consecutive keys in one transaction. */
    static TxnRequest puts(String prefix, long first, int count, Supplier<ByteString> values) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (long i = first; i < first + count; i++) {
            txn.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(
                            PutRequest.newBuilder().setKey(key(prefix, i)).setValue(values.get())));
        }
        return txn.build();
    }

    /** Loads the keys that the gets and the list read. */
    void load() {
        for (int first = 0; first < KEYS; first += KEYS_PER_TXN) {
            var unused = leader().txn(puts("/read/", first, KEYS_PER_TXN, () -> randomBytes(100)));
        }
    }

    void put(KVGrpc.KVStub node, Reply<Object> reply) {
        node.put(
                PutRequest.newBuilder()
                        .setKey(key("/put/", random.nextInt(KEYS)))
                        .setValue(smallValue)
                        .build(),
                reply.of());
    }

    void get(KVGrpc.KVStub node, Reply<Object> reply) {
        node.range(
                RangeRequest.newBuilder()
                        .setKey(key("/read/", random.nextInt(KEYS)))
                        .build(),
                reply.of());
    }

    /** Creates an object of 1 KB as Kubernetes does: a put if the key's mod revision is 0, and otherwise a get. */
    void create(KVGrpc.KVStub node, Reply<Object> reply) {
        ByteString key = key("/registry/" + random.nextInt(1_000) + "/", objects.incrementAndGet());
        node.txn(
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(key)
                                .setTarget(Compare.CompareTarget.MOD)
                                .setModRevision(0))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestPut(
                                        PutRequest.newBuilder().setKey(key).setValue(object)))
                        .addFailure(RequestOp.newBuilder()
                                .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                        .build(),
                reply.of());
    }

    /**
     * Returns the requests per second of a closed loop.
     *
     * @param spread the number of nodes that the requests go to; 1 for only the leader
     */
    double rate(Request request, int inFlight, int spread, Duration time) {
        long started = System.nanoTime();
        LongAdder completed = new LongAdder();
        CompletableFuture<?>[] loops = new CompletableFuture<?>[inFlight];
        for (int i = 0; i < inFlight; i++) {
            KVGrpc.KVStub node = KVGrpc.newStub(nodes.get(i % spread));
            Reply<Object> reply = new Reply<>(self -> {
                completed.increment();
                if (System.nanoTime() - started < time.toNanos()) {
                    request.send(node, self);
                } else {
                    self.done.complete(true);
                }
            });
            loops[i] = reply.done;
            request.send(node, reply);
        }
        CompletableFuture.allOf(loops).join();
        return completed.sum() * 1e9 / (System.nanoTime() - started);
    }

    /** Runs an action for each response. An error ends the measurement. */
    static final class Reply<T> implements StreamObserver<T> {
        private final Consumer<Reply<T>> action;
        private final CompletableFuture<Boolean> done = new CompletableFuture<>();

        Reply(Consumer<Reply<T>> action) {
            this.action = action;
        }

        @SuppressWarnings("unchecked") // the responses are ignored
        <R> StreamObserver<R> of() {
            return (StreamObserver<R>) this;
        }

        @Override
        public void onNext(T response) {
            action.accept(this);
        }

        @Override
        public void onError(Throwable failure) {
            done.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {}
    }

    /** Lists the loaded keys in pages at one revision, as Kubernetes does, and returns the keys per second. */
    double list() {
        long started = System.nanoTime();
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(key("/read/", 0))
                .setRangeEnd(key("/read/", KEYS))
                .setLimit(PAGE_KEYS);
        for (int listed = 0; listed < KEYS; listed += PAGE_KEYS) {
            RangeResponse page = leader().range(request.build());
            if (page.getKvsCount() != PAGE_KEYS || page.getCount() != KEYS - listed) {
                throw new IllegalStateException("a wrong page after " + listed + " keys: count=" + page.getCount());
            }
            request.setRevision(listed == 0 ? page.getHeader().getRevision() : request.getRevision())
                    .setKey(page.getKvs(PAGE_KEYS - 1).getKey().concat(ByteString.copyFrom(new byte[1])));
        }
        return KEYS * 1e9 / (System.nanoTime() - started);
    }

    /** Puts one key repeatedly, each time after all its watchers have the event, and returns the events per second. */
    double watch(int watchers, Duration time) throws InterruptedException {
        ByteString key = ByteString.copyFromUtf8("/watched");
        Semaphore responses = new Semaphore(0);
        List<StreamObserver<WatchRequest>> streams = Stream.generate(
                        () -> WatchGrpc.newStub(nodes.get(0)).watch(new Reply<>(reply -> responses.release())))
                .limit(WATCH_STREAMS)
                .toList();
        for (int i = 0; i < watchers; i++) {
            streams.get(i % WATCH_STREAMS)
                    .onNext(WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                            .build());
        }
        await(responses, watchers);
        long started = System.nanoTime();
        long events = 0;
        for (; System.nanoTime() - started < time.toNanos(); events += watchers) {
            var unused = leader().put(PutRequest.newBuilder()
                    .setKey(key)
                    .setValue(smallValue)
                    .build());
            await(responses, watchers);
        }
        double rate = events * 1e9 / (System.nanoTime() - started);
        streams.forEach(stream -> stream.onError(Status.CANCELLED.asException()));
        return rate;
    }

    private static void await(Semaphore responses, int count) throws InterruptedException {
        if (!responses.tryAcquire(count, 1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("a watcher got no response within a minute");
        }
    }

    @Override
    public void close() {
        nodes.forEach(ManagedChannel::shutdownNow);
    }
}
