package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalNode;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.integration.SmallFileSystem;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.link.Authentication;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.ports.FreePorts;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * A cluster operated as documented: real processes, started and killed with {@code kv}. All tests share it and leave it
 * with three healthy nodes.
 */
@Timeout(600)
class ClusterIT {
    /** The size of the port range: client ports at its start, Raft ports at its end. */
    private static final int PORTS = 210;

    private static final int MEBIBYTES = 64;
    private static final int VALUE_BYTES = 100_000;
    private static final int QUESTIONS = 50;

    @TempDir
    private static Path directory;

    private static int port;
    private static LocalCluster cluster;

    /** The second node's file system; {@code null} if none can be mounted. */
    private static @Nullable SmallFileSystem disk;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        port = FreePorts.firstOf(PORTS);
        cluster = new LocalCluster(directory.resolve("cluster"), NodeProcesses.ofThisProgram());
        disk = SmallFileSystem.tryMount(Files.createDirectories(directory.resolve("cluster/n2")), MEBIBYTES)
                .orElse(null); // the test that needs this disk reports the skip

        assertThat(kv("cluster", "start", "--port", Integer.toString(port)).out())
                .startsWith(
                        "🚀 Cluster of 3 nodes ready: " + address(1) + ", " + address(2) + ", " + address(3) + "\n");
    }

    /** Also runs if the cluster did not start. */
    @AfterAll
    @SuppressWarnings("try")
    static void stop() throws IOException, InterruptedException {
        try (SmallFileSystem after = disk) {
            cluster.stop(cluster.nodes());
        }
    }

    @Test
    @GateTest
    void aClusterAnswersWhenOneOfItsNodesIsKilledAndReplaced() throws Exception {
        answer("--connect", address(1), "put", "user:1", "{\"name\":\"Alice\"}");

        assertThat(kv("cluster", "kill", "1").status()).isZero();

        assertThat(answer("--connect", address(2), "get", "user:1")).isEqualTo("{\"name\":\"Alice\"}");
        KvProcess.Ended status = kv("cluster", "status");
        assertThat(status.status()).isEqualTo(4);
        assertThat(status.err()).contains("n1 is not running; start it with 'kv cluster restart n1'");

        assertThat(answer("cluster", "replace", "1")).isEqualTo("✅ n1 was replaced and has caught up\n");
        assertThat(answer("--connect", address(1), "get", "user:1")).isEqualTo("{\"name\":\"Alice\"}");
    }

    /** Flight Recorder and the JMX server would each slow down every start. */
    @Test
    @LongTest
    void aNodeLoadsNoToolsThatNobodyAskedFor() throws Exception {
        String program = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String node = Long.toString(cluster.node("2").pid().orElseThrow());
        Process jcmd = new ProcessBuilder(program, node, "VM.class_hierarchy").start();

        String classes = new String(jcmd.getInputStream().readAllBytes(), UTF_8);

        assertThat(classes.contains("kvstore.cluster.node.ClusterNode")).isTrue(); // jcmd listed the classes
        assertThat(classes.contains("jdk.jfr.internal.PlatformEventType")).isFalse();
        assertThat(classes.contains("com.sun.jmx.mbeanserver.JmxMBeanServer")).isFalse();
    }

    @Test
    @LongTest
    void aNodeThatCannotStartLeavesTheOthersRunning() throws Exception {
        assertThat(kv("cluster", "stop").status()).isZero();
        try (ServerSocket other = new ServerSocket(port + 1, 1, InetAddress.getLoopbackAddress())) {
            KvProcess.Ended started = kv("cluster", "start");

            assertThat(started.status())
                    .as("port %s is taken", other.getLocalPort())
                    .isEqualTo(4);
            assertThat(started.err())
                    .contains("n2 did not start: ", "'kv cluster restart n2'", "'kv cluster replace n2'")
                    .doesNotContain("Exception");
            assertThat(cluster.node("n1").pid()).isPresent();
            assertThat(cluster.node("n3").pid()).isPresent();
        }
        assertThat(answer("cluster", "restart", "2")).isEqualTo("✅ n2 started\n");
    }

    @Test
    @LongTest
    void aNodeThatIsStartedAloneWaitsForTheOthers() throws Exception {
        assertThat(kv("cluster", "stop").status()).isZero();

        KvProcess.Ended alone = kv("cluster", "restart", "1");

        assertThat(alone.status()).as(alone.err()).isZero();
        assertThat(alone.err())
                .contains("requests block until a quorum is running; 'kv cluster restart' also starts n2, n3");
        assertThat(answer("cluster", "restart")).isEqualTo("✅ n2, n3 started\n");
    }

    @Test
    @LongTest
    void aRestartDoesNotWaitForANodeThatIsPaused() throws Exception {
        answer("cluster", "pause", "2");
        answer("cluster", "kill", "1");
        answer("cluster", "kill", "3");

        KvProcess.Ended alone = kv("cluster", "restart", "1");

        assertThat(alone.status()).as(alone.err()).isZero();
        assertThat(alone.err())
                .contains("resume it with 'kv cluster resume n2'", "'kv cluster restart' also starts n3");
        answer("cluster", "resume", "2");
        answer("cluster", "restart");
    }

    @Test
    @LongTest
    void aStartWakesANodeThatIsPaused() throws Exception {
        answer("cluster", "pause", "2");

        assertThat(answer("cluster", "start")).contains("Cluster of 3 nodes ready");

        assertThat(cluster.node("n2").isPaused()).isFalse();
    }

    @Test
    void restartOfTheRunningLeaderReplacesNothing() throws Exception {
        LocalNode leader = Eventually.present(ClusterIT::leader);
        String id = leader.self().getId();

        assertThat(answer("cluster", "restart", "leader")).endsWith(" is already running\n");

        assertThat(cluster.node(leader.name()).self().getId()).isEqualTo(id);
    }

    /** Fills the leader's disk, because the leader is the node that votes again when its disk is already full. */
    @Test
    @LongTest
    void whenADiskIsFullTheOthersGoOnAndTheNodeCatchesUpWhenThereIsRoom() throws Exception {
        SmallFileSystem small = disk;
        if (small == null) {
            throw new TestAbortedException("no tmpfs can be mounted");
        }
        LocalNode full = cluster.node("n2");
        ProcessHandle process = ProcessHandle.of(full.pid().orElseThrow()).orElseThrow();
        try (KvClient client = client(cluster.nodes())) {
            answer("cluster", "move-leader", "2");
            small.leavePages(1);

            int written = 0;
            while (process.isAlive()) {
                client.put(bytes("full/" + written), new byte[VALUE_BYTES]);
                written++;
            }
            assertThat(Files.readString(full.log()))
                    .contains("its disk failed or is full; check the disk and its free space, and start it again");
            client.put(bytes("full/" + written), new byte[VALUE_BYTES]);
        }

        small.makeRoom();
        process.onExit().get(1, TimeUnit.MINUTES);
        assertThat(answer("cluster", "restart", "2")).isEqualTo("✅ n2 started\n");
        assertThat(answer("cluster", "check")).startsWith("✅ All nodes have the same data: ");
    }

    @Test
    @LongTest
    void nodesThatAreCutOffFromEachOtherAreShownUntilTheyAreHealed() throws Exception {
        assertThat(answer("cluster", "cut", "2", "3")).startsWith("✅ n2 and n3 are partitioned from each other");
        assertThat(kv("cluster", "status").err())
                .contains("n2 and n3 are partitioned from each other; 'kv cluster heal' reconnects them");

        assertThat(answer("cluster", "heal")).isEqualTo("✅ All network partitions are healed\n");
    }

    /** After resuming, the node briefly still considers itself leader, and has stale data. */
    @Test
    @LongTest
    void aLeaderThatWasAsleepDoesNotAnswerWithWhatItKnewBefore() throws Exception {
        LocalNode asleep = Eventually.present(ClusterIT::leader);
        put("asleep", "old", cluster.nodes());
        cluster.pause(asleep);
        put("asleep", "new", othersThan(asleep));
        try (StoreConnection direct = StoreConnection.open(
                asleep.address(), Authentication.asNodeTo(asleep.self().getId()))) {
            List<CompletableFuture<Reply>> answers = new ArrayList<>();
            answers.add(ask(direct)); // queued, so the node sees this request first when it resumes

            cluster.resume(asleep);
            for (int i = 0; i < QUESTIONS; i++) {
                answers.add(ask(direct));
                answers.get(i).get(60, TimeUnit.SECONDS);
            }

            assertThat(answers)
                    .extracting(CompletableFuture::join)
                    .allSatisfy(answer -> assertThat(answer.getFailure().getReason() == Failure.Reason.UNAVAILABLE
                                    || answer.getFound()
                                            .getValue()
                                            .toStringUtf8()
                                            .equals("new"))
                            .as("%s", answer)
                            .isTrue());
        }
    }

    private static Optional<LocalNode> leader() {
        try {
            return Optional.of(cluster.node("leader"));
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /** Marks the request as forwarded, so that the node either serves it itself or fails. */
    private static CompletableFuture<Reply> ask(StoreConnection node) {
        Request get = Request.newBuilder()
                .setForwarded(true)
                .setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8("asleep")))
                .build();
        return node.ask(get);
    }

    private static List<LocalNode> othersThan(LocalNode node) throws IOException {
        return cluster.nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    private static KvClient client(List<LocalNode> nodes) throws IOException {
        return KvClient.connect(nodes.stream().map(LocalNode::address).collect(Collectors.joining(",")));
    }

    private static void put(String key, String value, List<LocalNode> nodes) throws IOException {
        try (KvClient client = client(nodes)) {
            client.put(bytes(key), bytes(value));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String address(int node) {
        return "127.0.0.1:" + (port + node - 1);
    }

    /** Retries a command until it succeeds, because a busy node may time out. */
    private static String answer(String... arguments) throws Exception {
        AtomicReference<String> error = new AtomicReference<>();
        return Eventually.present(
                () -> {
                    KvProcess.Ended ended = kv(arguments);
                    error.set(ended.err());
                    return ended.status() == 0 ? Optional.of(ended.out()) : Optional.empty();
                },
                () -> "kv " + String.join(" ", arguments) + " says: " + error);
    }

    /**
     * Runs {@code kv} with the C2 compiler disabled. The nodes inherit the setting, since they exit before C2 would pay
     * off.
     */
    private static KvProcess.Ended kv(String... arguments) throws IOException, InterruptedException {
        return new KvProcess(directory)
                .variable("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1")
                .kv(arguments);
    }
}
