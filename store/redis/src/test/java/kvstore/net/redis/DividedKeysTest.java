package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.net.FakeShardedCluster;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Multi-key commands across shards: {@code b} is in the first shard and {@code a} in the second. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class DividedKeysTest {
    private static FakeShardedCluster cluster;
    private static RedisServer server;
    private static RawClient client;

    @BeforeAll
    static void serve() throws IOException {
        cluster = new FakeShardedCluster();
        server = RedisServer.start(cluster.node(0), "127.0.0.1", 0);
        client = new RawClient(server.port());
    }

    @AfterAll
    static void close() throws IOException {
        client.close();
        server.close();
        cluster.close();
    }

    @BeforeEach
    void fill() throws IOException {
        client.ask("SET a 1");
        client.ask("SET b 2");
        client.ask("DEL c");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UNLINK a {a}absent a -> :1",
                "DEL a {a}absent -> :1",
                "EXISTS a b c -> :2",
                "TOUCH a b -> :2",
                "MGET a b c -> *3 $1 1 $1 2 $-1",
                "MSET {a}x 5 {a}y 6; MGET {a}x {a}y -> *2 $1 5 $1 6",
                "RENAME a {a}x; MGET a {a}x -> *2 $-1 $1 1",
                "COPY b {b}x REPLACE; MGET b {b}x -> *2 $1 2 $1 2",
                "MSETNX {a}new 5 {a}newer 6 -> :1",
            })
    void whatCanBeDoneKeyByKeyIs(String example) throws IOException {
        String[] parts = example.split(" -> ", 2);

        String reply = "";
        for (String command : parts[0].split("; ", -1)) {
            reply = client.ask(command);
        }

        assertThat(reply).isEqualTo(parts[1]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MSET b 3 a 4",
                "DEL b a",
                "UNLINK b a",
                "MULTI; SET b 3; SET a 4; EXEC",
                "MULTI; DEL b a; EXEC",
                "RENAME b a",
                "COPY b a REPLACE"
            })
    void whatMustBeDoneAtOnceIsRefusedAsRedisClusterDoes(String commands) throws IOException {
        String reply = "";
        for (String command : commands.split("; ", -1)) {
            reply = client.ask(command);
        }

        assertThat(reply).startsWith("-CROSSSLOT ").contains("{b} and {b}a");
        assertThat(client.ask("MGET a b")).isEqualTo("*2 $1 1 $1 2");
    }

    @Test
    void commandSucceedsBesideOneThatNeedsAnUnsupportedTwoPhaseCommit() throws IOException {
        client.sendAll(List.of(List.of("MSET", "a", "5", "b", "6"), List.of("INCR", "a")));

        assertThat(client.reply()).startsWith("-CROSSSLOT ");
        assertThat(client.reply()).isEqualTo(":2");
    }

    @Test
    void flushDeletesMoreKeysThanFitIntoOneBatchFromAllShards() throws IOException {
        List<String> fill = new ArrayList<>(List.of("MSET"));
        for (int i = 0; i < 2500; i++) {
            fill.addAll(List.of("{a}" + i, "1"));
        }
        client.sendAll(List.of(fill, List.of("FLUSHDB"), List.of("DBSIZE")));

        assertThat(List.of(client.reply(), client.reply(), client.reply())).containsExactly("+OK", "+OK", ":0");
    }

    @Test
    void transactionThatDescribesGigabytesNeverReachesTheCluster() throws IOException {
        int before = cluster.writes().size();
        client.ask("MULTI");
        for (int i = 0; i < 100; i++) {
            client.ask("SETRANGE {a}" + i + " 60000000 x");
        }

        assertThat(client.ask("EXEC")).startsWith("-ERR the request needs more memory");
        assertThat(cluster.writes()).hasSize(before);
    }

    @Test
    void writesOfAPipelineReachTheirShardsInOrder() throws IOException {
        int before = cluster.writes().size();

        client.sendAll(List.of(List.of("SET", "a", "5"), List.of("SET", "b", "6"), List.of("SET", "{a}c", "7")));

        assertThat(List.of(client.reply(), client.reply(), client.reply())).containsOnly("+OK");
        assertThat(cluster.writes().stream().skip(before))
                .noneMatch(Write::getApart)
                .flatExtracting(Write::getChangesList)
                .extracting(change -> change.getKey().toStringUtf8())
                .containsExactly("a", "b", "{a}c");
    }
}
