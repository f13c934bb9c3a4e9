package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.ports.TcpProxy;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls of a {@link KvClient} whose responses do not arrive. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class TimeoutsAndInterruptsTest {
    private static final byte[] KEY = "k".getBytes(UTF_8);
    private static final Duration SHORT = Duration.ofMillis(50);

    private ServedMap served;
    private TcpProxy network;
    private KvClient client;

    @BeforeEach
    void connect() throws IOException {
        served = new ServedMap();
        network = TcpProxy.to(served.server.port());
        client = KvClient.connect(network.address(), Duration.ofMinutes(10));
    }

    @AfterEach
    void close() throws IOException {
        Thread.interrupted();
        client.close();
        network.close();
        served.close();
    }

    @Test
    void everyKindOfCallTimesOut() {
        KvClient limited = client.withTimeout(SHORT);
        network.holdReplies();

        List<ThrowingCallable> calls = List.of(
                () -> limited.get(KEY),
                () -> limited.put(KEY, KEY),
                () -> limited.update(new Update().ifAbsent(KEY).put(KEY, KEY)),
                () -> limited.scan(KeyRange.all()),
                limited::snapshot,
                limited::sync);

        calls.forEach(call -> assertThatThrownBy(call).isInstanceOf(SocketTimeoutException.class));
        assertThatThrownBy(limited.getAsync(KEY)::join).hasCauseInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void viewSharesTheConnectionsOfItsClient() throws IOException {
        KvClient limited = client.withTimeout(Duration.ofMinutes(1));
        limited.put(KEY, KEY);
        assertThat(client.get(KEY)).isEqualTo(KEY);

        client.close();

        assertThatThrownBy(() -> limited.get(KEY)).hasMessage("the client is closed");
    }

    @Test
    void timeoutMustBePositive() {
        assertThatThrownBy(() -> client.withTimeout(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void interruptEndsABlockedCallAndStaysSet() throws Exception {
        network.holdReplies();

        assertInterruptible(() -> client.put(KEY, KEY));
    }

    @Test
    void threadThatIsAlreadyInterruptedCompletesItsCalls() throws IOException {
        Thread.currentThread().interrupt();

        client.put(KEY, KEY);

        assertThat(client.get(KEY)).isEqualTo(KEY);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    @LongTest
    void threadThatIsAlreadyInterruptedDoesNotWaitForAHungServer() {
        network.holdReplies();
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> client.get(KEY)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void interruptedCursorKeepsFailingInsteadOfSkippingAPage() throws Exception {
        for (byte key = 1; key <= 3; key++) {
            client.put(new byte[] {key}, new byte[100_000]); // one page each
        }
        try (Cursor cursor = client.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();
            network.holdReplies();

            assertInterruptible(cursor::next);

            assertThatThrownBy(cursor::next).isInstanceOf(InterruptedIOException.class);
        }
    }

    @Test
    @LongTest
    void writeThatHasTimedOutIsNoLongerRetried() throws Exception {
        Reply.Builder unavailable = Reply.newBuilder().setFailure(Failures.of(Reason.UNAVAILABLE, "no leader"));
        ScriptedService service = new ScriptedService(
                HelloReply.newBuilder().setClient(7).addFeatures("ttl").build(), request -> unavailable.clone());
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient retrying = KvClient.connect(server.address())) {
            assertThatThrownBy(() -> retrying.withTimeout(SHORT).update(new Update().put(KEY, KEY)))
                    .isInstanceOf(SocketTimeoutException.class);
            long writes = service.asked.stream().filter(Request::hasWrite).count();

            // Use a read as a timer: while it is attempted five times, the write could have been retried as often.
            var _ = retrying.getAsync(KEY);
            Eventually.isTrue(
                    () -> service.asked.stream().filter(Request::hasGet).count() >= 5);

            assertThat(service.asked.stream().filter(Request::hasWrite).count())
                    .as("one attempt may have been in flight")
                    .isLessThanOrEqualTo(writes + 1);
        }
    }

    private static void assertInterruptible(ThrowingCallable call) throws Exception {
        CompletableFuture<Boolean> stillInterrupted = new CompletableFuture<>();
        Thread caller = new Thread(() -> stillInterrupted.completeAsync(
                () -> {
                    assertThatThrownBy(call).isInstanceOf(InterruptedIOException.class);
                    return Thread.interrupted();
                },
                Runnable::run));
        caller.start();
        Eventually.isTrue(() -> caller.getState() == Thread.State.WAITING);

        caller.interrupt();

        assertThat(stillInterrupted).succeedsWithin(30, TimeUnit.SECONDS).isEqualTo(true);
    }
}
