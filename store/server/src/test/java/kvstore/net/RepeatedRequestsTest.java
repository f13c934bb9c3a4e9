package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import kvstore.WriteBatch;
import kvstore.net.client.FirstConnection;
import kvstore.net.client.HandshakeState;
import kvstore.net.client.NumberedWrites;
import kvstore.net.client.Route;
import kvstore.net.client.Writes;
import kvstore.net.link.Failures;
import kvstore.net.link.WriteLimits;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.ports.TcpProxy;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Client retries: which requests are retried, at which server, and for how long. */
@Timeout(300)
class RepeatedRequestsTest {
    private static final HelloReply PLAIN = HelloReply.getDefaultInstance();
    private static final byte[] KEY = "k".getBytes(UTF_8);

    @Test
    void unavailableRequestIsRetried() throws IOException {
        AtomicInteger refusals = new AtomicInteger(3);
        ScriptedService service = new ScriptedService(
                PLAIN, request -> refusals.getAndDecrement() > 0 ? unavailable("wait") : Reply.newBuilder());
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            client.put(KEY, KEY);

            assertThat(service.asked).hasSize(4);
        }
    }

    @Test
    void aClientWaitsForAServerThatIsNotReadyThoughAnotherOneIsGone() throws IOException {
        KvServer closed = KvServer.start(new ScriptedService(PLAIN, request -> null), "127.0.0.1", 0);
        closed.close();
        AtomicInteger refusals = new AtomicInteger(4);
        ScriptedService service = new ScriptedService(
                () -> refusals.getAndDecrement() > 0
                        ? HelloReply.newBuilder()
                                .setFailure(Failures.of(Reason.UNAVAILABLE, "wait"))
                                .build()
                        : PLAIN,
                request -> Reply.newBuilder());
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(closed.address() + "," + server.address())) {
            client.put(KEY, KEY);

            assertThat(service.asked).hasSize(1);
        }
    }

    @Test
    @LongTest
    void lastingOutageFailsWithTheServerMessage() throws IOException {
        ScriptedService service = new ScriptedService(PLAIN, request -> unavailable("2 of 3 needed; missing n2"));
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0)) {
            KvClient.connect(server.address()).close(); // warm-up: a JVM's first connection may take seconds
            try (KvClient client = KvClient.connect(server.address(), Duration.ofSeconds(2))) {
                assertThatThrownBy(() -> client.put(KEY, KEY))
                        .isInstanceOf(IOException.class)
                        .hasMessage("2 of 3 needed; missing n2");
                assertThat(service.asked).hasSizeBetween(2, 20); // retries back off to 250 ms apart
            }
        }
    }

    @Test
    void aWriteIsRepeatedUnderItsNumberWhereTheServerRecognisesIt() throws IOException {
        AtomicInteger arrived = new AtomicInteger();
        ScriptedService service = new ScriptedService(
                HelloReply.newBuilder().setClient(7).build(),
                request -> arrived.incrementAndGet() == 1 ? null : Reply.newBuilder());
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                TcpProxy proxy = TcpProxy.to(server.port());
                KvClient client = KvClient.connect(proxy.address())) {
            CompletableFuture<?> write = client.putAsync(KEY, KEY);
            while (arrived.get() == 0) {
                LockSupport.parkNanos(100_000);
            }

            proxy.cut();
            write.join();

            List<Write> writes =
                    service.asked.stream().map(request -> request.getWrite()).toList();
            assertThat(writes).hasSize(2).containsOnly(writes.get(0));
            assertThat(writes.get(0).getClient()).isEqualTo(7);
            assertThat(writes.get(0).getNumber()).isEqualTo(1);
            assertThat(writes.get(0).getWaitingFrom()).isEqualTo(1);
        }
    }

    @Test
    void aClientThatWasForgottenWhileItHadNothingToWriteGetsAnotherNumber() throws IOException {
        ScriptedService service = rejectingFirstClient(Failures.of(Reason.CLIENT_FORGOTTEN, "silent for too long"));
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            client.put(KEY, KEY);
            client.put(KEY, KEY);

            assertThat(service.asked)
                    .extracting(request -> request.getWrite().getClient())
                    .containsExactly(7L, 8L, 8L);
        }
    }

    @Test
    void onlyWhatWasNotDoneIsSentAgainUnderAnotherNumber() throws IOException {
        Failure forgotten = Failures.of(Reason.CLIENT_FORGOTTEN, "by one group").toBuilder()
                .addDoneKeys(ByteString.copyFrom(KEY))
                .build();
        ScriptedService service = rejectingFirstClient(forgotten);
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            client.writeEach(new WriteBatch().put(KEY, KEY).put("other".getBytes(UTF_8), KEY));

            assertThat(service.asked)
                    .flatExtracting(request -> request.getWrite().getChangesList())
                    .extracting(change -> change.getKey().toStringUtf8())
                    .containsExactly("k", "other", "other");
        }
    }

    /**
     * Returns a service that rejects the writes of client 7. It assigns that ID until the first rejection, because a
     * slow handshake is retried, and then a new ID in each handshake.
     */
    private static ScriptedService rejectingFirstClient(Failure failure) {
        AtomicBoolean rejected = new AtomicBoolean();
        AtomicLong lastClient = new AtomicLong(7);
        return new ScriptedService(
                () -> HelloReply.newBuilder()
                        .setClient(rejected.get() ? lastClient.incrementAndGet() : 7)
                        .build(),
                request -> {
                    if (request.getWrite().getClient() != 7) {
                        return Reply.newBuilder();
                    }
                    rejected.set(true);
                    return Reply.newBuilder().setFailure(failure);
                });
    }

    @Test
    void aWriteThatWasSentToOneClusterIsNotSentToTheNextOneAtItsAddress() throws IOException {
        AtomicInteger cluster = new AtomicInteger(1);
        AtomicInteger arrived = new AtomicInteger();
        ScriptedService service = new ScriptedService(
                () -> ofCluster(cluster.get()), request -> arrived.incrementAndGet() == 1 ? null : Reply.newBuilder());
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                TcpProxy proxy = TcpProxy.to(server.port());
                KvClient client = KvClient.connect(proxy.address())) {
            CompletableFuture<?> write = client.putAsync(KEY, KEY);
            while (arrived.get() == 0) {
                LockSupport.parkNanos(100_000);
            }

            cluster.set(2);
            proxy.cut();

            assertThatThrownBy(write::join).hasMessageContaining("it is not known whether the last one did this write");
            client.put(KEY, KEY);
            assertThat(service.asked)
                    .extracting(request -> request.getWrite().getClient())
                    .containsExactly(ofCluster(1).getClient(), ofCluster(2).getClient());
        }
    }

    @Test
    void addressesOfTwoClustersAreRefused() throws IOException {
        try (KvServer one = KvServer.start(
                        new ScriptedService(ofCluster(1), request -> Reply.newBuilder()), "127.0.0.1", 0);
                KvServer other = KvServer.start(
                        new ScriptedService(ofCluster(2), request -> Reply.newBuilder()), "127.0.0.1", 0)) {
            assertThatThrownBy(() -> KvClient.connect(one.address() + "," + other.address()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("are not of the same cluster");
        }
    }

    /** Each cluster is restored from the one before, and so assigns far higher client IDs. */
    private static HelloReply ofCluster(int number) {
        return HelloReply.newBuilder()
                .setClient((long) number << 40)
                .setCluster("cluster " + number)
                .build();
    }

    @Test
    void aWriteThatOutlastedTheMemoryOfTheClusterIsNotDoneAgain() throws IOException {
        AtomicReference<Moment> clock = new AtomicReference<>(Moment.now());
        ScriptedService service =
                new ScriptedService(HelloReply.newBuilder().setClient(7).build(), request -> {
                    sleepUntilForgotten(clock);
                    return forgotten();
                });
        HandshakeState greeting = new HandshakeState(Login.NONE);
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                Route route = new Route(List.of(Address.parse(server.address())), greeting, Duration.ofSeconds(30))) {
            FirstConnection.await(route, List.of(Address.parse(server.address())));
            NumberedWrites writes = new NumberedWrites(greeting, route, clock::get);

            assertThatThrownBy(() -> writes.send(
                                    Writes.put(KEY, KEY, greeting.limits()),
                                    "",
                                    System.nanoTime() + route.patience().toNanos())
                            .join())
                    .hasMessageContaining("nobody knows whether it was done");
            assertThat(service.asked).hasSize(1);
        }
    }

    @Test
    void aWriteForAnotherProtocolIsNotDoneAgainEither() {
        AtomicReference<Moment> clock = new AtomicReference<>(Moment.now());
        ScriptedService service =
                new ScriptedService(HelloReply.newBuilder().setClient(7).build(), request -> {
                    sleepUntilForgotten(clock);
                    return forgotten();
                });
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        try (RetryingService retrying = new RetryingService(service, Duration.ofSeconds(30), clock::get)) {
            Write write = Writes.put(KEY, KEY, WriteLimits.OF_STORES).build();
            retrying.ask(List.of(Request.newBuilder().setWrite(write).build()), answer::complete);

            assertThat(answer.join().getFailure().getReason()).isEqualTo(Reason.CLIENT_FORGOTTEN);
            assertThat(service.asked).hasSize(1);
        }
    }

    /** Simulates a suspend, during which the machine's monotonic clock does not advance. */
    private static void sleepUntilForgotten(AtomicReference<Moment> clock) {
        long tenMinutes = TimeUnit.MINUTES.toMillis(10);
        clock.updateAndGet(now -> new Moment(now.nanos(), now.wallMillis() + tenMinutes));
    }

    private static Reply.Builder forgotten() {
        return Reply.newBuilder().setFailure(Failures.of(Reason.CLIENT_FORGOTTEN, "nobody knows whether it was done"));
    }

    @Test
    void aClientFollowsTheHintToAnotherServerAndComesBackWhenThatFails() throws IOException {
        ScriptedService near = new ScriptedService(PLAIN, request -> Reply.newBuilder());
        KvServer nearServer = KvServer.start(near, "127.0.0.1", 0);
        ScriptedService far =
                new ScriptedService(PLAIN, request -> Reply.newBuilder().setSoonerAt(nearServer.address()));
        try (nearServer;
                KvServer farServer = KvServer.start(far, "127.0.0.1", 0);
                KvClient client = KvClient.connect(farServer.address())) {
            client.put(KEY, KEY);
            client.put(KEY, KEY);
            assertThat(near.asked).hasSize(1);

            nearServer.close();
            client.put(KEY, KEY);

            assertThat(far.asked).hasSize(2);
        }
    }

    private static Reply.Builder unavailable(String message) {
        return Reply.newBuilder().setFailure(Failures.of(Reason.UNAVAILABLE, message));
    }
}
