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
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvstore.bench.workload.ClosedLoop;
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
import kvstore.etcd.v3.WatchResponse;
import kvstore.net.Address;

/** Workloads through the plain gRPC stubs of the etcd API, on one connection to the leader. */
final class EtcdApiClient implements Closeable {
    static final int KEYS = 100_000;

    static final String PREFIX = "/read/";
    private static final int KEYS_PER_TRANSACTION = 100;
    private static final int PAGE_KEYS = 500;
    private static final int WATCH_STREAMS = 10;

    private final ManagedChannel channel;

    /** @param endpoints starting with the leader's */
    EtcdApiClient(List<Address> endpoints) {
        Address address = endpoints.get(0);
        this.channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .directExecutor()
                .disableRetry()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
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
        return KVGrpc.newBlockingStub(channel);
    }

    String version() {
        return status().getVersion();
    }

    long diskBytes() {
        return status().getDbSize();
    }

    private StatusResponse status() {
        return MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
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

    /** Puts all keys from the given number on. */
    void loadFrom(int number) {
        for (int first = number; first < KEYS; first += KEYS_PER_TRANSACTION) {
            var _ = leader().txn(
                            puts(PREFIX, first, Math.min(KEYS_PER_TRANSACTION, KEYS - first), () -> randomBytes(100)));
        }
    }

    /** Releases a permit for each response. */
    private record Responses(Semaphore permits) implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            permits.release();
        }

        @Override
        public void onError(Throwable failure) {
            if (Status.fromThrowable(failure).getCode() != Status.Code.CANCELLED) {
                System.err.println("a watch stream failed: " + failure); // the wait for its events will time out
            }
        }

        @Override
        public void onCompleted() {}
    }

    /** Lists the loaded keys in pages at one revision, as Kubernetes does, and returns the keys per second. */
    double list() {
        long started = System.nanoTime();
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(key(PREFIX, 0))
                .setRangeEnd(key(PREFIX, KEYS))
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
                        () -> WatchGrpc.newStub(channel).watch(new Responses(responses)))
                .limit(WATCH_STREAMS)
                .toList();
        for (int i = 0; i < watchers; i++) {
            streams.get(i % WATCH_STREAMS)
                    .onNext(WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                            .build());
        }
        double rate = eventRate(responses, watchers, time, () -> {
            var _ = leader().put(PutRequest.newBuilder()
                    .setKey(key)
                    .setValue(randomBytes(100))
                    .build());
        });
        streams.forEach(stream -> stream.onError(Status.CANCELLED.asException()));
        return rate;
    }

    /** Waits until the watches are created, and then returns the rate at which they receive the events of puts. */
    static double eventRate(Semaphore responses, int watchers, Duration time, Runnable put)
            throws InterruptedException {
        ClosedLoop.await(responses, watchers);
        long started = System.nanoTime();
        long events = 0;
        do {
            put.run();
            ClosedLoop.await(responses, watchers);
            events += watchers;
        } while (System.nanoTime() - started < time.toNanos());
        return events * 1e9 / (System.nanoTime() - started);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
