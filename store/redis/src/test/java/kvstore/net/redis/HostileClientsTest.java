package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.KeyRange;
import kvstore.net.memory.MemoryBudget;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that hang, crash or send garbage must not affect other clients. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
@LongTest
class HostileClientsTest {
    private ServedRedis served;
    private RawClient client;
    private RawClient other;

    @BeforeEach
    void start() throws IOException {
        served = new ServedRedis();
        client = served.connect();
        other = served.connect();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        other.close();
        served.close();
    }

    /** The replies total 5 GB, which exceeds this process's memory. */
    @Test
    void answersThatAreNotReadTakeLittleMemory() throws IOException {
        other.sendAll(List.of(List.of("SET", "large", "v".repeat(1 << 20))));
        assertThat(other.reply()).isEqualTo("+OK");

        client.send("GET large\r\n".repeat(5_000));

        for (int i = 0; i < 100; i++) {
            assertThat(other.ask("STRLEN large")).isEqualTo(":1048576");
        }
        for (int i = 0; i < 200; i++) {
            assertThat(client.reply()).hasSize((1 << 20) + "$1048576 ".length());
        }
    }

    /** Each client stays below the per-client limit. */
    @Test
    void ofManyClientsThatReadNothingOnlySomeStay() throws Exception {
        other.sendAll(List.of(List.of("SET", "large", "v".repeat(1 << 20))));
        assertThat(other.reply()).isEqualTo("+OK");
        List<RawClient> greedy = new ArrayList<>();
        try (RedisServer small = RedisServer.start(served.service, "127.0.0.1", 0, new MemoryBudget(20 << 20));
                RawClient polite = new RawClient(small.port())) {
            for (int i = 0; i < 10; i++) {
                greedy.add(new RawClient(small.port()));
                greedy.get(i).send("GET large\r\n".repeat(25));
            }
            Eventually.isTrue(() -> !polite.ask("INFO clients").contains("connected_clients:11"));

            assertThat(polite.ask("STRLEN large")).isEqualTo(":1048576");
            assertThat(greedy.stream().filter(HostileClientsTest::getsAllAnswers))
                    .hasSizeBetween(1, 9);
            assertThat(polite.ask("STRLEN large")).isEqualTo(":1048576");
        } finally {
            for (RawClient each : greedy) {
                each.close();
            }
        }
    }

    private static boolean getsAllAnswers(RawClient client) {
        try {
            for (int i = 0; i < 25; i++) {
                client.reply();
            }
            return true;
        } catch (IOException e) {
            return false; // the server disconnected this client
        }
    }

    /** Replies that were read no longer count, even if no further command follows. */
    @Test
    void clientsThatReadLateStay() throws IOException {
        other.sendAll(List.of(List.of("SET", "large", "v".repeat(1 << 20))));
        assertThat(other.reply()).isEqualTo("+OK");
        List<RawClient> late = new ArrayList<>();
        try (RedisServer small = RedisServer.start(served.service, "127.0.0.1", 0, new MemoryBudget(20 << 20))) {
            for (int i = 0; i < 10; i++) {
                late.add(new RawClient(small.port()));
                late.get(i).send("GET large\r\n".repeat(25));
                assertThat(getsAllAnswers(late.get(i))).isTrue();
            }
            for (RawClient each : late) {
                assertThat(each.ask("PING")).isEqualTo("+PONG");
            }
        } finally {
            for (RawClient each : late) {
                each.close();
            }
        }
    }

    @Test
    void halfACommandIsNoCommand() throws IOException {
        client.send("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$5\r\nhel");
        client.close();

        assertThat(other.ask("GET a")).isEqualTo("$-1");
    }

    @Test
    void halfATransactionChangesNothing() throws IOException {
        client.ask("MULTI");
        assertThat(client.ask("SET a 1")).isEqualTo("+QUEUED");
        client.close();

        assertThat(other.ask("GET a")).isEqualTo("$-1");
    }

    @Test
    void httpRequestIsRejected() throws IOException {
        client.send("GET / HTTP/1.1\r\nHost: localhost\r\nSET a 1\r\n\r\n");

        assertThat(client.reply()).isEqualTo("-ERR wrong number of arguments for 'get' command");
        assertThat(client.isAtEnd()).isTrue();
        assertThat(other.ask("GET a")).isEqualTo("$-1");
    }

    @Test
    void aWrongLengthEndsTheConnectionWithAnAnswer() throws IOException {
        client.send("*2\r\n$3\r\nGET\r\n$2147483648\r\n");

        assertThat(client.reply()).isEqualTo("-ERR Protocol error: invalid bulk length");
        assertThat(client.isAtEnd()).isTrue();
    }

    @Test
    void aLineWithoutAnEndEndsTheConnectionWithAnAnswer() throws IOException {
        client.send("1".repeat((64 << 10) + 1));

        assertThat(client.reply()).isEqualTo("-ERR Protocol error: too big inline request");
        assertThat(client.isAtEnd()).isTrue();
        assertThat(other.ask("PING")).isEqualTo("+PONG");
    }

    /** The client's connection is reset, as after a power failure. */
    @Test
    void ofABatchWhoseClientDiesOnlyTheBeginningIsDone() throws IOException {
        StringBuilder batch = new StringBuilder();
        for (int i = 0; i < 5_000; i++) {
            batch.append("SET key").append(i).append(" 1\r\n");
        }
        client.send(batch + "SET last");
        client.socket.setSoLinger(true, 0);
        client.close();

        StringBuilder found = new StringBuilder();
        for (int i = 4_999; i >= 0; i--) { // last key first, because the server may still be writing
            found.append(other.ask("EXISTS key" + i).charAt(1));
        }
        assertThat(found).matches("0*1*");
        assertThat(other.ask("EXISTS last")).isEqualTo(":0");
    }

    /** Another process opens the connections, because one process may not have enough file descriptors. */
    @Test
    void thousandsOfIdleClientsAreHarmless(@TempDir Path directory) throws IOException {
        Programs.require("redis-benchmark", "idle clients");
        int clients = Sample.of(1_000, 10_000);
        Process idle = new ProcessBuilder(
                        "redis-benchmark", "-p", "" + served.server.port(), "-I", "-c", Integer.toString(clients))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("printed").toFile())
                .start();
        try {
            String all = "connected_clients:" + (clients + 2);
            while (!other.ask("INFO clients").contains(all)) {
                assertThat(idle.isAlive())
                        .as("%s", Files.readString(directory.resolve("printed")))
                        .isTrue();
            }

            assertThat(other.ask("SET a 1")).isEqualTo("+OK");
            assertThat(client.ask("GET a")).isEqualTo("$1 1");
        } finally {
            idle.destroyForcibly().onExit().join();
        }
    }

    @Test
    void aServerThatIsClosedHasAnsweredWhatItHasDone() throws IOException {
        for (int i = 0; i < 10_000; i++) {
            client.send("SET key" + i + " 1\r\n");
        }
        assertThat(client.reply()).isEqualTo("+OK");
        CompletableFuture<Void> closed = CompletableFuture.runAsync(served.server::close);

        int answers = 1;
        try {
            while (true) {
                assertThat(client.reply()).isEqualTo("+OK");
                answers++;
            }
        } catch (EOFException e) {
            closed.join();
        }

        int entries = 0;
        try (var cursor = served.store.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries++;
            }
        }
        assertThat(entries).isEqualTo(answers);
    }
}
