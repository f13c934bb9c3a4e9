package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.net.v1.Get;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.ports.TcpProxy;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cluster servers that stop responding while their connections stay open. */
@Timeout(300)
@LongTest
class VanishedServerTest {
    private static final byte[] KEY = "k".getBytes(UTF_8);

    /** A deadline shorter than the time that TCP and gRPC need to detect the failure. */
    private static final long SOON_SECONDS = 10;

    private final ScriptedService first = new ScriptedService(VanishedServerTest::hello, request -> Reply.newBuilder());
    private final ScriptedService second =
            new ScriptedService(VanishedServerTest::hello, request -> Reply.newBuilder());

    @SuppressWarnings("NullAway.Init")
    private KvServer firstServer;

    @SuppressWarnings("NullAway.Init")
    private KvServer secondServer;

    @SuppressWarnings("NullAway.Init")
    private TcpProxy cable;

    @BeforeEach
    void serve() throws IOException {
        firstServer = KvServer.start(first, "127.0.0.1", 0);
        secondServer = KvServer.start(second, "127.0.0.1", 0);
        cable = TcpProxy.to(firstServer.port());
    }

    @AfterEach
    void close() throws IOException {
        cable.close();
        firstServer.close();
        secondServer.close();
    }

    @Test
    void aRequestGoesToAnotherServerWhenItsOwnHasVanished() throws Exception {
        try (KvClient client = KvClient.connect(cable.address() + "," + secondServer.address())) {
            client.put(KEY, KEY);
            cable.holdRequests();

            CompletableFuture<?> write = client.putAsync(KEY, KEY);

            write.get(SOON_SECONDS, TimeUnit.SECONDS);
            assertThat(first.asked).hasSize(1);
            assertThat(second.asked).hasSize(1);
        }
    }

    @Test
    void aWriteThatMayBeDoneIsSentElsewhereUnderItsNumber() throws Exception {
        try (KvClient client = KvClient.connect(cable.address() + "," + secondServer.address())) {
            client.put(KEY, KEY);
            cable.holdReplies();

            client.putAsync(KEY, KEY).get(SOON_SECONDS, TimeUnit.SECONDS);

            assertThat(second.asked).hasSize(1);
            assertThat(second.asked.get(0).getWrite())
                    .isEqualTo(first.asked.get(1).getWrite());
        }
    }

    @Test
    void silentlyDroppedConnectionIsReplacedBeforeItsKeepaliveFails() throws Exception {
        try (KvClient client = KvClient.connect(cable.address())) {
            client.put(KEY, KEY);
            cable.forgetConnections();

            client.putAsync(KEY, KEY).get(SOON_SECONDS, TimeUnit.SECONDS);

            assertThat(first.asked).hasSize(2);
        }
    }

    @Test
    void requestSubmittedDuringARejectionDoesNotWaitForTheKeepalive() throws Exception {
        Request get = Request.newBuilder().setGet(Get.getDefaultInstance()).build();
        try (StoreConnection connection = StoreConnection.open(cable.address())) {
            connection.ask(get).get();
            connection.noticeSilence();
            cable.holdRequests();

            CompletableFuture<Reply> read = connection.ask(get);
            for (int retry = 0; retry < 3; retry++) {
                read = read.exceptionallyCompose(rejected -> connection.ask(get));
            }

            assertThat(read)
                    .failsWithin(SOON_SECONDS, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .withCauseInstanceOf(ConnectionLostException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void largeMessageOnASlowLinkKeepsItsConnection(boolean upload) throws Exception {
        ByteString large = ByteString.copyFrom(new byte[600_000]);
        ScriptedService service = new ScriptedService(
                VanishedServerTest::hello,
                request -> Reply.newBuilder().setShardResult(upload ? ByteString.EMPTY : large));
        Request.Builder write = Request.newBuilder(); // without a client ID, it cannot move to another server
        write.getWriteBuilder().addChangesBuilder().setValue(upload ? large : ByteString.EMPTY);
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                TcpProxy link = TcpProxy.to(server.port());
                StoreConnection connection = StoreConnection.open(link.address())) {
            link.throttle(100_000);
            connection.hello(HelloRequest.getDefaultInstance()).get();
            connection.noticeSilence();

            assertThat(connection.ask(write.build()).get().hasShardResult()).isTrue();
        }
    }

    @Test
    void aRequestDoesNotWaitForAServerThatOnlyAcceptsConnections() {
        cable.holdReplies();
        try (StoreConnection connection = StoreConnection.open(cable.address())) {
            connection.noticeSilence();

            CompletableFuture<Reply> read = connection.ask(
                    Request.newBuilder().setGet(Get.getDefaultInstance()).build());

            assertThat(read)
                    .failsWithin(SOON_SECONDS, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .withCauseInstanceOf(ConnectionLostException.class);
        }
    }

    @Test
    void aServerThatHasVanishedIsNotWaitedForAgain() {
        cable.holdReplies();
        try (StoreConnection connection = StoreConnection.open(cable.address())) {
            connection.noticeSilence();
            assertThat(connection.hello(HelloRequest.getDefaultInstance())).failsWithin(SOON_SECONDS, TimeUnit.SECONDS);

            CompletableFuture<HelloReply> second = connection.hello(HelloRequest.getDefaultInstance());

            assertThat(second).isCompletedExceptionally();
        }
    }

    @Test
    void clientRetriesAServerTooBusyForTheHandshake() throws IOException {
        AtomicInteger greetings = new AtomicInteger();
        ScriptedService busy = new ScriptedService(
                () -> greetings.incrementAndGet() == 1 ? null : hello(), request -> Reply.newBuilder());
        try (KvServer server = KvServer.start(busy, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            client.put(KEY, KEY);

            assertThat(greetings).hasValue(2);
        }
    }

    /** Simulates port forwarding, where the advertised addresses are unreachable. */
    @Test
    void requestsDoNotKeepGoingToANamedServerThatCannotBeReached() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        ScriptedService mute = new ScriptedService(
                () -> {
                    attempts.incrementAndGet();
                    return null;
                },
                request -> Reply.newBuilder());
        try (KvServer leader = KvServer.start(mute, "127.0.0.1", 0);
                KvServer forwarded = KvServer.start(
                        new ScriptedService(
                                VanishedServerTest::hello,
                                request -> Reply.newBuilder().setSoonerAt(leader.address())),
                        "127.0.0.1",
                        0);
                KvClient client = KvClient.connect(forwarded.address())) {
            long start = System.nanoTime();
            for (int put = 0; put < 2_000; put++) {
                client.put(KEY, KEY);
                // After its backoff, the client probes every ten seconds, however many requests it sends.
                int probes = (int) Duration.ofNanos(System.nanoTime() - start).toSeconds() / 10;
                assertThat(attempts)
                        .as("attempts to reach it, after %d puts", put)
                        .hasValueLessThan(5 + probes);
            }
        }
    }

    private static HelloReply hello() {
        return HelloReply.newBuilder().setClient(7).build();
    }
}
