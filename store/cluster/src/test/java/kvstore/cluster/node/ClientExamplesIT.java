package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.programs.ClientExamples;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the programs of {@code docs/program/clients.md} against a cluster node instead of a single server. */
@LongTest
@Timeout(600)
@SuppressWarnings("NullAway.Init")
class ClientExamplesIT {
    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static ClientExamples examples;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.started(1, directory.resolve("cluster"));
        ClusterNode node = cluster.node("n1");
        examples = new ClientExamples(
                directory,
                Address.parse(node.serveRedis(0)).port(),
                Address.parse(node.address()).port());
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"cities.js, ioredis", "cities-grpc.js, @grpc/grpc-js", "cities.py, redis", "cities_grpc.py, grpc_tools"
    })
    void theExamplesRun(String file, String library) throws Exception {
        assertThat(examples.run(file, library)).isEqualTo("Oslo, Alice\n");

        byte[] session = "session:1".getBytes(UTF_8);
        try (KvClient client = cluster.client()) {
            assertThat(client.getEntry(session).timeToLive().orElseThrow())
                    .isBetween(Duration.ofMinutes(20), Duration.ofMinutes(30));
            client.delete(session);
        }
    }
}
