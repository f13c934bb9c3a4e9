package kvstore.admin;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.admin.cluster.PersistentOption;
import kvstore.cli.JsonLog;
import kvstore.cli.Kv;
import kvstore.cli.Run;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Login;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The rule that a node remembers its options until they are changed explicitly, tested with real restarts. */
@Timeout(600)
class NodeOptionsIT {
    /** The options that are not remembered, each with the reason. */
    private static final Map<String, String> EXCEPTIONS = Map.ofEntries(
            entry("--insecure", "turns a protection off"),
            entry("--plain-too", "turns a protection off; a restart without it completes the migration to TLS"),
            entry("--experiments", "turns a protection off: it lets a client partition the node"),
            entry("--cut-off", "an injected fault must not outlast its experiment"),
            entry("--new", "a one-time action, whose result is the node's identity"),
            entry("--for-restore", "a one-time action; the cluster replicates its restore phase instead"),
            entry("--join", "a one-time action; the node records the current members instead"),
            entry("--replaces", "a one-time action; repeating it could remove a later node of that name"),
            entry("--without", "a one-time action that overrides the quorum"),
            entry("--reset", "removes remembered options"),
            entry("--no-certs", "removes a remembered option"),
            entry("--no-redis", "removes a remembered option"),
            entry("--no-http", "removes a remembered option"),
            entry("--no-etcd", "removes a remembered option"),
            entry("--data", "locates the remembered options"),
            entry("--check", "starts no node"),
            entry("--help", "starts no node"),
            entry("--version", "starts no node"),
            entry("--plain", "formats the terminal output of one command"),
            entry("--verbose", "formats the error of one command"),
            entry("--engine", "has no effect: a node always uses leveled"),
            entry("--durability", "has no effect: a node always fsyncs its Raft log"),
            entry("--create", "has no effect: it applies to a standalone store"),
            entry("--user", "has no effect: a node authenticates with its certificate"),
            entry("--connect", "rejected: it applies to clients"),
            entry("--sharded", "rejected: it applies to clients"),
            entry("--mine", "rejected: a node does not run a student's engine"));

    @TempDir
    private Path directory;

    private int port;
    private Thread node = new Thread(() -> {});

    /** Returns a value other than the default for each remembered option. */
    private Map<String, Object> remembered() {
        return Map.ofEntries(
                entry("--name", "oslo"),
                entry("--address", address(0)),
                entry("--log-address", address(1)),
                entry("--listen", "127.0.0.1"),
                entry("--redis-port", port + 2),
                entry("--http-port", port + 3),
                entry("--etcd-port", port + 4),
                entry("--certs", directory.resolve("certs/127.0.0.1")),
                entry("--etcd-client-ca", directory.resolve("certs/admin/ca.crt")),
                entry("--zone", "north"),
                entry("--election-timeout", "600ms"),
                entry("--log", "json"),
                entry("--memtable-size", "2MB"),
                entry("--cache-size", "3MB"),
                entry("--compression", "none"),
                entry("--compaction", "tiered"));
    }

    @BeforeEach
    void choosePorts() throws IOException {
        port = FreePorts.firstOf(210);
    }

    @AfterEach
    void stop() throws InterruptedException {
        node.interrupt();
        node.join();
        System.clearProperty(JsonLog.PROPERTY);
    }

    @Test
    void everyOptionIsRememberedOrHasAReason() {
        Environment environment = new Environment(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), System.err, Map.of(), Terminals.none());
        CommandLine kv = Kv.commandLine(new CommandContext(environment, new StoreFlags(environment)));
        List<OptionSpec> options = Objects.requireNonNull(kv.getSubcommands().get("node"))
                .getCommandSpec()
                .options();

        assertThat(options.stream().map(OptionSpec::longestName))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(remembered().keySet().stream(), EXCEPTIONS.keySet().stream())
                                .toList());
    }

    @Test
    @LongTest
    void restartKeepsEveryOptionButNoDisabledProtection() throws Exception {
        assertThat(startWithEveryOption("--plain-too", "--insecure")).contains("--plain-too --insecure");

        String log = start();

        remembered()
                .forEach((flag, value) ->
                        assertThat(log).contains((flag.equals("--name") ? "node" : flag) + " " + value));
        assertThat(log).startsWith("{").doesNotContain("--plain-too", "--insecure");
        try (NodeClient client = new NodeClient(address(0), Login.certificates(directory.resolve("certs/admin")))) {
            Eventually.isTrue(() -> client.status(Duration.ofMinutes(1)).hasEtcdClientCas());
            NodeStatus status = client.status(Duration.ofMinutes(1));
            assertThat(List.of(
                            status.getLogAddress(),
                            status.getRedisAddress(),
                            status.getHttpAddress(),
                            status.getEtcdUrl(),
                            status.getZone()))
                    .containsExactly(address(1), address(2), address(3), "https://" + address(4), "north");
            assertThat(status.getEtcdClientCas().getFingerprintsList()).hasSize(1);
        }
    }

    @Test
    @LongTest
    void resetReturnsEveryOptionToItsDefault() throws Exception {
        startWithEveryOption();

        start(
                "--reset",
                Stream.of(PersistentOption.values())
                        .map(PersistentOption::label)
                        .collect(Collectors.joining(",")));

        assertThat(start().lines())
                .contains("options: --address " + address(0) + " --log-address " + address(1)
                        + " --election-timeout 700ms --memtable-size 64KiB --cache-size 32MiB --compression lz4"
                        + " --compaction leveled");
        assertThat(PersistentOption.MEMTABLE_SIZE.read(data()))
                .as("a value from the environment")
                .isEmpty();
    }

    @Test
    @LongTest
    void disablingFlagsLastAndTheClientCaEndsWithTls() throws Exception {
        startWithEveryOption();

        start("--no-certs", "--no-redis", "--no-http", "--no-etcd");

        assertThat(start()).contains("--zone north").doesNotContain("--certs", "-port");
        assertThat(PersistentOption.ETCD_CLIENT_CA.read(data())).isEmpty();
    }

    @Test
    @LongTest
    void failedStartChangesNoOption() throws Exception {
        start("--new", "--address", address(0), "--zone", "north", "--redis-port", "0", "--cache-size", "3MB");
        stop();
        Run failed = new Run(data());

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(failed.kv(
                            "node",
                            "--address=" + address(5),
                            "--zone=south",
                            "--no-redis",
                            "--http-port=" + taken.getLocalPort()))
                    .isEqualTo(ExitStatus.IO_ERROR);
        }

        assertThat(failed.errors()).contains("remembered options --cache-size 3MB;", "is in use");
        assertThat(start())
                .contains("--address " + address(0), "--zone north --redis-port 0")
                .doesNotContain("--http-port");
    }

    @Test
    @LongTest
    void raftAddressLastsUntilTheAdvertisedAddressChanges() throws Exception {
        start("--new", "--address", address(0));

        assertThat(start("--log-address", address(1))).contains("--log-address " + address(1));
        assertThat(start("--address", address(0))).contains("--log-address " + address(1));
        assertThat(start("--address", address(5))).contains("--log-address " + address(205));
    }

    @Test
    @LongTest
    void relativePathIsRememberedWithoutTheWorkingDirectory() throws Exception {
        Path certificates = createCertificates().toRealPath();

        start(
                "--new",
                "--address",
                address(0),
                "--certs=" + Path.of("").toAbsolutePath().relativize(certificates));

        assertThat(PersistentOption.CERTS.read(data())).contains(certificates.toString());
    }

    @Test
    @LongTest
    void corruptOptionsCanBeReplacedOrReset() throws Exception {
        Files.write(Files.createDirectory(data()).resolve("ZONE"), new byte[] {0, -1});
        Files.writeString(data().resolve("REDIS"), "many");

        start("--new", "--address", address(0), "--zone", "south", "--reset", "redis-port");

        assertThat(start()).contains("--zone south").doesNotContain("--redis-port");
    }

    @Test
    @LongTest
    void newNameOfAnExistingNodeIsReportedAsIgnored() throws Exception {
        start("--new", "--address", address(0));
        Run renamed = new Run(data());

        start(renamed, "--name", "oslo");
        stop();

        assertThat(renamed.errors()).contains("--name oslo is ignored, because node n1 cannot be renamed");
    }

    @Test
    @LongTest
    void missingClientCaIsReportedWithItsOption() {
        Run run = new Run(data());

        int status =
                run.kv("node", "--certs=" + createCertificates(), "--etcd-client-ca=" + directory.resolve("old.crt"));

        assertThat(status).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(run.errors()).contains("old.crt; --etcd-client-ca needs").doesNotContain("kv certs create");
    }

    private String startWithEveryOption(String... more) throws Exception {
        createCertificates();
        List<String> options = new ArrayList<>(List.of(more));
        options.add("--new");
        remembered().forEach((flag, value) -> options.add(flag + "=" + value));
        return start(options.toArray(String[]::new));
    }

    /** Stops the node if it is running, starts it, and returns its log. */
    private String start(String... options) throws Exception {
        return start(new Run(data()), options);
    }

    private String start(Run run, String... options) throws Exception {
        stop();
        node = new Thread(() ->
                run.kv(Stream.concat(Stream.of("node"), Stream.of(options)).toArray(String[]::new)));
        node.start();
        Eventually.isTrue(() -> !node.isAlive() || run.outputSoFar().contains(" leads"));
        assertThat(node.isAlive()).as(run.errors()).isTrue();
        return run.outputSoFar();
    }

    private Path createCertificates() {
        assertThat(new Run(data()).kv("certs", "create", "127.0.0.1", "--dir=" + directory.resolve("certs")))
                .isZero();
        return directory.resolve("certs/127.0.0.1");
    }

    private Path data() {
        return directory.resolve("node");
    }

    private String address(int offset) {
        return "127.0.0.1:" + (port + offset);
    }
}
