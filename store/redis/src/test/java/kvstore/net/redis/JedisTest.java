package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** Compatibility with the Jedis client in its default configuration, except for the timeout. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class JedisTest {
    /** The default timeout of two seconds is too short for a busy machine. */
    private static final JedisClientConfig CONFIG =
            DefaultJedisClientConfig.builder().timeoutMillis(60_000).build();

    private ServedRedis served;
    private RedisClient jedis;

    @BeforeEach
    void start() throws IOException {
        served = new ServedRedis();
        jedis = RedisClient.builder()
                .hostAndPort(new HostAndPort("127.0.0.1", served.server.port()))
                .clientConfig(CONFIG)
                .build();
    }

    @AfterEach
    void stop() throws IOException {
        jedis.close();
        served.close();
    }

    /** Most programs send a pipeline entirely before they read the first answer. */
    @Test
    @LongTest
    void aLongPipelineIsAnsweredInItsOrder() {
        String value = "v".repeat(100);
        try (Pipeline pipeline = jedis.pipelined()) {
            List<Response<String>> answers = new ArrayList<>();
            for (int i = 0; i < 50_000; i++) {
                pipeline.set("key" + i % 1000, value + i);
                answers.add(pipeline.get("key" + i % 1000));
            }
            pipeline.sync();

            for (int i = 0; i < answers.size(); i++) {
                assertThat(answers.get(i).get()).isEqualTo(value + i);
            }
        }
    }

    @Test
    @GateTest
    void countersOfManyThreadsLoseNothing() {
        List<CompletableFuture<Void>> threads = new ArrayList<>();
        for (int thread = 0; thread < 8; thread++) {
            threads.add(CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 200; i++) {
                    jedis.incr("counter");
                }
            }));
        }
        threads.forEach(CompletableFuture::join);

        assertThat(jedis.get("counter")).isEqualTo("1600");
    }

    @Test
    void aTransactionFailsIfAWatchedEntryHasChanged() {
        jedis.set("stock", "1");
        try (Jedis connection = new Jedis("127.0.0.1", served.server.port(), CONFIG)) {
            connection.watch("stock");
            jedis.set("stock", "0");
            Transaction transaction = connection.multi();
            transaction.decr("stock");

            assertThat(transaction.exec()).isNull();
        }
        assertThat(jedis.get("stock")).isEqualTo("0");
    }

    @Test
    void aScanFindsEveryKeyOnce() {
        for (int i = 0; i < 100; i++) {
            jedis.mset("user:" + i, "", "other:" + i, "");
        }

        List<String> found = new ArrayList<>();
        ScanParams users = new ScanParams().match("user:*").count(7);
        ScanResult<String> page = jedis.scan("0", users);
        found.addAll(page.getResult());
        while (!page.isCompleteIteration()) {
            page = jedis.scan(page.getCursor(), users);
            found.addAll(page.getResult());
        }

        assertThat(found).hasSize(100).allMatch(key -> key.startsWith("user:"));
        assertThat(new TreeSet<>(found)).hasSize(100);
    }
}
