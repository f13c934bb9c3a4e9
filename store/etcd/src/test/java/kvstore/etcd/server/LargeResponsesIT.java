package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.sun.management.ThreadMXBean;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.health.v1.HealthGrpc;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.v3.ElectionGrpc;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.LeaderRequest;
import kvstore.etcd.v3.LeaderResponse;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.net.Address;
import kvstore.net.http.HttpClients;
import kvstore.net.link.Encryption;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.MemoryBudget;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Large responses over real connections, from a server that has memory for only one of them. */
@Isolated("one test measures all network threads")
class LargeResponsesIT {
    private static final long HEAP_BYTES = 32 << 20;
    private static final int KEYS = 14;
    private static final String VALUE = "v".repeat(500_000);

    /** More than the kernel buffers for a socket. */
    private static final int LIST_BYTES = KEYS * VALUE.length();

    private static final Duration BEYOND_STALL_TIMEOUT = Duration.ofSeconds(8);

    private static final RangeRequest LIST = get("large/list/").build();
    private static final HttpClient HTTP = HttpClients.open();

    private static EtcdCluster cluster;

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final EtcdServer server;

    private final EtcdClient client;

    private final Socket socket = new Socket();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = EtcdCluster.enabled(1, directory);
        for (int i = 0; i < KEYS + 4; i++) {
            cluster.leader().client().call(put((i < KEYS ? "large/list/" : "large/more/") + i, VALUE));
        }
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    LargeResponsesIT() throws Exception {
        EtcdCluster.Running node = cluster.leader();
        LimitLog log = new LimitLog(warnings::add);
        MemoryBudget budget = new MemoryBudget(
                HEAP_BYTES / 4,
                CompletableFuture.delayedExecutor(1000 / MemoryBudget.TICKS_PER_SECOND, TimeUnit.MILLISECONDS),
                log);
        server = new EtcdServer(
                node.node(), node.supervision(), 0, Encryption.NONE, new Allowance(HEAP_BYTES / 4), budget, log);
        client = EtcdClient.to(server.url());
    }

    @AfterEach
    void disconnect() throws IOException {
        try (server;
                client) {
            socket.close();
        }
    }

    private Socket connect() throws IOException {
        Address address = EtcdClient.addressOf(server.url());
        socket.setReceiveBufferSize(256 << 10);
        socket.setSoTimeout(20_000);
        socket.connect(new InetSocketAddress(address.host(), address.port()));
        return socket;
    }

    private RawGrpcCall startUnreadList() throws IOException {
        RawGrpcCall call = new RawGrpcCall(connect(), KVGrpc.getRangeMethod());
        call.send(LIST);
        call.readThroughHeaders();
        return call;
    }

    private HttpRequest post(String path, String json) {
        return HttpRequest.newBuilder(URI.create(server.url() + path))
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
    }

    private CompletableFuture<String> listAsJson() throws IOException {
        return HTTP.sendAsync(
                        post("/v3/kv/range", JsonFormat.printer().print(LIST)), HttpResponse.BodyHandlers.ofString())
                .thenApply(HttpResponse::body);
    }

    private void assertListIsServed() {
        assertThat(client.range(LIST.toBuilder()).getKvsCount()).isEqualTo(KEYS);
    }

    @Test
    @GateTest
    void concurrentListsAreAllServed() throws Exception {
        List<Future<Message>> lists = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            lists.add(client.start(LIST));
            lists.add(client.start(txn(LIST.toBuilder()).build()));
        }
        Future<String> json = listAsJson();

        for (Future<Message> list : lists) {
            assertThat(list.get().getSerializedSize()).isGreaterThan(LIST_BYTES);
        }
        assertThat(json.get().length()).isGreaterThan(LIST_BYTES);
    }

    @Test
    void listLargerThanTheMemoryIsServedInShorterPages() {
        RangeResponse first = client.range(get("large/").setLimit(10_000));
        KeyValue last = first.getKvs(first.getKvsCount() - 1);
        RangeResponse rest =
                client.range(get("large/").setLimit(10_000).setKey(last.getKey().concat(bytes("\0"))));

        assertThat(List.of(first.getMore(), rest.getMore())).containsExactly(true, false);
        assertThat(first.getKvsCount() + rest.getKvsCount()).isEqualTo(KEYS + 4);
    }

    @Test
    void gatewayPrintsALargeResponseOutsideTheNetworkThreads() throws Exception {
        listAsJson().get(); // loads the classes
        long before = bytesAllocatedByNetworkThreads();

        RangeResponse.Builder response = RangeResponse.newBuilder();
        JsonFormat.parser().merge(listAsJson().get(), response);

        assertThat(bytesAllocatedByNetworkThreads() - before).isBetween(1L, (long) LIST_BYTES);
        assertThat(response.getKvsList().stream()
                        .filter(kv -> kv.getValue().equals(bytes(VALUE)))
                        .count())
                .isEqualTo(KEYS);
    }

    private static long bytesAllocatedByNetworkThreads() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Stream.of(threads.dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().matches("kv-forward[-\\d]*"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.getThreadId()))
                .sum();
    }

    @Test
    void gatewayStreamsLargeAndSmallMessagesInOrder() throws Exception {
        client.call(put("json/leader", VALUE));
        HttpRequest observe = post("/v3/election/observe", JsonFormat.printer().print(election("json")));
        try (Stream<String> lines =
                HTTP.send(observe, HttpResponse.BodyHandlers.ofLines()).body()) {
            client.call(put("json/leader", VALUE), put("json/leader", ""), put("json/leader", VALUE));

            assertThat(lines.limit(4).map(line -> line.length() > VALUE.length()))
                    .containsExactly(true, true, false, true);
        }
    }

    private static LeaderRequest election(String name) {
        return LeaderRequest.newBuilder().setName(bytes(name)).build();
    }

    @Test
    void oversizedHealthCheckIsDisconnectedBeforeItIsComplete() throws Exception {
        RawGrpcCall call = new RawGrpcCall(connect(), HealthGrpc.getCheckMethod());

        call.sendHalfOf(2_000);

        assertThatThrownBy(call::readThroughHeaders).isInstanceOf(EOFException.class);
        assertThat(warnings).anyMatch(line -> line.contains("oversized request"));
    }

    @Test
    void idleObserversHoldNoMemory() {
        client.call(put("idle/leader", VALUE));
        List<Iterator<LeaderResponse>> observers = new ArrayList<>();
        for (int i = 0; i < 2 * KEYS; i++) {
            observers.add(ElectionGrpc.newBlockingStub(client.channel()).observe(election("idle")));
            observers.get(i).next();
        }

        assertListIsServed();
        client.call(put("idle/leader", "next"));

        assertThat(observers)
                .allMatch(observer -> observer.next().getKv().getValue().equals(bytes("next")));
    }

    @Test
    @LongTest
    void stalledGrpcClientIsDisconnectedWhenItsMemoryIsNeeded() throws Exception {
        RawGrpcCall stalled = startUnreadList();

        assertListIsServed();

        assertThatThrownBy(stalled::readThroughHeaders).isInstanceOf(EOFException.class);
        assertThat(warnings).anyMatch(line -> line.contains("slow client was disconnected"));
    }

    @Test
    @LongTest
    void otherCallsOnItsConnectionDoNotHideAStalledCall() throws Exception {
        try (EtcdClient busy = EtcdClient.to(server.url())) {
            CompletableFuture<Metadata> responded = new CompletableFuture<>();
            ClientCall<RangeRequest, RangeResponse> stalled =
                    busy.channel().newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
            stalled.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onHeaders(Metadata headers) {
                            responded.complete(headers);
                        }
                    },
                    new Metadata());
            stalled.sendMessage(LIST);
            stalled.halfClose();
            responded.get();

            Future<Message> waiting = client.start(LIST);
            Eventually.isTrue(() -> {
                var _ = busy.start(get("small").build());
                return waiting.isDone();
            });

            assertThat(waiting.get().getSerializedSize()).isGreaterThan(LIST_BYTES);
        }
    }

    @Test
    @LongTest
    void stalledHttpClientIsDisconnectedWhenItsMemoryIsNeeded() throws Exception {
        String json = JsonFormat.printer().print(LIST);
        String request = "POST /v3/kv/range HTTP/1.1\r\nContent-Length: " + json.length() + "\r\n\r\n" + json;
        connect().getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        socket.getInputStream().skipNBytes(1);

        assertListIsServed();

        assertThat(socket.getInputStream().readAllBytes().length).isLessThan(LIST_BYTES);
    }

    @Test
    @LongTest
    void slowClientKeepsItsConnectionWhileItMakesProgress() throws Exception {
        RawGrpcCall slow = startUnreadList();
        Future<Message> waiting = client.start(LIST);
        long begun = System.nanoTime();

        Eventually.isTrue(() -> {
            slow.openWindow(1);
            return System.nanoTime() - begun > BEYOND_STALL_TIMEOUT.toNanos();
        });
        assertThat(waiting.isDone()).isFalse();
        slow.openWindow(2 * LIST_BYTES);

        assertThat(slow.readThroughHeaders()).isGreaterThan(LIST_BYTES);
        assertThat(waiting.get().getSerializedSize()).isGreaterThan(LIST_BYTES);
    }
}
