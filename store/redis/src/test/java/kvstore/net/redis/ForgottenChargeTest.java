package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import kvstore.net.memory.MemoryBudget;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory guard alone keeps a server alive. Its budget is so large here that no charge has any effect. */
@LongTest
@Timeout(300)
class ForgottenChargeTest {
    private static final int CLIENTS = 400;

    enum Load {
        HALF_SENT_VALUES("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$900000\r\n" + "v".repeat(800_000)),
        UNREAD_REPLIES("GET large\r\n".repeat(8));

        private final String input;

        Load(String input) {
            this.input = input;
        }
    }

    static final class UnchargedServer {
        private UnchargedServer() {}

        static void main(String[] arguments) throws IOException, InterruptedException {
            int port = Integer.parseInt(arguments[0]);
            var _ = RedisServer.start(new ServedRedis().service, "127.0.0.1", port, new MemoryBudget(1L << 40));
            IO.println("serving");
            new CountDownLatch(1).await();
        }
    }

    @ParameterizedTest
    @CsvSource({"HALF_SENT_VALUES, G1", "HALF_SENT_VALUES, Serial", "UNREAD_REPLIES, G1"})
    void serverDisconnectsTheLargestClientsAndServesTheOthers(Load load, String collector, @TempDir Path directory)
            throws Exception {
        int port = FreePorts.one();
        Path log = directory.resolve("log");
        List<String> command = new ArrayList<>(ChildProcess.java(UnchargedServer.class, Integer.toString(port)));
        command.remove("-XX:+UseSerialGC");
        command.addAll(1, List.of("-XX:+Use" + collector + "GC", "-XX:+ExitOnOutOfMemoryError"));
        Process server = ChildProcess.start(new ProcessBuilder(command), log);
        List<RawClient> greedy = new ArrayList<>();
        try {
            Eventually.isTrue(() -> !server.isAlive() || Files.readString(log).contains("serving"));
            try (RawClient small = new RawClient(port)) {
                small.sendAll(List.of(List.of("SET", "large", "v".repeat(900_000))));
                assertThat(small.reply()).isEqualTo("+OK");

                for (int i = 1; i <= CLIENTS; i++) {
                    greedy.add(new RawClient(port));
                    sendUnlessDisconnected(greedy.getLast(), load.input);
                    assertThat(small.ask("INCR counter")).isEqualTo(":" + i);
                }

                Eventually.isTrue(() -> !small.ask("INFO clients").contains("connected_clients:" + (CLIENTS + 1)));
                assertThat(small.ask("GET large"))
                        .as("a reply that needs a direct buffer")
                        .hasSizeGreaterThan(900_000);
            }
        } catch (IOException e) {
            throw new AssertionError(Files.readString(log), e);
        } finally {
            ChildProcess.kill(server);
            for (RawClient client : greedy) {
                client.close();
            }
        }
    }

    private static void sendUnlessDisconnected(RawClient client, String input) {
        try {
            client.send(input);
        } catch (IOException _) {
            // The guard has chosen this client.
        }
    }
}
