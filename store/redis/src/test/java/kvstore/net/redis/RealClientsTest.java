package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.support.ConnectionPoolSupport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import kvstore.Entry;
import kvstore.net.KvServer;
import kvstore.programs.ClientExamples;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the examples of docs/program/clients.md with existing tools and libraries in their default configuration. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
@LongTest
class RealClientsTest {
    @TempDir
    private static Path directory;

    private static ServedRedis served;
    private static KvServer grpc;
    private static ClientExamples examples;
    private static String port;

    @BeforeAll
    static void start() throws IOException {
        served = new ServedRedis();
        grpc = KvServer.start(served.service, "127.0.0.1", 0);
        port = Integer.toString(served.server.port());
        examples = new ClientExamples(directory, served.server.port(), grpc.port());
    }

    @AfterAll
    static void stop() throws IOException {
        grpc.close();
        served.close();
    }

    @Test
    void redisCliTakesACommandAndAFileOfCommands() throws Exception {
        Programs.require("redis-cli", "redis-cli");

        assertThat(Programs.run(directory, "redis-cli", "-p", port, "SET", "tool", "cli"))
                .isEqualTo("OK\n");
        assertThat(Programs.run(directory, "redis-cli", "-3", "-p", port, "GET", "tool"))
                .isEqualTo("cli\n");
        assertThat(Programs.run(directory, "sh", "-c", "printf 'INCR n\\nINCR n\\n' | redis-cli -p " + port))
                .isEqualTo("1\n2\n");
    }

    @Test
    void redisBenchmarkRunsItsTestsOfStrings() throws Exception {
        Programs.require("redis-benchmark", "redis-benchmark");

        String printed = Programs.run(
                directory,
                "redis-benchmark",
                "-p",
                port,
                "-t",
                "ping,set,get,incr,mset",
                "-n",
                "2000",
                "-P",
                "4",
                "--csv");

        assertThat(printed).contains("\"SET\"", "\"GET\"", "\"INCR\"", "\"MSET").doesNotContainIgnoringCase("error");
    }

    @Test
    void lettuceBorrowsConnectionsFromItsPool() throws Exception {
        RedisClient client = RedisClient.create("redis://127.0.0.1:" + port);
        try (GenericObjectPool<StatefulRedisConnection<String, String>> pool =
                ConnectionPoolSupport.createGenericObjectPool(client::connect, new GenericObjectPoolConfig<>())) {
            for (int i = 0; i < 3; i++) {
                try (StatefulRedisConnection<String, String> connection = pool.borrowObject()) {
                    connection.sync().set("library", "lettuce " + i);
                    assertThat(connection.sync().get("library")).isEqualTo("lettuce " + i);
                }
            }
        } finally {
            client.shutdown();
        }
    }

    @Test
    void theExampleInJavaRuns() throws Exception {
        assertThat(examples.runJava("Cities.java"))
                .as("the last line, behind what libraries say of their logs")
                .endsWith("Oslo, Alice\n");
        assertThatTheSessionExpires();
    }

    @ParameterizedTest
    @CsvSource({"cities.js, ioredis", "cities-grpc.js, @grpc/grpc-js", "cities.py, redis", "cities_grpc.py, grpc_tools"
    })
    void theExamplesInOtherLanguagesRun(String file, String library) throws Exception {
        assertThat(examples.run(file, library)).isEqualTo("Oslo, Alice\n");
        assertThatTheSessionExpires();
    }

    /** Also removes the session for the next example. */
    private static void assertThatTheSessionExpires() throws IOException {
        byte[] key = "session:1".getBytes(UTF_8);
        Entry session = Objects.requireNonNull(served.store.find(key));
        assertThat(session.timeToLive().orElseThrow()).isBetween(Duration.ofMinutes(20), Duration.ofMinutes(30));
        served.store.delete(key);
    }
}
