package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands for cluster-only features. */
@Timeout(300)
@LongTest
class ClusterStoreCommandsIT {
    /** A strong reference, because the log manager discards an unreferenced logger along with its level. */
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static ClusterNode node;

    @BeforeAll
    static void start() throws IOException {
        RATIS.setLevel(Level.OFF);
        node = startNode(directory.resolve("n1"));
    }

    private static ClusterNode startNode(Path home) throws IOException {
        Member self = member("n1");
        ClusterNode.create(home, UUID.randomUUID(), UUID.randomUUID(), self, List.of(self), RealDisk.instance());
        return ClusterNode.start(home, StoreOptions.defaults());
    }

    private static Member member(String name) throws IOException {
        return Member.newBuilder()
                .setId(name + "-000001")
                .setAddress("127.0.0.1:" + FreePorts.one())
                .setLogAddress("127.0.0.1:" + FreePorts.one())
                .build();
    }

    @AfterAll
    static void stop() throws IOException {
        node.close();
    }

    private static Run run() {
        return new Run(directory.resolve("data")).variable("KV_CONNECT", node.address());
    }

    @Test
    void putTakesAConditionAndATimeToLive() {
        Run run = run();

        assertThat(run.kv("put", "a", "1", "--if-absent", "--ttl", "10m"))
                .as(run.errors())
                .isZero();
        assertThat(run.kv("put", "a", "2", "--if-absent")).isEqualTo(1);
        assertThat(run.errors()).contains("nothing was changed: the key has version ");
        assertThat(run.kv("get", "a", "--show", "version")).isZero();
        String version = run.output().strip();
        assertThat(run.kv("put", "a", "2", "--if-version", version)).isZero();
        assertThat(run.kv("put", "a", "3", "--if-version", version)).isEqualTo(1);

        assertThat(run.kv("get", "a")).isZero();
        assertThat(run.output()).isEqualTo("2");
    }

    @Test
    void getShowsTheTimeToLive() {
        Run run = run();
        assertThat(run.kv("put", "short", "1", "--ttl", "10m")).isZero();
        assertThat(run.kv("put", "long", "1")).isZero();

        assertThat(run.kv("get", "short", "--show", "ttl")).isZero();
        assertThat(run.output()).matches("[0-9]{6}ms\n");
        assertThat(run.kv("get", "long", "--show", "ttl")).isZero();
        assertThat(run.output()).isEqualTo("forever\n");
        assertThat(run.kv("get", "none", "--show", "ttl")).isEqualTo(1);
    }

    @Test
    void aTimeWithoutAUnitIsRefused() {
        Run run = run();

        assertThat(run.kv("put", "a", "1", "--ttl", "30")).isEqualTo(2);
        assertThat(run.errors()).contains("--ttl takes a time such as 500ms, 30s, 5m, 2h or 7d, not '30'");
    }

    @Test
    void aStoreInADirectoryKnowsWhatIsAbsentButHasNoVersions() {
        Run run = new Run(directory.resolve("data"));

        assertThat(run.kv("put", "a", "1", "--if-absent")).as(run.errors()).isZero();
        assertThat(run.kv("put", "a", "2", "--if-absent")).isEqualTo(1);
        assertThat(run.errors()).contains("nothing was changed: the key already exists");
        assertThat(run.kv("put", "a", "2", "--if-version", "1")).isEqualTo(2);
        assertThat(run.errors()).contains("put --if-version needs a server or a cluster; name it with --connect");
        assertThat(run.kv("get", "a")).isZero();
        assertThat(run.output()).isEqualTo("1");
    }

    @Test
    void lockRunsACommandThatKnowsTheToken() throws IOException {
        Path token = directory.resolve("token");
        Run run = run();

        assertThat(run.kv("lock", "job", "--", "sh", "-c", "echo $KV_LOCK_TOKEN > " + token + "; exit 7"))
                .as(run.errors())
                .isEqualTo(7);

        assertThat(Files.readString(token)).matches("[1-9][0-9]*\n");
        assertThat(run.kv("get", "job")).isEqualTo(1);
    }

    @Test
    void aLostLockEndsWhatItsCommandHasStarted() throws Exception {
        Path worker = directory.resolve("worker");
        Run run = run();
        CompletableFuture<Integer> status = CompletableFuture.supplyAsync(() -> run.kv(
                "lock",
                "--ttl",
                "3s",
                "lost",
                "--",
                "sh",
                "-c",
                "trap '' TERM; echo $$ > " + worker + "; while :; do sleep 1; done"));
        Eventually.isTrue(() -> Files.exists(worker) && Files.size(worker) > 0);

        assertThat(run().kv("delete", "lost")).isZero();

        assertThat(status.get()).isEqualTo(4);
        long pid = Long.parseLong(Files.readString(worker).strip());
        assertThat(ProcessHandle.of(pid).filter(ProcessHandle::isAlive)).isEmpty();
    }

    @Test
    void aCommandThatCannotRunHasTheStatusThatShellsGive() throws IOException {
        Path text = Files.writeString(directory.resolve("text"), "no program");
        Run run = run();

        assertThat(run.kv("lock", "absent", "--", "nosuchcommand")).isEqualTo(127);
        assertThat(run.errors()).isEqualTo("kv: there is no command 'nosuchcommand'\n");
        assertThat(run.kv("lock", "absent", "--", text.toString())).isEqualTo(126);
        assertThat(run.kv("get", "absent")).isEqualTo(1);
    }

    @Test
    void aKeyWithOrdinaryDataIsNoLock() {
        Run run = run();
        assertThat(run.kv("put", "data", "Alice")).isZero();

        assertThat(run.kv("lock", "data", "--", "true")).isEqualTo(2);
        assertThat(run.errors())
                .contains("the key 'data' holds ordinary data, not a lock; choose another name: value='Alice'");
        assertThat(run.kv("elect", "data", "--value", "me")).isEqualTo(2);
    }

    /** The copied directory has the same node identity and address. */
    @Test
    void commandsForACopyOfTheDirectoryDoNotReachTheNodeThatRuns() throws IOException {
        Path copy = directory.resolve("copy");
        Path copied = Files.createDirectories(copy.resolve("n1"));
        for (String file : List.of("NODE", "LOCK")) {
            Files.copy(directory.resolve("n1").resolve(file), copied.resolve(file));
        }
        Run run = new Run(directory.resolve("data"));

        assertThat(run.kv("--data", copy.toString(), "cluster", "move-leader")).isEqualTo(4);

        assertThat(run.errors()).contains("no other node is running");
    }

    @Test
    void statusAsksTheNodesThatKvConnectNames() {
        Run run = run();

        assertThat(run.kv("cluster", "status")).as(run.errors()).isZero();

        assertThat(run.output())
                .containsPattern("n1 +" + node.address() + " +leader ")
                .contains("tolerates: 0 node failures");
    }

    @Test
    void endOfAHoldAnnouncesTheEndOfTheRollbackAndTheNodeLogsIt() throws Exception {
        List<Member> members = List.of(member("n1"), member("n2"), member("n3"));
        List<Path> homes = members.stream()
                .map(member -> directory.resolve("held").resolve(member.getId()))
                .toList();
        UUID cluster = UUID.randomUUID();
        UUID group = UUID.randomUUID();
        for (int i = 0; i < members.size(); i++) {
            ClusterNode.create(homes.get(i), cluster, group, members.get(i), members, RealDisk.instance());
        }
        // The version cannot rise before the third node has reported.
        try (ClusterNode first = ClusterNode.start(homes.get(0), StoreOptions.defaults());
                var _ = ClusterNode.start(homes.get(1), StoreOptions.defaults())) {
            Run run = run().variable("KV_CONNECT", first.address());
            assertThat(run.kv("cluster", "set", "format", "hold"))
                    .as(run::errors)
                    .isZero();
            assertThat(run.output()).contains("rollback: to 0.8.0 or later; format changes are held");
        }
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler warnings = new StreamHandler(log, new SimpleFormatter());
        warnings.setLevel(Level.WARNING);
        Logger.getLogger("").addHandler(warnings);
        try (ClusterNode upgraded = ClusterNode.start(homes.get(0), StoreOptions.defaults());
                var _ = ClusterNode.start(homes.get(1), StoreOptions.defaults());
                var _ = ClusterNode.start(homes.get(2), StoreOptions.defaults())) {
            Run run = run().variable("KV_CONNECT", upgraded.address());

            assertThat(run.kv("cluster", "set", "format", "auto"))
                    .as(run::errors)
                    .isZero();

            assertThat(run.output()).contains("the rollback to 0.8.0 ends").doesNotContain("0.8.0 or later");
            Eventually.isTrue(() -> {
                warnings.flush();
                return log.toString(Charset.defaultCharset()).contains("is now 10, which ends the rollback");
            });
            assertThat(log.toString(Charset.defaultCharset())).containsOnlyOnce("ends the rollback: " + homes.get(0));
        } finally {
            Logger.getLogger("").removeHandler(warnings);
        }
    }

    @Test
    void formatHoldAppearsInTheStatus() {
        Run run = run();

        assertThat(run.kv("cluster", "set", "format", "hold")).as(run::errors).isZero();
        try {
            assertThat(run.kv("cluster", "status")).isZero();
            assertThat(run.output()).containsPattern("rollback: to 0.9.0 or later; format changes are held");
        } finally {
            assertThat(run.kv("cluster", "set", "format", "auto")).isZero();
        }
        assertThat(run.output()).contains("format changes are automatic");
    }

    @Test
    void formatAcceptsOnlyHoldOrAuto() {
        Run run = run();

        assertThat(run.kv("cluster", "set", "format", "6")).isEqualTo(2);

        assertThat(run.errors()).contains("format is 'hold' or 'auto', not '6'");
    }

    @Test
    void checkWorksThroughTheAddressOfANode() {
        Run run = new Run(directory.resolve("data"));

        assertThat(run.kv("cluster", "check", "--connect", node.address()))
                .as(run.errors())
                .isZero();

        assertThat(run.output()).contains("All nodes have the same data: ");
    }

    @Test
    void aServerWithAStoreOfItsOwnIsNoCluster() throws IOException {
        Run run = new Run(directory.resolve("data"));
        try (KeyValueStore store =
                        StorageEngine.named("map").open(directory.resolve("served"), StoreOptions.defaults());
                KvServer server = KvServer.start(new ServedStore(store, "map"), "127.0.0.1", 0)) {
            assertThat(run.kv("cluster", "status", "--connect", server.address()))
                    .isEqualTo(4);

            assertThat(run.errors()).contains("is a standalone server, not a cluster node");
        }
    }

    @Test
    void anAddressWhereNothingAnswersIsNamed() throws IOException {
        Run run = new Run(directory.resolve("data"));
        String address = "127.0.0.1:" + FreePorts.one();

        assertThat(run.kv("cluster", "status", "--connect", address)).isEqualTo(4);

        assertThat(run.errors()).contains("no server answers at " + address);
    }

    @Test
    void whatNeedsTheNodesProcessesRefusesAnAddress() {
        Run run = new Run(directory.resolve("data"));

        assertThat(run.kv("cluster", "stop", "--connect", node.address())).isEqualTo(2);

        assertThat(run.errors()).contains("only works on a local cluster; leave out --connect");
    }

    @Test
    void aNodeThatJoinsNeedsANameOfItsOwn() throws IOException {
        Run run = new Run(directory.resolve("second"));
        String address = "127.0.0.1:" + FreePorts.one();

        assertThat(run.kv("node", "--join", node.address(), "--name", "n1", "--address", address))
                .isEqualTo(2);

        assertThat(run.errors()).contains("the cluster has a node n1 already");
    }

    @Test
    void aNodeThatWasNotStartedForExperimentsRefusesToBeCutOff() {
        try (NodeClient client = new NodeClient(node.address())) {
            assertThatThrownBy(() -> client.cutOff(List.of("n1-000001")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("fault injection is disabled");
        }
    }

    @Test
    void exportDoesNotOmitTheKeysOfTheEtcdApiUnlessAsked() throws IOException {
        try (ClusterNode own = startNode(directory.resolve("etcd"))) {
            Run run = run().variable("KV_CONNECT", own.address());
            run.kv("put", "a", "1");
            assertThat(run.kv("etcd", "enable")).as(run::errors).isZero();

            assertThat(run.kv("export", "-")).isEqualTo(2);
            assertThat(run.errors()).contains("kv backup", "--without-etcd");
            assertThat(run.kv("export", "-", "--without-etcd")).isZero();
            assertThat(run.output()).isEqualTo("{\"key\":\"a\",\"value\":\"1\"}\n");
        }
    }

    @Test
    void exportAndImportKeepTimesToLive() {
        Run run = run();
        run.kv("put", "session", "Bo", "--ttl", "10m");
        run.kv("put", "settled", "Ann");
        run.kv("export", "-");
        byte[] exported = run.outputBytes();
        assertThat(run.output()).containsPattern("\\{\"key\":\"session\",\"value\":\"Bo\",\"expires_at_ms\":\\d{13}}");

        run.kv("delete", "session", "settled");
        assertThat(run.input(exported).kv("import", "-")).as(run.errors()).isZero();

        run.kv("get", "session", "--show", "ttl");
        assertThat(run.output()).isNotEqualTo("forever\n");
        run.kv("get", "settled", "--show", "ttl");
        assertThat(run.output()).isEqualTo("forever\n");
    }
}
