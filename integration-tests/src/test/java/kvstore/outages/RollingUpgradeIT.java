package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.cli.cluster.LocalCluster;
import kvstore.cli.cluster.LocalNode;
import kvstore.cli.cluster.NodeProcesses;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.state.ClusterFeature;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;
import kvstore.net.CrossSlotException;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolling upgrade of three nodes from a released version to the current one, followed by a rolling downgrade. */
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
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @ParameterizedTest
    @ValueSource(strings = {"327ff945", "ffe21a13", "fde75ba2", "57d7f7fc", "faab44a9", "baea370a"})
    void noRequestFailsAndNothingIsLostOnTheWayThereAndBack(String commit) throws Exception {
        Path released = jarOf(commit);
        LocalCluster cluster = beginWithTheReleasedProgram(released);
        String addresses = cluster.nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));

        try (KvClient client = KvClient.connect(addresses, TIMEOUT);
                CountingLoad load = new CountingLoad(client)) {
            load.awaitMore();
            replaceAll(TODAY, load::awaitMore);
            replaceAll(released, load::awaitMore);

            System.out.println("a rolling upgrade and the way back: " + load.stopAndCheck());
            assertThat(Set.copyOf(cluster.checksums())).hasSize(1);
        } catch (Exception | AssertionError e) {
            throw ExplainedFailure.of(e, cluster.nodes());
        }
    }

    /** Of these releases, only 0.3.0 supports the format that {@code RENAME} needs, and so can return after the hold. */
    @ParameterizedTest
    @CsvSource({"ffe21a13, hold, 0.2.0-SNAPSHOT", "fde75ba2, auto, 0.3.0"})
    void clientsCannotEndARollbackWhileTheFormatIsHeld(String commit, String finalMode, String oldestRelease)
            throws Exception {
        Path released = jarOf(commit);
        LocalCluster cluster = beginWithTheReleasedProgram(released);
        String addresses = cluster.nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));
        try (KvClient client = KvClient.connect(addresses, TIMEOUT);
                CountingLoad load = new CountingLoad(client)) {
            assertThat(kv("cluster", "set", "format", "hold")).contains("upgrade one node first");
            for (String name : List.of("n3", "n2", "n1")) {
                replace(cluster.node(name), TODAY, load::awaitMore);
                if (name.equals("n3")) { // through n1, which does not know the hold
                    assertThat(kv("cluster", "set", "format", "hold")).contains("format changes are held");
                }
                assertRenameWorks(cluster.node(name));
            }
            assertThat(kv("cluster", "set", "disk-warn", "1%")).contains("n3 holds format changes");
            assertThat(status()).contains("rollback: to " + ClusterFeature.BASE_RELEASE, "held only by n3");

            assertThat(kv("cluster", "set", "format", finalMode)).startsWith("rollback:");
            Eventually.isTrue(() -> {
                assertRenameWorks(cluster.node("n1"));
                return status().contains("rollback: to " + oldestRelease);
            });
            replaceAll(released, load::awaitMore);

            System.out.println("a rolling upgrade with a hold, and the way back: " + load.stopAndCheck());
            assertThat(Set.copyOf(cluster.checksums())).hasSize(1);
        } catch (Exception | AssertionError e) {
            throw ExplainedFailure.of(e, cluster.nodes());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"57d7f7fc", "faab44a9", "baea370a"})
    void releaseWithTheHoldCanReturnAfterTheFormatIsRaised(String commit) throws Exception {
        Path released = jarOf(commit);
        LocalCluster cluster = beginWithTheReleasedProgram(released);
        String addresses = cluster.nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));
        try (KvClient client = KvClient.connect(addresses, TIMEOUT);
                CountingLoad load = new CountingLoad(client)) {
            assertThat(kv("cluster", "set", "format", "hold")).contains("format changes are held");
            replaceAll(TODAY, load::awaitMore);
            assertRenameWorks(cluster.node("n1"));
            assertThat(status()).contains("rollback: to " + ClusterFeature.BASE_RELEASE, "format changes are held");

            assertThat(kv("cluster", "set", "format", "auto")).startsWith("rollback:");
            Eventually.isTrue(() -> {
                assertRenameWorks(cluster.node("n1"));
                return status().contains("rollback: to 0.3.0");
            });
            replaceAll(released, load::awaitMore);

            assertThat(status()).doesNotContain("disagrees about the members");
            replaceAll(TODAY, load::awaitMore); // with the files that the released program has rewritten

            System.out.println("a rollback with the newest format, and a second upgrade: " + load.stopAndCheck());
            assertThat(status()).doesNotContain("disagrees about the members");
            assertThat(Set.copyOf(cluster.checksums())).hasSize(1);
        } catch (Exception | AssertionError e) {
            throw ExplainedFailure.of(e, cluster.nodes());
        }
    }

    /** Retries until all nodes respond, because the command's short timeout can expire on a busy machine. */
    private String status() throws Exception {
        return Eventually.present(
                () -> Optional.of(kv("cluster", "status")).filter(output -> output.contains("tolerates: 1 ")));
    }

    private static void assertRenameWorks(LocalNode node) throws Exception {
        assertThat(redis(node, "SET {tag}old value EX 100000")).containsExactly("OK");
        assertThat(redis(node, "RENAME {tag}old {tag}new")).containsExactly("OK");
        assertThat(redis(node, "GETDEL {tag}new")).containsExactly("value");
    }

    @Test
    void etcdReplicasAgreeAcrossVersionsAndKeepTheirKeysThroughTheFormatUpgrade() throws Exception {
        Path released = jarOf("ffe21a13");
        LocalCluster cluster = beginWithTheReleasedProgram(released, "--etcd-port", "" + FreePorts.firstOf(3));
        try {
            assertThat(kv("etcd", "upgrade")).contains("runs an older release");
            replaceAll(TODAY, () -> {
                for (int i = 0; i < 10; i++) {
                    etcd(cluster, "put", "{'key': 'a2V5', 'value': 'a2VwdA=='}");
                }
                etcd(cluster, "put", "{'key': 'Z29uZQ=='}");
                etcd(cluster, "deleterange", "{'key': 'Z29uZQ=='}");
            });
            assertThat(Set.copyOf(cluster.checksums())).hasSize(1);
            assertThat(kv("cluster", "set", "etcd-txn-ops", "256")).contains("run 'kv etcd upgrade' first");

            assertThat(kv("etcd", "upgrade")).contains("has its newest format");

            assertThat(kv("cluster", "set", "etcd-txn-ops", "256")).contains("etcd-txn-ops 256");
            assertThat(etcd(cluster, "range", "{'key': 'AA==', 'range_end': 'AA=='}"))
                    .contains("a2VwdA==")
                    .doesNotContain("Z29uZQ==");
            assertThat(Set.copyOf(cluster.checksums())).hasSize(1);
        } catch (Exception | AssertionError e) {
            throw ExplainedFailure.of(e, cluster.nodes());
        }
    }

    @Test
    void writesAcrossShardsAreRejectedUntilTheLastNodeIsUpgraded() throws Exception {
        Path released = jarOf("ffe21a13");
        LocalCluster cluster = beginWithTheReleasedProgram(released, "4");
        try {
            assertThat(kv("cluster", "balance")).contains("The cluster is balanced");
            LocalNode old = cluster.node("n4");
            LocalNode upgraded = cluster.node("n1");
            for (LocalNode node : List.of(upgraded, cluster.node("n2"))) {
                stop(node);
                awaitCaughtUp(node, start(node, TODAY), cluster);
            }
            assertReleasedCommandsWork(upgraded);
            assertReleasedCommandsWork(old);
            LocalNode third = cluster.node("n3");
            stop(third);
            awaitCaughtUp(third, start(third, TODAY), cluster);
            assertThatThrownBy(() -> writeAcrossShards(upgraded))
                    .isInstanceOf(CrossSlotException.class)
                    .hasMessageContaining("n4 runs an older release");
            assertThat(kv("backup", directory.resolve("backups").toString()))
                    .contains("the shards were not backed up at one instant", "backup verified");

            stop(old);
            awaitCaughtUp(old, start(old, TODAY), cluster);
            writeAcrossShards(upgraded);

            assertThat(redis(old, "MGET " + String.join(" ", KEYS))).containsOnly("batch");
            assertThat(kv("backup", directory.resolve("backups").toString()))
                    .contains("backup verified")
                    .doesNotContain("warning");
            Eventually.isTrue(() ->
                    NodeIdentity.read(old.directory(), RealDisk.instance()).format()
                            == ClusterFeature.TWO_PHASE_COMMIT.nodeFormat());
            stop(old);
            assertThat(start(old, released).waitFor()).isNotZero();
            assertThat(old.log())
                    .content()
                    .contains("has node format version " + ClusterFeature.TWO_PHASE_COMMIT.nodeFormat());
        } catch (Exception | AssertionError e) {
            throw ExplainedFailure.of(e, cluster.nodes());
        }
    }

    private static void assertReleasedCommandsWork(LocalNode node) throws Exception {
        try (KvClient client = KvClient.connect(node.address(), TIMEOUT)) {
            for (String key : KEYS) {
                client.put(key.getBytes(UTF_8), key.getBytes(UTF_8));
            }
            try (Snapshot snapshot = client.snapshot()) {
                for (String key : KEYS) {
                    assertThat(snapshot.get(key.getBytes(UTF_8)))
                            .asString(UTF_8)
                            .isEqualTo(key);
                }
            }
        }
        assertThat(redis(node, "MGET " + String.join(" ", KEYS))).isEqualTo(KEYS);
        assertThat(redis(node, "DEL " + String.join(" ", KEYS))).containsExactly("" + KEYS.size());
        assertThat(redis(node, "SET {tag}old value")).containsExactly("OK");
        assertThat(redis(node, "RENAME {tag}old {tag}new")).containsExactly("OK");
        assertThat(redis(node, "MGET {tag}old {tag}new")).containsExactly("nil", "value");
    }

    private static List<String> redis(LocalNode node, String command) throws Exception {
        Eventually.isTrue(
                () -> !node.status().map(NodeStatus::getRedisAddress).orElse("").isEmpty());
        return RedisCall.send(node, command);
    }

    private static void writeAcrossShards(LocalNode node) throws IOException {
        WriteBatch batch = new WriteBatch();
        KEYS.forEach(key -> batch.put(key.getBytes(UTF_8), "batch".getBytes(UTF_8)));
        try (KvClient client = KvClient.connect(node.address(), TIMEOUT)) {
            client.write(batch);
        }
    }

    /** Runs a command against the cluster, and returns its output. */
    private String kv(String... arguments) throws Exception {
        Path log = Files.createTempFile(directory, "kv", ".log");
        List<String> line = new ArrayList<>(List.of(arguments));
        line.addAll(List.of(
                "--connect",
                new LocalCluster(nodes(), program(TODAY)).nodes().get(0).address()));
        program(TODAY).start(line, log).waitFor();
        return Files.readString(log);
    }

    /** Calls a method of etcd's KV service on a running node until it succeeds, and returns the response. */
    private String etcd(LocalCluster cluster, String method, String json) throws Exception {
        return Eventually.present(() -> {
            for (LocalNode node : cluster.nodes()) {
                String url = node.status().map(NodeStatus::getEtcdUrl).orElse("");
                if (!url.isEmpty()) {
                    HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/v3/kv/" + method))
                            .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                            .build();
                    return Optional.of(http.send(request, HttpResponse.BodyHandlers.ofString()))
                            .filter(response -> response.statusCode() == 200)
                            .map(HttpResponse::body);
                }
            }
            return Optional.empty();
        });
    }

    private static Path jarOf(String commit) {
        Path released = RELEASES.resolve(commit + ".jar");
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
