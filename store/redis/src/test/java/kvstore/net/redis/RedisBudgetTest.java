package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands are charged for the memory that they cause, not for their own size. */
@Timeout(300)
class RedisBudgetTest {
    private static final int LIMIT = 4 << 20;

    /** The budget starts its timer for the first request that waits. */
    private final CountDownLatch requestWaits = new CountDownLatch(1);

    private final MemoryBudget budget =
            new MemoryBudget(LIMIT, tick -> requestWaits.countDown(), new LimitLog(warning -> {}));
    private final ServedRedis served = new ServedRedis();
    private final RedisServer server = RedisServer.start(served.service, "127.0.0.1", 0, budget);
    private final RawClient client = new RawClient(server.port());

    RedisBudgetTest() throws IOException {}

    @AfterEach
    void everythingIsReleased() throws Exception {
        try (served;
                server) {
            client.close();
            Eventually.isTrue(() -> budget.usedBytes() == 0);
        }
    }

    @Test
    void manySmallValuesThatCouldNeverFitAreRefusedAtOnce() throws IOException {
        StringBuilder keys = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            put("k" + i, 60_000);
            keys.append(" k").append(i);
        }

        try (Lease others = new Leases(budget).forWork()) {
            others.hold(LIMIT);
            assertThat(client.ask("MGET" + keys)).startsWith("-ERR the request needs more memory");
        }
    }

    @Test
    void copiesAndRepeatedRepliesCount() throws IOException {
        put("a", LIMIT / 2);

        assertThat(client.ask("APPEND a x")).startsWith("-ERR the request needs more memory");
        assertThat(client.ask("MGET a a a")).startsWith("-ERR the request needs more memory");
        assertThat(client.ask("STRLEN a")).isEqualTo(":" + LIMIT / 2);
    }

    @ParameterizedTest
    @CsvSource({"APPEND a x, :1000001", "COPY a b, :1", "STRLEN a, :1000000", "SETRANGE b 999999 x, :1000000"})
    void commandWaitsForOtherClientsMemoryWhileSmallOnesPass(String command, String reply) throws Exception {
        put("a", 1_000_000);

        try (Lease others = new Leases(budget).forWork();
                RawClient small = new RawClient(server.port())) {
            others.hold(LIMIT);
            client.send(command + "\r\n");
            requestWaits.await();
            assertThat(small.ask("INCR counter")).isEqualTo(":1");
        }

        assertThat(client.reply()).isEqualTo(reply);
    }

    @Test
    void keysWaitsForItsMemory() throws Exception {
        for (int i = 0; i < 10; i++) {
            put(i + "k".repeat(30_000), 0);
        }

        try (Lease others = new Leases(budget).forWork()) {
            others.hold(LIMIT);
            client.send("KEYS *\r\n");
            requestWaits.await();
        }

        assertThat(client.reply()).startsWith("*10 ");
    }

    @Test
    void valuesThatArriveTogetherWaitBeforeTheyAreRead() throws Exception {
        int clients = 200;
        String value = "v".repeat(200_000);
        List<RawClient> senders = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Lease others = new Leases(budget).forInput(() -> {})) {
            others.hold(LIMIT);
            assertThat(others.mayReceive(() -> {})).isTrue(); // takes the turn
            List<Future<String>> replies = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                RawClient sender = new RawClient(server.port());
                senders.add(sender);
                sender.send("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$200000\r\n" + value.substring(0, 30_000));
                replies.add(threads.submit(() -> sender.ask(value.substring(30_000))));
                assertThat(client.ask("PING")).isEqualTo("+PONG");
            }

            long waitingBytes = budget.usedBytes() - LIMIT;
            others.hold(0);
            for (Future<String> reply : replies) {
                assertThat(reply.get()).isEqualTo("+OK");
            }
            assertThat(waitingBytes).isLessThanOrEqualTo((long) clients * Lease.GRANULE_BYTES);
        } finally {
            for (RawClient sender : senders) {
                sender.close();
            }
        }
    }

    @Test
    void pipelineBeyondTheBudgetIsAnsweredInParts() throws IOException {
        for (int i = 0; i < 30; i++) {
            put("k" + i, 300_000 + i);
        }

        client.sendAll(IntStream.range(0, 30)
                .mapToObj(i -> List.of("APPEND", "k" + i, "x"))
                .toList());

        for (int i = 0; i < 30; i++) {
            assertThat(client.reply()).isEqualTo(":" + (300_001 + i));
        }
    }

    @Test
    void concurrentLargeCommandsAllSucceed() throws Exception {
        String value = "v".repeat(LIMIT / 4);
        Callable<String> setAndAppend = () -> {
            try (RawClient own = new RawClient(server.port())) {
                String key = "k" + own.socket.getLocalPort();
                own.sendAll(List.of(List.of("SET", key, value), List.of("APPEND", key, "x")));
                return own.reply() + own.reply();
            }
        };
        List<String> replies = new ArrayList<>();

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> reply : threads.invokeAll(Collections.nCopies(12, setAndAppend))) {
                replies.add(reply.get());
            }
        }

        assertThat(replies).containsOnly("+OK:" + (value.length() + 1));
    }

    private void put(String key, int bytes) throws IOException {
        served.store.put(key.getBytes(UTF_8), new byte[bytes]);
    }
}
