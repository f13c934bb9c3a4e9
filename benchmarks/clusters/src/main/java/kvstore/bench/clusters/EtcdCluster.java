package kvstore.bench.clusters;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.bench.process.Program;
import kvstore.bench.workload.Transfers;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.MaintenanceGrpc;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.PutResponse;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.StatusRequest;
import kvstore.etcd.v3.StatusResponse;
import kvstore.net.Address;
import kvstore.ports.TcpProxy;

/**
 * etcd with default settings; {@code etcd} must be on the path. The client sends requests to the leader, which is
 * etcd's best case.
 */
final class EtcdCluster implements Cluster {
    private static final int NODES = 3;
    private static final int FIRST_PORT = 20_501; // clear of the ports of our cluster, which may run too
    private static final int FIRST_PEER_PORT = 20_601;

    /** A follower drops a put that it has forwarded to a dead leader, so a long deadline would lengthen a failover. */
    private static final long PUT_ATTEMPT_MILLIS = 100;

    private final Path directory;
    private final List<Program.Server> nodes = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private volatile int leader;

    EtcdCluster(Path directory) {
        this.directory = directory;
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public void start() throws IOException, InterruptedException {
        start(IntStream.range(FIRST_PEER_PORT, FIRST_PEER_PORT + NODES).toArray());
    }

    /** Starts the nodes so that they reach each other through a proxy. */
    void startBehind(TcpProxy proxy) throws IOException, InterruptedException {
        int[] advertised = new int[NODES];
        for (int i = 0; i < NODES; i++) {
            advertised[i] = proxy.forwardTo(FIRST_PEER_PORT + i);
        }
        start(advertised);
    }

    private void start(int[] advertisedPeerPorts) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        String members = IntStream.range(0, NODES)
                .mapToObj(i -> "e" + i + "=http://127.0.0.1:" + advertisedPeerPorts[i])
                .collect(Collectors.joining(","));
        for (int i = 0; i < NODES; i++) {
            String clients = "http://127.0.0.1:" + (FIRST_PORT + i);
            String peers = "http://127.0.0.1:" + (FIRST_PEER_PORT + i);
            Program node = Program.of(
                    "etcd",
                    "--name=e" + i,
                    "--data-dir=" + directory.resolve("e" + i),
                    "--listen-client-urls=" + clients,
                    "--advertise-client-urls=" + clients,
                    "--listen-peer-urls=" + peers,
                    "--initial-advertise-peer-urls=http://127.0.0.1:" + advertisedPeerPorts[i],
                    "--initial-cluster=" + members);
            nodes.add(node.serve(directory.resolve("e" + i + ".log")));
            channels.add(NettyChannelBuilder.forAddress("127.0.0.1", FIRST_PORT + i)
                    .usePlaintext()
                    .directExecutor()
                    .build());
        }
        nodes.getFirst().await(this::findLeader);
    }

    private boolean findLeader() {
        for (int i = 0; i < NODES; i++) {
            try {
                StatusResponse status = MaintenanceGrpc.newBlockingStub(channels.get(i))
                        .withDeadlineAfter(500, TimeUnit.MILLISECONDS)
                        .status(StatusRequest.getDefaultInstance());
                if (status.getLeader() != 0
                        && status.getLeader() == status.getHeader().getMemberId()) {
                    leader = i;
                    return true;
                }
            } catch (StatusRuntimeException notYet) {
                channels.get(i).resetConnectBackoff();
            }
        }
        return false;
    }

    /** Returns the addresses for clients, starting with the leader's. */
    List<Address> endpoints() {
        return IntStream.range(0, NODES)
                .mapToObj(i -> new Address("127.0.0.1", FIRST_PORT + (leader + i) % NODES))
                .toList();
    }

    Transfers.Bank bank() {
        return new EtcdBank(channels.get(leader));
    }

    @Override
    public CompletableFuture<?> put(byte[] key, byte[] value) {
        Answer<PutResponse> answer = new Answer<>();
        KVGrpc.newStub(channels.get(leader)).put(request(key, value), answer);
        return answer.done;
    }

    private static PutRequest request(byte[] key, byte[] value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    }

    private static ByteString bytes(byte[] array) {
        return UnsafeByteOperations.unsafeWrap(array);
    }

    @Override
    public CompletableFuture<?> get(byte[] key) {
        Answer<RangeResponse> answer = new Answer<>();
        KVGrpc.newStub(channels.get(leader))
                .range(RangeRequest.newBuilder().setKey(bytes(key)).build(), answer);
        return answer.done;
    }

    @Override
    public void scan(byte[] from, int entries) {
        KVGrpc.newBlockingStub(channels.get(leader))
                .range(RangeRequest.newBuilder()
                        .setKey(bytes(from))
                        .setRangeEnd(end(from, entries))
                        .setLimit(entries)
                        .build());
    }

    /**
     * Returns a range end shortly after the last requested key, because etcd counts every key in the range regardless
     * of the limit.
     */
    private static ByteString end(byte[] from, int entries) {
        long first = Long.parseLong(new String(from, StandardCharsets.US_ASCII));
        return ByteString.copyFromUtf8(String.format(Locale.ROOT, "%016d", first + 4L * entries));
    }

    @Override
    public void putPatiently(byte[] key, byte[] value) {
        while (true) {
            try {
                var _ = KVGrpc.newBlockingStub(channels.get(leader))
                        .withDeadlineAfter(PUT_ATTEMPT_MILLIS, TimeUnit.MILLISECONDS)
                        .put(request(key, value));
                return;
            } catch (StatusRuntimeException gone) {
                findLeader();
            }
        }
    }

    @Override
    public void killLeader() throws IOException, InterruptedException {
        findLeader();
        nodes.get(leader).close();
    }

    @Override
    public List<ProcessHandle> processes() {
        return nodes.stream()
                .map(Program.Server::process)
                .filter(Process::isAlive)
                .map(Process::toHandle)
                .toList();
    }

    @Override
    public void close() throws IOException {
        channels.forEach(ManagedChannel::shutdownNow);
        for (Program.Server node : nodes) {
            node.close();
        }
    }

    private static final class Answer<T> implements StreamObserver<T> {
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        @Override
        public void onNext(T message) {}

        @Override
        public void onError(Throwable failure) {
            done.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            done.complete(null);
        }
    }
}
