package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.v3.ClusterGrpc;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.MemberListRequest;
import kvstore.etcd.v3.WatchGrpc;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.net.Address;
import kvstore.net.link.Channels;
import kvstore.net.link.Encryption;
import kvstore.net.link.LimitLog;
import kvstore.net.listen.CallQuota;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.MemoryBudget;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A limit slows or rejects the client that causes the load, spares the others, and is logged. */
@LongTest
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class BusyClientsIT {
    @TempDir
    static Path directory;

    @AutoClose
    private static EtcdCluster cluster;

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    private EtcdServer server;
    private EtcdClient busy;
    private EtcdClient other;

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = EtcdCluster.enabled(1, directory);
    }

    @AfterEach
    void disconnect() {
        busy.close();
        other.close();
        server.close();
    }

    private void serveWithHeap(long megabytes) throws Exception {
        EtcdCluster.Running node = cluster.leader();
        server = new EtcdServer(
                node.node(),
                node.supervision(),
                0,
                Encryption.NONE,
                new Allowance((megabytes << 20) / 3),
                new MemoryBudget((megabytes << 20) / 4),
                new LimitLog(warnings::add));
        busy = EtcdClient.to(server.url());
        other = EtcdClient.to(server.url());
    }

    private void assertBurstSucceeds(int calls, Message request) throws Exception {
        for (Future<Message> call :
                Stream.generate(() -> busy.start(request)).limit(calls).toList()) {
            assertThat(call.get()).hasSameClassAs(EtcdClient.responseType(request));
        }
    }

    /** Starts calls without sending a request. Each future has OK once the server responds, or else the error. */
    private <Q, R> List<CompletableFuture<Status>> open(int count, MethodDescriptor<Q, R> method) {
        // A client sends the headers of a unary call only with its request.
        MethodDescriptor<Q, R> stream = method.toBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .build();
        List<CompletableFuture<Status>> outcomes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            CompletableFuture<Status> outcome = new CompletableFuture<>();
            ClientCall.Listener<R> listener = new ClientCall.Listener<>() {
                @Override
                public void onHeaders(Metadata headers) {
                    outcome.complete(Status.OK);
                }

                @Override
                public void onClose(Status status, Metadata trailers) {
                    outcome.complete(status);
                }
            };
            busy.channel().newCall(stream, CallOptions.DEFAULT).start(listener, new Metadata());
            outcomes.add(outcome);
        }
        return outcomes;
    }

    /** Returns how many of the streams the server has accepted. */
    private int openWatchStreams(int count) throws Exception {
        int accepted = 0;
        for (Future<Status> outcome : open(count, WatchGrpc.getWatchMethod())) {
            assertThat(outcome.get().getCode()).isIn(Status.Code.OK, Status.Code.RESOURCE_EXHAUSTED);
            accepted += outcome.get().isOk() ? 1 : 0;
        }
        return accepted;
    }

    private void awaitWarning(String text) throws Exception {
        Eventually.isTrue(() -> warnings.stream().anyMatch(line -> line.contains(text)));
    }

    @Test
    void burstOfCallsThatNeedNoLoginIsServed() throws Exception {
        serveWithHeap(64);

        assertBurstSucceeds(2_000, MemberListRequest.getDefaultInstance());
    }

    @Test
    void clientThatHoardsCallsWithoutALoginIsDisconnected() throws Exception {
        serveWithHeap(4);

        Future<Status> first = open(300, ClusterGrpc.getMemberListMethod()).get(0);

        assertThat(first.get().isOk()).isFalse();
        awaitWarning("too many open calls that need no login");
    }

    @Test
    void burstOfWritesBeyondTheMemoryIsThrottled() throws Exception {
        serveWithHeap(4);

        assertBurstSucceeds(2_000, put("burst", "v".repeat(4_000)).build());

        awaitWarning("a client is throttled");
    }

    @Test
    void watchStreamsDoNotUseUpTheCallsOfTheirConnection() throws Exception {
        serveWithHeap(512);

        assertThat(openWatchStreams(Channels.MAX_CALLS + 50)).isEqualTo(Channels.MAX_CALLS + 50);

        assertBurstSucceeds(1, put("after", "1").build());
    }

    @Test
    void connectionAtItsLimitOfCallsIsLogged() throws Exception {
        serveWithHeap(512);
        assertBurstSucceeds(1, put("connected", "1").build());

        var _ = open(Channels.MAX_CALLS - 1, KVGrpc.getPutMethod());
        assertBurstSucceeds(2, put("queued", "1").build());

        awaitWarning("its limit of concurrent calls");
    }

    @Test
    void streamsBeyondTheMemoryAreRejectedOnlyForTheirClient() throws Exception {
        serveWithHeap(4);

        assertThat(openWatchStreams(500)).isEqualTo(CallQuota.GUARANTEED_CALLS + (1 << 20) / CallQuota.CALL_BYTES);

        assertThat(other.watches().create(watch("key")).getCanceled()).isFalse();
        awaitWarning("too many streams");
    }

    @Test
    void streamsOfADisconnectedClientAreAvailableAgain() throws Exception {
        serveWithHeap(4);
        int all = openWatchStreams(500);

        Eventually.isTrue(() -> {
            busy.close();
            busy = EtcdClient.to(server.url());
            return openWatchStreams(all) == all;
        });
    }

    @Test
    void writesSucceedWhileEventsFillTheMemory() throws Exception {
        serveWithHeap(32);
        for (int i = 0; i < 40; i++) {
            var _ = busy.watches().create(watch("fan-out"));
        }

        for (int i = 0; i < 10; i++) {
            other.call(put("fan-out", "v".repeat(300_000)));
        }

        awaitWarning("watches are delayed");
    }

    @Test
    void unsentEventsOfManyFrozenStreamsCountTowardTheMemory() throws Exception {
        serveWithHeap(16);
        int streams = 1_000;
        Address address = EtcdClient.addressOf(server.url());
        ManagedChannel frozen = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .proxyDetector(target -> null)
                .flowControlWindow(1 << 10)
                .build();
        try {
            CountDownLatch created = new CountDownLatch(streams);
            for (int i = 0; i < streams; i++) {
                var call = frozen.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
                ClientCall.Listener<WatchResponse> listener = new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(WatchResponse response) {
                        created.countDown();
                    }
                };
                call.start(listener, new Metadata());
                call.sendMessage(WatchRequest.newBuilder()
                        .setCreateRequest(watch("frozen"))
                        .build());
                call.request(1); // and never again
            }
            created.await();

            other.call(put("frozen", "v".repeat(6_000)));

            awaitWarning("watches are delayed");
        } finally {
            frozen.shutdownNow();
        }
    }

    @Test
    void pipeliningHttpClientIsLoggedWhenItIsDisconnected() throws Exception {
        serveWithHeap(32);
        Address address = EtcdClient.addressOf(server.url());
        String request = "POST /v3/watch HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}";

        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.getOutputStream().write(request.repeat(2).getBytes(StandardCharsets.US_ASCII));

            awaitWarning("pipelining");
        }
    }
}
