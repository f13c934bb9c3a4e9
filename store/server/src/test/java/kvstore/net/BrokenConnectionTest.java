package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.ports.TcpProxy;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Client behavior when a connection breaks or stalls. */
@Timeout(300)
class BrokenConnectionTest {
    private static final Duration SHORT = Duration.ofSeconds(1);

    @SuppressWarnings("NullAway.Init")
    private ServedMap served;

    @SuppressWarnings("NullAway.Init")
    private TcpProxy proxy;

    @BeforeEach
    void serve() throws IOException {
        served = new ServedMap();
        served.store.put(bytes("k"), bytes("v"));
        proxy = TcpProxy.to(served.server.port());
    }

    @AfterEach
    void close() throws IOException {
        proxy.close();
        served.close();
    }

    @Test
    void aReadIsSentAgainOverANewConnection() throws IOException {
        try (KvClient client = KvClient.connect(proxy.address())) {
            proxy.holdReplies();
            CompletableFuture<byte[]> value = client.getAsync(bytes("k"));

            proxy.cut();

            assertThat(value.join()).isEqualTo(bytes("v"));
        }
    }

    @Test
    void aWriteWithoutAnAnswerFailsAndSaysThatItMayBeDone() throws IOException {
        try (KvClient client = KvClient.connect(proxy.address())) {
            proxy.holdReplies();
            CompletableFuture<?> write = client.putAsync(bytes("new"), bytes("1"));
            while (served.store.get(bytes("new")) == null) {
                LockSupport.parkNanos(100_000);
            }

            proxy.cut();

            assertThatThrownBy(write::join)
                    .hasCauseInstanceOf(ConnectionLostException.class)
                    .hasMessageContaining("it is not known whether the last request was done");
            assertThat(client.get(bytes("new"))).isEqualTo(bytes("1"));
        }
    }

    private KvClient impatient() throws Exception {
        return openWithRetries(() -> KvClient.connect(proxy.address(), SHORT));
    }

    /** On a busy machine, the handshake or the first page of a scan may exceed the short timeout. */
    private static <T> T openWithRetries(Callable<T> open) throws Exception {
        return Eventually.present(() -> {
            try {
                return Optional.of(open.call());
            } catch (IOException busy) {
                return Optional.empty();
            }
        });
    }

    @Test
    @LongTest
    void unresponsiveServerTimesOut() throws Exception {
        try (KvClient client = impatient()) {
            proxy.holdRequests();

            assertThatThrownBy(() -> client.get(bytes("k")))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(proxy.address());
        }
    }

    @Test
    @LongTest
    void stalledScanTimesOut() throws Exception {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < 100; i++) {
            batch.put(bytes("key" + i), new byte[1000]);
        }
        served.store.write(batch);
        try (KvClient client = impatient();
                Cursor cursor = openWithRetries(() -> client.scan(KeyRange.all()))) {
            proxy.holdReplies();

            assertThatThrownBy(() -> {
                        while (cursor.next()) {
                            assertThat(cursor.key()).isNotEmpty();
                        }
                    })
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("no page of a scan for 1000 ms");
        }
    }

    @Test
    void aSnapshotEndsWithItsConnection() throws IOException {
        try (KvClient client = KvClient.connect(proxy.address());
                Snapshot snapshot = client.snapshot()) {
            proxy.cut();

            assertThatThrownBy(() -> snapshot.get(bytes("k"))).isInstanceOf(ConnectionLostException.class);
            assertThat(client.get(bytes("k"))).isEqualTo(bytes("v"));
        }
    }

    @Test
    void anotherAddressTakesOver() throws IOException {
        try (KvServer second = KvServer.start(served.service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(proxy.address() + "," + second.address())) {
            proxy.close();

            assertThat(client.get(bytes("k"))).isEqualTo(bytes("v"));
        }
    }

    @Test
    @LongTest
    void aRestartOfTheServerLeavesNoWriteInDoubt() throws IOException {
        int port = served.server.port();
        try (KvClient client = served.connect()) {
            AtomicBoolean enough = new AtomicBoolean();
            AtomicInteger written = new AtomicInteger();
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                while (!enough.get()) {
                    client.putAsync(bytes("n" + written.get()), bytes("v")).join();
                    written.incrementAndGet();
                }
            });
            awaitMore(written, writer);

            served.server.close();
            try (KvServer again = KvServer.start(served.service, "127.0.0.1", port)) {
                awaitMore(written, writer);
                enough.set(true);
                writer.join();
                assertThat(again.port()).isEqualTo(port);
            }
        }
    }

    @Test
    @GateTest
    void writeThatCrossesTheShutdownOfTheServerIsKnownNotToBeApplied() throws Exception {
        try (StoreConnection connection = StoreConnection.open(proxy.address())) {
            Request get = Request.newBuilder()
                    .setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                    .build();
            assertThat(connection.ask(get).get().hasFound()).isTrue();
            proxy.holdRequests();
            CompletableFuture<Reply> write = connection.ask(
                    Request.newBuilder().setWrite(Write.getDefaultInstance()).build());

            CompletableFuture<Void> closing = CompletableFuture.runAsync(this::closeServer);

            assertThatThrownBy(write::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            ConnectionLostException.class,
                            lost -> assertThat(lost.sent()).isFalse());
            proxy.close();
            closing.join();
        }
    }

    private void closeServer() {
        try {
            served.server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Also returns if the writer has failed, which joining it then reports. */
    private static void awaitMore(AtomicInteger count, CompletableFuture<Void> writer) {
        int before = count.get();
        while (count.get() < before + 100 && !writer.isDone()) {
            LockSupport.parkNanos(100_000);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
