package kvstore.cluster.requests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.cluster.node.RedisConnection;
import kvstore.cluster.node.SharedCluster;
import kvstore.cluster.node.TestCluster;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The Redis protocol front end of a cluster. */
@Timeout(600)
@ExtendWith(SharedCluster.class)
class RedisFrontIT {
    private static final int COUNTERS = 50;

    @TempDir
    private Path directory;

    @Test
    void anyNodeAnswersRedisCommands(TestCluster cluster) throws Exception {
        try (KvClient client = cluster.client();
                RedisConnection redis = new RedisConnection(cluster.node(cluster.follower()))) {
            assertThat(redis.ask("SET redis/lock me NX EX 100")).isEqualTo("+OK");
            assertThat(redis.ask("SET redis/lock you NX EX 100")).startsWith("$-1");
            assertThat(redis.ask("INCR redis/counter")).isEqualTo(":1");
            assertThat(redis.ask("EXISTS redis/lock redis/counter redis/absent"))
                    .isEqualTo(":2");
            assertThat(redis.ask("TTL redis/lock")).matches(":\\d+");
            assertThat(client.get("redis/lock".getBytes(UTF_8))).isEqualTo("me".getBytes(UTF_8));

            assertThat(redis.ask("COPY redis/lock {redis/lock}copy")).isEqualTo(":1");
            assertThat(redis.ask("RENAME {redis/lock}copy {redis/lock}renamed")).isEqualTo("+OK");
            assertThat(redis.ask("EXPIRETIME {redis/lock}renamed")).matches(":\\d{10}");
            assertThat(redis.ask("RENAME {redis/lock}renamed redis/elsewhere")).isEqualTo("+OK");
        }
    }

    @Test
    @LongTest
    void commandsThatArriveTogetherMayUseAnyKeys() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory);
                RedisConnection redis = new RedisConnection(cluster.node("n1"))) {
            redis.send("INCR redis/a\r\nINCR redis/b\r\nINCR redis/a");

            assertThat(redis.line()).isEqualTo(":1");
            assertThat(redis.line()).isEqualTo(":1");
            assertThat(redis.line()).isEqualTo(":2");
        }
    }

    @Test
    @LongTest
    void commandsWaitForTheNextLeaderAndAreDoneOnce() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                RedisConnection redis = new RedisConnection(cluster.node(cluster.follower()))) {
            assertThat(redis.ask("INCR counter")).isEqualTo(":1");

            sendIncrements(redis);
            cluster.stop(cluster.leader());

            for (int i = 0; i < COUNTERS; i++) {
                assertThat(redis.line()).isEqualTo(":1");
            }
            sendIncrements(redis);
            for (int i = 0; i < COUNTERS; i++) {
                assertThat(redis.line()).isEqualTo(":2");
            }
            assertThat(redis.ask("INCR counter")).isEqualTo(":2");
        }
    }

    private static void sendIncrements(RedisConnection redis) throws IOException {
        redis.send(IntStream.range(0, COUNTERS)
                .mapToObj(counter -> "INCR counter" + counter)
                .collect(Collectors.joining("\r\n")));
    }
}
