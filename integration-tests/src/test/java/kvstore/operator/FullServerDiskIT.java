package kvstore.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import kvstore.integration.SmallFileSystem;
import kvstore.nodes.BuiltJar;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients fill the disk of {@code kv serve}, and free it again without a restart. */
@LongTest
@Timeout(600)
class FullServerDiskIT {
    private final Random random = new Random(Setting.seed());

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletionsAreAcceptedAndMakeRoomForPuts(boolean flushes, @TempDir Path directory) throws Exception {
        List<String> command = BuiltJar.kv("-Xmx256m");
        Path data = Files.createDirectories(directory.resolve("disk"));
        Optional<SmallFileSystem> mounted = SmallFileSystem.tryMount(data, 200);
        if (mounted.isEmpty()) {
            Programs.skip("a server with a small disk", "no tmpfs can be mounted here");
        }
        int port = FreePorts.one();
        Path log = directory.resolve("log");
        command.addAll(
                List.of("--plain", "serve", "--data", data.resolve("store").toString()));
        command.addAll(List.of("--port=" + FreePorts.one(), "--redis-port=" + port));
        try (var _ = mounted.orElseThrow()) {
            Process server = ChildProcess.start(new ProcessBuilder(command), log);
            try {
                Eventually.isTrue(
                        () -> !server.isAlive() || Files.readString(log).contains("Serving"));
                fillAndFree(port, flushes);
            } finally {
                ChildProcess.kill(server);
            }
        }
    }

    private void fillAndFree(int port, boolean flushes) throws Exception {
        try (DigestingRedis redis = DigestingRedis.connect(port)) {
            int keys = 0;
            String reply = set(redis, keys);
            while (reply.equals("+OK")) {
                reply = set(redis, ++keys);
            }
            assertThat(reply).startsWith("-MISCONF").contains("only deletes are accepted");

            if (flushes) {
                assertThat(redis.ask("FLUSHDB")).isEqualTo("+OK");
            }
            for (int key = 0; key < keys; key++) {
                assertThat(redis.ask("DEL", "k" + key)).isEqualTo(flushes ? ":0" : ":1");
            }

            // Half as much again proves that the deleted data has left the disk.
            for (int key = 0; key < keys / 2; key++) {
                int next = key;
                Eventually.isTrue(() -> set(redis, next).equals("+OK"));
            }
        }
    }

    private String set(DigestingRedis redis, int key) throws IOException {
        byte[] value = new byte[50_000];
        random.nextBytes(value);
        return redis.ask("SET", "k" + key, value);
    }
}
