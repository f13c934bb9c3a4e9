package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.WriteBatch;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalNode;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.KvClient;
import kvstore.nodes.ExplainedFailure;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade from the previous release, 0.8.0, and the rollback to it. */
@LongTest
@Timeout(900)
class RollingUpgradeIT {
    /** Where integration-tests/build-released puts the released programs. */
    private static final Path RELEASES = Path.of(System.getProperty("user.home"), ".cache/kvstore/released");

    private static final Path TODAY = Path.of("../cli/target/kv.jar").toAbsolutePath();

    /** How long a client retries a request. An election may be slow on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final int PORTS = 210;

    /** Keys without hash tags, in several shards. */
    private static final List<String> KEYS =
            IntStream.range(0, 30).mapToObj(number -> "key" + number).toList();

    @TempDir
    private Path directory;

    private final List<Process> started = new ArrayList<>();

    @Test
    void noRequestFailsAndNothingIsLostOnTheWayThereAndBack() throws Exception {
        Path released = releasedJar();
        LocalCluster cluster = beginWithTheReleasedProgram(released);
        String addresses = cluster.nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));
        try (KvClient client = KvClient.connect(addresses, TIMEOUT);
                CountingLoad load = new CountingLoad(client)) {
            assertThat(kv(released, "cluster", "set", "format", "hold")).contains("format changes are held");
            replaceAll(TODAY, () -> {
                load.awaitMore();
                assertThat(kv(TODAY, "cluster", "set", "format", "hold")).contains("format changes are held");
            });
            assertThat(status(TODAY)).contains("rollback: to 0.8.0 or later; format changes are held");
            assertRenameWorks(cluster.node("n1"));
            assertThat(kv(TODAY, "etcd", "enable")).contains("is enabled");

            replaceAll(released, load::awaitMore);

            assertThat(status(released)).contains("rollback: to 0.8.0 or later");
            System.out.println("a rolling upgrade and the way back: " + load.stopAndCheck());
            assertThat(Set.copyOf(cluster.checksums())).hasSize(1);
        } catch (Exception | AssertionError e) {
            throw ExplainedFailure.of(e, cluster.nodes());
        }
    }

    @Test
    void releasedProgramRefusesANodeOnceTheVersionHasRisen() throws Exception {
        Path released = releasedJar();
        LocalCluster cluster = beginWithTheReleasedProgram(released);
        replaceAll(TODAY, () -> {});
        LocalNode node = cluster.node("n1");

        Eventually.isTrue(
                () -> Files.readString(node.directory().resolve("NODE")).startsWith("kvstore node format 9"));

        assertThat(status(TODAY)).contains("rollback: to 0.9.0 or later");
        stop(node);
        assertThat(start(node, released).waitFor()).isNotZero();
    }

    @Test
    void shardsOfBothReleasesWriteAndBackUpTogether() throws Exception {
        Path released = releasedJar();
        LocalCluster cluster = beginWithTheReleasedProgram(released, "4");
        try {
            assertThat(kv(released, "cluster", "balance")).contains("The cluster is balanced");
            for (String name : List.of("n1", "n2")) {
                replace(cluster.node(name), TODAY, () -> {});
            }

            for (String name : List.of("n4", "n1")) {
                writeAcrossShards(cluster.node(name), name);
                assertThat(redis(cluster.node("n3"), "MGET " + String.join(" ", KEYS)))
                        .containsOnly(name);
                assertRenameWorks(cluster.node(name));
            }
            for (Path program : List.of(released, TODAY)) {
                assertThat(kv(program, "backup", directory.resolve("backups").toString()))
                        .contains("backup verified")
                        .doesNotContain("warning");
            }
        } catch (Exception | AssertionError e) {
            throw ExplainedFailure.of(e, cluster.nodes());
        }
    }

    /** Retries until all nodes respond, because the command's short timeout can expire on a busy machine. */
    private String status(Path jar) throws Exception {
        return Eventually.present(
                () -> Optional.of(kv(jar, "cluster", "status")).filter(output -> output.contains("tolerates: 1 ")));
    }

    private static void assertRenameWorks(LocalNode node) throws Exception {
        assertThat(redis(node, "SET {tag}old value EX 100000")).containsExactly("OK");
        assertThat(redis(node, "RENAME {tag}old {tag}new")).containsExactly("OK");
        assertThat(redis(node, "GETDEL {tag}new")).containsExactly("value");
    }

    private static List<String> redis(LocalNode node, String command) throws Exception {
        Eventually.isTrue(
                () -> !node.status().map(NodeStatus::getRedisAddress).orElse("").isEmpty());
        return RedisCall.send(node, command);
    }

    private static void writeAcrossShards(LocalNode node, String value) throws IOException {
        WriteBatch batch = new WriteBatch();
        KEYS.forEach(key -> batch.put(key.getBytes(UTF_8), value.getBytes(UTF_8)));
        try (KvClient client = KvClient.connect(node.address(), TIMEOUT)) {
            client.write(batch);
        }
    }

    /** Runs a command against the cluster, and returns its output. */
    private String kv(Path jar, String... arguments) throws Exception {
        Path log = Files.createTempFile(directory, "kv", ".log");
        List<String> line = new ArrayList<>(List.of(arguments));
        line.addAll(List.of(
                "--connect",
                new LocalCluster(nodes(), program(TODAY))
                        .nodes().stream().map(LocalNode::address).collect(Collectors.joining(","))));
        program(jar).start(line, log).waitFor();
        return Files.readString(log);
    }

    private static Path releasedJar() {
        Path released = RELEASES.resolve("07f1f14c.jar");
        if (!Files.exists(released)) {
            Programs.skip(
                    "the rolling upgrade", "there is no " + released + "; integration-tests/install-tools builds it");
        }
        return released;
    }

    /** The clients of a rolling upgrade. */
    private interface Load {
        /** Returns after further writes have been acknowledged. */
        void awaitMore() throws Exception;
    }

    /** Starts a cluster with the released program, which also creates the node directories. */
    private LocalCluster beginWithTheReleasedProgram(Path released, String... options) throws Exception {
        String port = Integer.toString(FreePorts.firstOf(PORTS));
        Path log = directory.resolve("start.log");
        String forTheNodes = "JDK_JAVA_OPTIONS=" + String.join(" ", ShortLivedJvm.OPTIONS);
        List<String> command = new ArrayList<>(List.of("env", forTheNodes));
        command.addAll(command(released));
        List<String> arguments =
                new ArrayList<>(List.of("cluster", "start", "--data", nodes().toString(), "--port", port));
        arguments.addAll(List.of(options));
        Process start = new NodeProcesses(command).start(arguments, log);
        assertThat(start.waitFor()).as(Files.readString(log)).isZero();
        return new LocalCluster(nodes(), program(released));
    }

    /**
     * Replaces a follower first, so that it follows a leader of the other version. Then stops the leader while it still
     * leads.
     */
    private void replaceAll(Path jar, Load load) throws Exception {
        LocalCluster cluster = new LocalCluster(nodes(), program(jar));
        LocalNode leader = Eventually.present(() -> cluster.nodes().stream()
                .filter(node -> node.status()
                        .filter(status -> status.getGroups(0).getRole() == GroupStatus.Role.LEADER)
                        .isPresent())
                .findFirst());
        List<LocalNode> others =
                cluster.nodes().stream().filter(node -> !node.equals(leader)).toList();
        for (LocalNode node : List.of(others.get(0), leader, others.get(1))) {
            replace(node, jar, load);
        }
    }

    private void replace(LocalNode node, Path jar, Load load) throws Exception {
        stop(node);
        load.awaitMore(); // the stopped node misses writes and must catch up
        awaitCaughtUp(node, start(node, jar), new LocalCluster(nodes(), program(jar)));
        load.awaitMore();
    }

    private static void stop(LocalNode node) throws Exception {
        ProcessHandle process = ProcessHandle.of(node.pid().orElseThrow()).orElseThrow();
        NodeProcesses.signal("TERM", process);
        NodeProcesses.awaitEnd(process, TIMEOUT.toSeconds());
    }

    private Process start(LocalNode node, Path jar) throws IOException {
        Process process =
                program(jar).start(List.of("node", "--data", node.directory().toString()), node.log());
        started.add(process);
        return process;
    }

    private static void awaitCaughtUp(LocalNode node, Process process, LocalCluster cluster) throws Exception {
        long committed = cluster.nodes().stream()
                .flatMap(any -> any.status().stream())
                .mapToLong(status -> status.getGroups(0).getCommitted())
                .max()
                .orElse(0);
        Eventually.isTrue(() -> {
            assertThat(process.isAlive()).as("%s runs", node.name()).isTrue();
            return node.status()
                    .filter(status ->
                            status.getGroupsCount() > 0 && status.getGroups(0).getApplied() >= committed)
                    .isPresent();
        });
    }

    private static NodeProcesses program(Path jar) {
        return new NodeProcesses(command(jar));
    }

    private static List<String> command(Path jar) {
        return ShortLivedJvm.command(
                "-Xmx256m", "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4", "-jar", jar.toString());
    }

    private Path nodes() {
        return directory.resolve("cluster");
    }

    @AfterEach
    void killTheNodes() throws IOException, InterruptedException {
        started.forEach(process -> process.destroyForcibly().onExit().join());
        LocalCluster cluster = new LocalCluster(nodes(), program(TODAY));
        for (LocalNode node : cluster.nodes()) {
            if (node.pid().isPresent()) {
                cluster.kill(node);
            }
        }
    }
}
