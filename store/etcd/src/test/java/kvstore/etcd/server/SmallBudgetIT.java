package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.PutResponse;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.net.Address;
import kvstore.net.http.HttpClients;
import kvstore.net.link.Encryption;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests that together exceed the memory budget wait for it, and none is refused. */
@LongTest
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class SmallBudgetIT {
    private static final int BUDGET_BYTES = 2 << 20;
    private static final int VALUE_BYTES = 400_000;
    private static final int CLIENTS = 24;
    private static final HttpClient HTTP = HttpClients.open();

    @TempDir
    static Path directory;

    @AutoClose
    private static EtcdCluster cluster;

    /** The budget starts its timer for the first request that waits. */
    private final CountDownLatch requestWaits = new CountDownLatch(1);

    private final MemoryBudget budget = new MemoryBudget(
            BUDGET_BYTES,
            tick -> {
                requestWaits.countDown();
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(tick);
            },
            new LimitLog(warning -> {}));
    private final Leases otherProtocol = new Leases(budget);
    private final EtcdServer server;
    private final EtcdClient client;

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = EtcdCluster.enabled(1, directory);
    }

    SmallBudgetIT() throws Exception {
        EtcdCluster.Running node = cluster.leader();
        server = new EtcdServer(
                node.node(),
                node.supervision(),
                0,
                Encryption.NONE,
                new Allowance(BUDGET_BYTES),
                budget,
                new LimitLog(warning -> {}));
        client = EtcdClient.to(server.url());
    }

    @AfterEach
    void allMemoryIsReleased() throws Exception {
        try (server;
                client) {
            otherProtocol.close();
            Eventually.isTrue(() -> budget.usedBytes() == 0);
        }
    }

    private static String value(int number) {
        return Character.toString('a' + number % 26).repeat(VALUE_BYTES);
    }

    @Test
    void concurrentClientsWithLargeValuesAreAllServed() throws Exception {
        List<Callable<Boolean>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int number = i;
            clients.add(() -> number % 2 == 0 ? useGrpc(number) : useGateway(number));
        }

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> readsOwnValue : threads.invokeAll(clients)) {
                assertThat(readsOwnValue.get()).isTrue();
            }
        }
    }

    private boolean useGrpc(int number) {
        String key = "client/" + number;
        try (EtcdClient own = EtcdClient.to(server.url())) {
            own.call(put(key, value(number + 1)));
            PutResponse replaced =
                    (PutResponse) own.call(put(key, value(number)).setPrevKv(true));
            return replaced.getPrevKv().getValue().equals(bytes(value(number + 1)))
                    && own.range(get(key)).getKvs(0).getValue().equals(bytes(value(number)));
        }
    }

    private boolean useGateway(int number) throws Exception {
        String key = "client/" + number;
        var _ = post("put", put(key, value(number)));
        RangeResponse.Builder response = RangeResponse.newBuilder();
        JsonFormat.parser().merge(post("range", get(key)), response);
        return response.getKvs(0).getValue().equals(bytes(value(number)));
    }

    private String post(String method, Message.Builder request) throws Exception {
        HttpResponse<String> response = HTTP.send(
                HttpRequest.newBuilder(URI.create(server.url() + "/v3/kv/" + method))
                        .POST(HttpRequest.BodyPublishers.ofString(
                                JsonFormat.printer().print(request)))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response::body).isEqualTo(200);
        return response.body();
    }

    @Test
    void readsAndWritesOnOneConnectionDoNotBlockEachOther() throws Exception {
        client.call(put("shared", value(0)));
        List<Future<Message>> calls = Stream.generate(() -> Stream.of(
                        get("shared").build(),
                        put("shared", value(0)).setPrevKv(true).build()))
                .limit(8)
                .flatMap(pair -> pair.<Future<Message>>map(client::start))
                .toList();

        for (Future<Message> call : calls) {
            assertThat(call.get().getSerializedSize()).isGreaterThan(VALUE_BYTES);
        }
    }

    @Test
    void largeWriteWaitsForTheInputOfAnotherProtocolWhileASmallOnePasses() throws Exception {
        Lease input = otherProtocol.forInput(() -> {});
        input.hold(BUDGET_BYTES);
        assertThat(input.mayReceive(() -> {})).isTrue();

        try (EtcdClient writer = EtcdClient.to(server.url())) {
            Future<Message> large = writer.start(put("waiting", value(0)).build());
            requestWaits.await();
            writer.call(put("small", "1"));
            assertThat(budget.usedBytes() - BUDGET_BYTES).as("what has arrived").isLessThan(VALUE_BYTES);
            assertThat(client.range(get("waiting")).getCount()).isZero();
            input.close();

            assertThat(large.get()).isInstanceOf(PutResponse.class);
        }
    }

    @Test
    void writesThatThrottleTheirConnectionStartOnceOthersWaitForItsResponses() throws Exception {
        for (int i = 0; i < 4; i++) {
            client.call(put("list/" + i, value(i)));
        }
        Address address = EtcdClient.addressOf(server.url());
        ManagedChannel throttled = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .proxyDetector(target -> null)
                .flowControlWindow(VALUE_BYTES) // a growing window would accept the whole response
                .build();
        try {
            ClientCall<RangeRequest, RangeResponse> unread =
                    throttled.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
            CountDownLatch responded = new CountDownLatch(1);
            unread.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onHeaders(Metadata headers) {
                            responded.countDown();
                        }
                    },
                    new Metadata());
            unread.sendMessage(get("list/").build());
            unread.halfClose();
            responded.await();
            assertThat(budget.usedBytes()).isGreaterThan(3 * VALUE_BYTES);
            otherProtocol.forWork().hold(BUDGET_BYTES);

            Future<PutResponse> write = KVGrpc.newFutureStub(throttled)
                    .put(put("cycle", value(0)).setPrevKv(true).build());

            assertThat(write.get(45, TimeUnit.SECONDS).hasHeader()).isTrue();
        } finally {
            throttled.shutdownNow();
        }
    }

    @Test
    void httpClientThatStallsInItsRequestIsDisconnectedWhenOthersWait() throws Exception {
        Address address = EtcdClient.addressOf(server.url());
        String half = "POST /v3/kv/put HTTP/1.1\r\nContent-Length: 2000000\r\n\r\n" + "{".repeat(1_000_000);
        try (Socket stalled = new Socket(address.host(), address.port())) {
            stalled.getOutputStream().write(half.getBytes(StandardCharsets.US_ASCII));
            Eventually.isTrue(() -> budget.usedBytes() > BUDGET_BYTES / 4);

            assertThat(client.call(put("behind", value(0)))).isInstanceOf(PutResponse.class);

            assertThat(budget.usedBytes()).isLessThan(1_000_000);
        }
    }

    @Test
    void watchWaitsInTheQueueOfTheBudget() throws Exception {
        WatchClient watches = client.watches();
        long id = watches.create(watch("watched")).getWatchId();
        Lease work = otherProtocol.forWork();
        work.hold(BUDGET_BYTES);

        client.call(put("watched", value(0)));
        requestWaits.await();
        work.close();

        assertThat(watches.await(id, 1).getFirst().getKv().getValue()).isEqualTo(bytes(value(0)));
    }
}
