package kvstore.operator;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import kvstore.net.KvClient;
import kvstore.nodes.BuiltJar;
import kvstore.nodes.ProcessCluster;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Random commands, value sizes and clients against processes with 128 MiB of heap, which must answer correctly. */
@Tag("alone") // this test's processes keep two processors busy
@Timeout(1800)
@LongTest
class MemoryBudgetIT {

    private final Random random = new Random(Setting.seed());
    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> grpcPorts = new ArrayList<>();
    private final List<Integer> redisPorts = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void serverStaysAliveAndAnswersCorrectly() throws Exception {
        addPorts();
        List<String> command = kv();
        command.addAll(
                List.of("--plain", "serve", "--data", directory.resolve("store").toString(), "--durability=os"));
        command.addAll(List.of("--port=" + grpcPorts.getFirst(), "--redis-port=" + redisPorts.getFirst()));
        Process server = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log(0).toFile())
                .start();
        processes.add(server);
        try {
            Eventually.isTrue(
                    () -> !server.isAlive() || Files.readString(log(0)).contains("Serving"));
            runClients(6 << 20);
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void leaderAndFollowersStayAliveAndAnswerCorrectly() throws Exception {
        try (ProcessCluster cluster = ProcessCluster.in(directory.resolve("cluster"))) {
            for (int node = 0; node < 3; node++) {
                addPorts();
                List<String> options = List.of(
                        "--election-timeout=5s",
                        "--address=127.0.0.1:" + grpcPorts.getLast(),
                        "--log-address=127.0.0.1:" + FreePorts.one(),
                        "--redis-port=" + redisPorts.getLast());
                processes.add(cluster.launch(node + 1, kv(), options, log(node)));
            }
            runClients(1 << 20);
        }
    }

    /** Uses the collector of a server, which rounds large arrays up to whole regions. The thread pools grow with the processors. */
    private static List<String> kv() throws IOException, InterruptedException {
        List<String> command =
                BuiltJar.kv("-Xmx128m", "-XX:+UseG1GC", "-XX:ActiveProcessorCount=8", "-XX:+ExitOnOutOfMemoryError");
        command.remove("-XX:+UseSerialGC");
        return command;
    }

    private void addPorts() throws IOException {
        grpcPorts.add(FreePorts.one());
        redisPorts.add(FreePorts.one());
    }

    private Path log(int process) {
        return directory.resolve(process + ".log");
    }

    private void runClients(int maxValueBytes) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Socket neverReads = new Socket(InetAddress.getLoopbackAddress(), redisPorts.getFirst())) {
            try (KvClient loader = RandomClient.connect(grpcPorts.getFirst())) {
                RandomClient.loadSharedKeys(loader);
            }
            neverReads.getOutputStream().write("GET shared0\r\n".repeat(2_000).getBytes(US_ASCII));

            List<Callable<Boolean>> clients = new ArrayList<>();
            for (int i = random.nextInt(24, 48); i > 0; i--) {
                int process = random.nextInt(processes.size());
                RandomClient client = new RandomClient(
                        "own" + i + ":", new Random(random.nextLong()), maxValueBytes, processes.size() > 1);
                clients.add(() -> {
                    client.run(grpcPorts.get(process), redisPorts.get(process), Sample.of(12, 60));
                    return true;
                });
            }
            for (Future<Boolean> done : threads.invokeAll(clients)) {
                done.get();
            }
            Crowds.setAtOnce(redisPorts.getLast(), Sample.of(2_000, 3_000), random);
            Crowds.sendCompressed(grpcPorts.getLast());
            Crowds.freeze(redisPorts.getLast(), maxValueBytes);
        } catch (Exception e) {
            throw new AssertionError(logs(), e);
        }
        assertThat(processes).as(logs()).allMatch(Process::isAlive);
        assertThat(logs()).doesNotContain("java.lang.OutOfMemoryError", "OutOfDirectMemoryError", "please report");
    }

    private String logs() throws IOException {
        StringBuilder logs = new StringBuilder();
        for (int process = 0; process < processes.size(); process++) {
            logs.append(Files.readString(log(process)));
        }
        return logs.toString();
    }
}
