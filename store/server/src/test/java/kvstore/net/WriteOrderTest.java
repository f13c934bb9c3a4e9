package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import kvstore.WriteBatch;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which a server applies the asynchronous writes of one client, although some need retries. */
@Timeout(300)
class WriteOrderTest {
    // The client IDs in the handshake. Only a cluster assigns one.
    private static final int SERVER = 0;
    private static final int CLUSTER = 7;

    private final List<Integer> applied = new CopyOnWriteArrayList<>();
    private final Deque<Closeable> opened = new ArrayDeque<>();
    private final Semaphore received = new Semaphore(0);
    private volatile IntPredicate rejects = value -> false;
    private volatile IntPredicate ignores = value -> false;

    @AfterEach
    void close() throws IOException {
        for (Closeable resource : opened) {
            resource.close();
        }
    }

    @Test
    void writesKeepTheirOrderAcrossARestart() throws Exception {
        KvServer server = start(SERVER, 0);
        Address address = Address.parse(server.address());
        KvClient client = connect(server, Duration.ofMinutes(2));
        opened.removeLast().close();
        List<CompletableFuture<?>> puts = new ArrayList<>();

        IntStream.range(0, 100).forEach(value -> puts.add(put(client, "key" + value, value)));
        start(SERVER, address.port());
        received.acquire();
        IntStream.range(100, 200).forEach(value -> puts.add(put(client, "key" + value, value)));

        puts.forEach(CompletableFuture::join);
        assertThat(applied).hasSize(200).isSorted();
    }

    @ParameterizedTest
    @ValueSource(ints = {SERVER, CLUSTER})
    void newWriteDoesNotOvertakeARetry(int kind) throws Exception {
        KvClient client = connect(kind);
        rejects = value -> value == 1;
        CompletableFuture<?> first = put(client, "key", 1);
        received.acquire(2);

        CompletableFuture<?> second = put(client, "key", 2);
        received.acquire(2);
        rejects = value -> false;

        CompletableFuture.allOf(first, second).join();
        assertThat(applied).containsExactly(1, 2);
    }

    @Test
    void rejectedWriteFailsIfTheServerHasAppliedALaterOne() throws Exception {
        KvClient client = connect(SERVER);
        CompletableFuture<Boolean> bothSent = new CompletableFuture<>();
        AtomicBoolean isFirst = new AtomicBoolean(true);
        rejects = value -> bothSent.join() && isFirst.getAndSet(false);

        CompletableFuture<?> first = put(client, "key", 1);
        CompletableFuture<?> second = put(client, "key", 2);
        bothSent.complete(true);

        second.join();
        assertThatThrownBy(first::join).hasMessageContaining("a later write");
        assertThat(applied).containsExactly(2);
    }

    @Test
    void serverReceivesWritesOfOneKeyWithoutWaitingForReplies() throws Exception {
        KvClient client = connect(SERVER);
        ignores = value -> value == 1;
        CompletableFuture<?> unanswered = put(client, "key", 1);

        put(client, "key", 2).join();

        assertThat(unanswered).isNotDone();
    }

    @Test
    void clusterWriteWaitsOnlyForEarlierWritesOfItsKeys() throws Exception {
        KvClient client = connect(CLUSTER);
        rejects = value -> value == 1;
        CompletableFuture<?> retried = put(client, "a", 1);
        CompletableFuture<?> batch =
                client.writeAsync(new WriteBatch().put(bytes("b"), bytes(2)).put(bytes("a"), bytes(2)));
        CompletableFuture<?> afterBatch = put(client, "b", 3);

        put(client, "other", 4).join();
        rejects = value -> false;

        CompletableFuture.allOf(retried, batch, afterBatch).join();
        assertThat(applied).containsExactly(4, 1, 2, 3);
    }

    @Test
    void blockingWriteFollowsAnEarlierAsynchronousOne() throws Exception {
        KvClient client = connect(CLUSTER);
        AtomicInteger rejections = new AtomicInteger(3);
        rejects = value -> value == 1 && rejections.getAndDecrement() > 0;
        CompletableFuture<?> first = put(client, "key", 1);

        client.put(bytes("key"), bytes(2));

        first.join();
        assertThat(applied).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {SERVER, CLUSTER})
    void canceledWriteIsSkippedAndTheOthersKeepTheirOrder(int kind) throws Exception {
        KvClient client = connect(kind);
        List<CompletableFuture<?>> puts = backlog(client, 3);

        puts.remove(1).cancel(false);
        received.acquire();
        rejects = value -> false;

        puts.forEach(CompletableFuture::join);
        assertThat(applied).containsExactly(0, 2);
    }

    /** If each write had its own retry timeout, the backlog would outlast the timeout of this test. */
    @ParameterizedTest
    @ValueSource(ints = {SERVER, CLUSTER})
    @LongTest
    void backlogSharesOneRetryTimeout(int kind) throws Exception {
        KvClient client = connect(start(kind, 0), Duration.ofSeconds(5));
        rejects = value -> true;

        List<CompletableFuture<?>> puts = new ArrayList<>();
        IntStream.range(0, 5000).forEach(value -> puts.add(put(client, "key", value)));

        puts.forEach(put -> assertThatThrownBy(put::join).hasCauseInstanceOf(RefusedException.class));
    }

    @ParameterizedTest
    @ValueSource(ints = {SERVER, CLUSTER})
    @GateTest
    void closingTheClientFailsALongBacklog(int kind) throws Exception {
        KvClient client = connect(kind);
        List<CompletableFuture<?>> puts = backlog(client, 3000);

        client.close();

        assertThatThrownBy(CompletableFuture.allOf(puts.toArray(CompletableFuture<?>[]::new))::join);
        assertThat(puts).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    /** Returns writes of one key, the first of which is being retried. */
    private List<CompletableFuture<?>> backlog(KvClient client, int size) throws InterruptedException {
        rejects = value -> value == 0;
        List<CompletableFuture<?>> puts = new ArrayList<>(List.of(put(client, "key", 0)));
        received.acquire(2);
        IntStream.range(1, size).forEach(value -> puts.add(put(client, "key", value)));
        return puts;
    }

    private KvServer start(int kind, int port) throws IOException {
        HelloReply hello = HelloReply.newBuilder().setClient(kind).build();
        KvServer server = KvServer.start(new ScriptedService(hello, this::reply), "127.0.0.1", port);
        opened.push(server);
        return server;
    }

    private Reply.@Nullable Builder reply(Request request) {
        int value = Integer.parseInt(request.getWrite().getChanges(0).getValue().toStringUtf8());
        boolean rejected = rejects.test(value);
        received.release();
        if (rejected) {
            return Reply.newBuilder().setFailure(Failures.of(Reason.UNAVAILABLE, "not ready"));
        }
        applied.add(value);
        return ignores.test(value) ? null : Reply.newBuilder();
    }

    private KvClient connect(int kind) throws IOException {
        return connect(start(kind, 0), Duration.ofMinutes(2));
    }

    private KvClient connect(KvServer server, Duration retryTimeout) throws IOException {
        KvClient client = KvClient.connect(server.address(), retryTimeout);
        opened.push(client);
        return client;
    }

    private static CompletableFuture<?> put(KvClient client, String key, int value) {
        return client.putAsync(bytes(key), bytes(value));
    }

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(UTF_8);
    }
}
