package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv node} as a process in adverse environments. */
@Timeout(600)
@LongTest
class NodeIT {
    private static final int PORTS = 210;
    private static final int MAX_FILES = 400;

    @TempDir
    private Path directory;

    private final List<Process> nodes = new ArrayList<>();
    private int port;

    @BeforeEach
    void choosePorts() throws IOException {
        port = FreePorts.firstOf(PORTS);
    }

    @AfterEach
    void endNodes() throws InterruptedException {
        for (Process node : nodes) {
            node.destroyForcibly().waitFor();
        }
        nodes.clear();
    }

    @Test
    void clientsBeyondTheFileLimitAreRejectedAndOthersContinue() throws Exception {
        start("n1", "ulimit -n " + MAX_FILES + ";", "--memtable-size 1MB --new --address " + address(0));
        awaitLine("n1", "listens on");
        List<Socket> idle = new ArrayList<>();
        try (KvClient client = KvClient.connect(address(0))) {
            while (idle.size() < MAX_FILES + 30) {
                idle.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            awaitLine("n1", "more clients are refused. Raise the limit (ulimit -n");

            for (int key = 0; key < 20; key++) { // enough data to need new log and table files
                client.put(new byte[] {(byte) key}, new byte[500_000]);
            }

            assertThat(log("n1").lines()).as("what the node has said").hasSizeLessThan(20);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void aNodeThatListensEverywhereIsKnownByAnAddressThatOthersCanReach() throws Exception {
        start("n1", "", "--new --address " + address(0));
        start("n2", "", "--join " + address(0) + " --insecure --address 0.0.0.0:" + (port + 1));
        awaitLine("n2", "listens on");

        KvProcess.Ended status = new KvProcess(directory).kv("cluster", "status", "--connect", address(0));

        assertThat(status.out()).contains(address(1)).doesNotContain("0.0.0.0");
    }

    @Test
    void aNodeKeepsItsZoneUntilAnotherIsGiven() throws Exception {
        assertThat(zoneAfterStart("--zone north --new --address " + address(0))).isEqualTo("north");
        assertThat(zoneAfterStart("")).isEqualTo("north");
        assertThat(zoneAfterStart("--zone ''")).isEmpty();
    }

    private String zoneAfterStart(String options) throws Exception {
        endNodes();
        Files.deleteIfExists(directory.resolve("n1.log"));
        start("n1", "", options);
        awaitLine("n1", "listens on");
        try (NodeClient node = new NodeClient(address(0))) {
            return node.status(Duration.ofMinutes(1)).getZone();
        }
    }

    @Test
    void nodesThatAllHaveNewAddressesFindEachOtherWithJoin() throws Exception {
        startThree();
        try (KvClient client = KvClient.connect(address(0))) {
            client.put(new byte[] {1}, new byte[] {2});
        }
        endNodes();

        String all = startThreeElsewhere();

        try (KvClient client = KvClient.connect(all, Duration.ofMinutes(2))) {
            assertThat(client.get(new byte[] {1})).containsExactly(2);
        }
    }

    /** The cloned node's log has only the address from before the move. */
    @Test
    void aCopyOfANodeThatHasJustMovedIsRefused() throws Exception {
        start("n1", "", "--new --address " + address(0));
        awaitLine("n1", "n1 leads");
        endNodes();
        ClusterNode.move(directory.resolve("n1"), address(1), address(201), RealDisk.instance());
        assertThat(new KvProcess(directory).shell("cp -R n1 copy").status()).isZero();
        start("n1", "", "");
        awaitLine("n1", "listens on " + address(1));

        // The election timeout determines how long the copy waits for a response from the original.
        start("copy", "", "--election-timeout 5s --address " + address(2));

        Eventually.isTrue(
                () -> log("copy").contains("must not run twice") || log("copy").contains("listens on"));
        assertThat(log("copy")).contains("is already running at " + address(1));
    }

    /** The other nodes try to reach it several times a second. */
    @Test
    void leaderLogsAnUnreachableNodeOnlyOnce() throws Exception {
        startThree();
        nodes.get(2).destroyForcibly().waitFor();

        try (KvClient client = KvClient.connect(address(0) + "," + address(1), Duration.ofMinutes(2))) {
            for (int put = 0; put < 300; put++) {
                client.put(new byte[] {1}, new byte[] {2});
            }
        }

        Eventually.isTrue(() -> (log("n1") + log("n2")).contains(" is unreachable"));
        // Allows a few lines, because a busy machine may cause another election.
        assertThat((log("n1") + log("n2")).lines().filter(line -> line.matches(".*n3-\\w+ is unreachable.*")))
                .hasSizeLessThan(10);
    }

    /**
     * With two processors, the JVM starts a thread for each task given to the common pool, which halves write
     * throughput.
     */
    @Test
    void aFollowerStartsNoThreadForEachWrite() throws Exception {
        String twoProcessors = "KV_JAVA_OPTS=\"$KV_JAVA_OPTS -XX:ActiveProcessorCount=2\";";
        start("n1", twoProcessors, "--new --address " + address(0));
        start("n2", twoProcessors, "--join " + address(0) + " --address " + address(1));
        awaitLine("n2", "listens on");
        long before = threadsStartedBy(nodes.get(1));

        try (KvClient client = KvClient.connect(address(0), Duration.ofMinutes(2))) {
            for (int put = 0; put < 300; put++) {
                client.put(new byte[] {1}, new byte[] {2});
            }
        }

        assertThat(threadsStartedBy(nodes.get(1)) - before).isLessThan(100);
    }

    /** The exit status matters: a service manager does not restart a node that exits with the status for corruption. */
    @Test
    void aNodeWhoseHeapIsFullEndsAndDoesNotReportDamage() throws Exception {
        start("n1", "KV_JAVA_OPTS=\"$KV_JAVA_OPTS -Xmx4m\";", "--new --address " + address(0));

        assertThat(nodes.get(0).waitFor(2, TimeUnit.MINUTES)).as(log("n1")).isTrue();
        assertThat(log("n1")).contains("OutOfMemoryError");
        assertThat(nodes.get(0).exitValue()).isNotIn(ExitStatus.DONE, ExitStatus.DAMAGED);
    }

    @Test
    void javaPrintsNoWarningForANode() throws Exception {
        start("n1", "", "--new --address " + address(0));
        awaitLine("n1", "n1 leads");

        assertThat(log("n1")).doesNotContain("WARNING");
    }

    @Test
    void defaultCacheAndMemtablesShrinkWithASmallHeap() throws Exception {
        start("n1", "KV_JAVA_OPTS=\"$KV_JAVA_OPTS -Xmx64m\";", "--new --address " + address(0));
        awaitLine("n1", "listens on");

        try (KvClient client = KvClient.connect(address(0))) {
            assertThat(client.stats().value("cache_limit").orElseThrow()).isBetween(7L << 20, 8L << 20);
            assertThat(client.stats().value("memtable_limit").orElseThrow()).isBetween(3L << 20, 4L << 20);
        }
    }

    private long threadsStartedBy(Process node) throws Exception {
        KvProcess.Ended counter = new KvProcess(directory)
                .variable("JDK", System.getProperty("java.home"))
                .shell("\"$JDK/bin/jcmd\" " + node.pid() + " PerfCounter.print | sed -n 's/^java.threads.started=//p'");
        assertThat(counter.out()).as(counter.err()).isNotBlank();
        return Long.parseLong(counter.out().strip());
    }

    /** An earlier release left seven of nine shards with two replicas, and one shard waiting for a removed node. */
    @Test
    void replicasOfARemovedNodeAreRebuiltAutomatically() throws Exception {
        Path archive = Path.of("src/test/resources/kvstore/cli/copies-on-a-removed-node.tar.gz");
        KvProcess kv = new KvProcess(directory)
                .variable("ARCHIVE", archive.toAbsolutePath().toString());
        assertThat(kv.shell("tar xzf \"$ARCHIVE\" && mv cluster/n? .").status()).isZero();
        String all = startThreeElsewhere();

        Eventually.isTrue(() -> kv.kv("cluster", "status", "--connect", all).status() == 0);
        nodes.get(0).destroyForcibly().waitFor();

        KvProcess.Ended scan = kv.kv("--connect", all, "scan");
        assertThat(scan.out().lines().filter(line -> !line.startsWith("ttl:2\t")))
                .as("the entries, without one that expires meanwhile; %s", scan.err())
                .hasSize(307);
    }

    /** Returns their addresses. */
    private String startThreeElsewhere() throws Exception {
        String all = String.join(",", address(5), address(6), address(7));
        for (int node = 0; node < 3; node++) {
            start("n" + (node + 1), "", "--join " + all + " --address " + address(5 + node));
        }
        awaitLine("n1", "listens on " + address(5));
        return all;
    }

    private void startThree() throws Exception {
        start("n1", "", "--new --address " + address(0));
        for (int node = 1; node < 3; node++) {
            start("n" + (node + 1), "", "--join " + address(0) + " --address " + address(node));
            awaitLine("n" + (node + 1), "listens on");
        }
    }

    private void start(String name, String before, String options) throws IOException {
        nodes.add(new KvProcess(directory)
                .startShell("%s exec \"$KV\" node --data %s %s --redis-port 0 >%2$s.log 2>&1"
                        .formatted(before, name, options)));
    }

    private void awaitLine(String name, String part) throws Exception {
        Eventually.isTrue(() -> log(name).contains(part));
    }

    private String log(String name) throws IOException {
        Path log = directory.resolve(name + ".log");
        return Files.exists(log) ? Files.readString(log) : "";
    }

    private String address(int distance) {
        return "127.0.0.1:" + (port + distance);
    }
}
