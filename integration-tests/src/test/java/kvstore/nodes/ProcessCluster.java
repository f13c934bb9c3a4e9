package kvstore.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.admin.cluster.ClusterReport;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalNetwork;
import kvstore.admin.cluster.LocalNode;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.Checksum;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.production.settings.SettingsClient;
import kvstore.waiting.Eventually;
import org.jspecify.annotations.Nullable;

/** A cluster of node processes in the directories {@code n1}, {@code n2} and so on. Closing it kills them. */
public final class ProcessCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int SOME_WRITES = 200;

    /** The size of the port range: client ports at its start, Raft ports at its end. */
    private static final int PORTS = 210;

    private static final int PORT = 7401;
    private static final int ETCD_PORT_OFFSET = 10;
    private static final int LOG_PORT_DISTANCE = 200;

    private final LocalCluster cluster;
    private final NodeHosts hosts;
    private final @Nullable NodeNetwork network;

    /** The highest client port that any node has had, including the nodes that are lost. */
    private int highestPort;

    private ProcessCluster(Path directory, NodeProcesses processes, @Nullable NodeNetwork network) {
        this.cluster = new LocalCluster(directory, processes);
        this.hosts = new NodeHosts(directory);
        this.network = network;
    }

    /** Returns a cluster without nodes. {@link #launch} or the commands of {@code kv cluster} create them. */
    public static ProcessCluster in(Path directory) {
        return new ProcessCluster(directory, NodeProcesses.ofThisProgram(), null);
    }

    /** Starts three nodes. */
    public static ProcessCluster start(Path directory) throws IOException, InterruptedException {
        return start(directory, null);
    }

    /** Starts three nodes in a network of their own, or in this machine's if that is {@code null}. */
    public static ProcessCluster start(Path directory, @Nullable NodeNetwork network)
            throws IOException, InterruptedException {
        List<String> kv = BuiltJar.kv("-Xmx256m", "-Dkv.log.ratis=true", "-Dkv.etcd.alwaysInline=true");
        ProcessCluster started = new ProcessCluster(
                directory, new NodeProcesses(network == null ? kv : network.inNetworkOfNode(kv)), network);
        if (network == null) {
            started.cluster.create(3, FreePorts.firstOf(PORTS));
        } else {
            create(directory, network);
        }
        try {
            started.cluster.start(started.nodes());
        } catch (IOException e) {
            AssertionError explained = started.explained(e);
            started.close(); // some nodes keep retrying, and would slow all later tests
            throw explained;
        }
        return started;
    }

    private static void create(Path directory, NodeNetwork network) throws IOException {
        List<Member> members = Stream.of("n1", "n2", "n3")
                .map(name -> Member.newBuilder()
                        .setId(NodeName.newId(name))
                        .setAddress(network.addressOf(name) + ":" + PORT)
                        .setLogAddress(network.addressOf(name) + ":" + (PORT + 1))
                        .build())
                .toList();
        UUID id = UUID.randomUUID();
        UUID group = UUID.randomUUID();
        for (Member member : members) {
            Path node = directory.resolve(NodeName.of(member.getId()));
            ClusterNode.create(node, id, group, member, members, RealDisk.instance());
        }
    }

    /**
     * Runs {@code kv node}, as an operator would on a new machine, and waits until it has created or joined the cluster.
     *
     * @param kv the command that runs {@code kv} on that machine
     * @param log receives the node's output, with the time of each line
     */
    public Process launch(int node, List<String> kv, List<String> options, Path log) throws Exception {
        List<String> command = new ArrayList<>(kv);
        command.addAll(
                List.of("--plain", "node", "--data", hosts.directory(node).toString(), "--name", "n" + node));
        command.add(
                hosts.directories().isEmpty()
                        ? "--new"
                        : "--join=" + nodes().get(0).address());
        command.addAll(options);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        copyWithTimes(process, log);
        Eventually.isTrue(() -> !process.isAlive() || Files.readString(log).contains(" leads"));
        if (!process.isAlive()) {
            throw new IOException("n" + node + " did not start: " + Files.readString(log));
        }
        return process;
    }

    private static void copyWithTimes(Process process, Path log) throws IOException {
        PrintStream file = new PrintStream(log.toFile(), UTF_8);
        new Thread(
                        () -> {
                            try (file) {
                                process.inputReader(UTF_8)
                                        .lines()
                                        .forEach(line -> file.printf("%tT %s%n", System.currentTimeMillis(), line));
                            }
                        },
                        "node-log")
                .start();
    }

    /** Restarts the nodes with etcd ports, enables that API, and returns the addresses. */
    public List<Address> enableEtcd() throws IOException, InterruptedException {
        killAll();
        cluster.serveEtcdFrom(Address.parse(nodes().get(0).address()).port() + ETCD_PORT_OFFSET);
        restartAll();
        List<Address> addresses = new ArrayList<>();
        for (LocalNode node : nodes()) {
            addresses.add(Address.parse(URI.create(node.awaitEtcdUrl()).getAuthority()));
        }
        try (NodeClient admin = new NodeClient(leader().address())) {
            new SettingsClient(admin).enableEtcd();
        }
        return addresses;
    }

    public NodeNetwork network() {
        return Objects.requireNonNull(network, "this cluster has no network of its own");
    }

    public boolean hasNetwork() {
        return network != null;
    }

    public NodeHosts hosts() {
        return hosts;
    }

    public LocalCluster cluster() {
        return cluster;
    }

    public LocalNode node(String name) throws IOException {
        return cluster.node(name);
    }

    public Optional<LocalNode> find(int node) throws IOException {
        return nodes().stream().filter(each -> each.name().equals("n" + node)).findFirst();
    }

    /** Returns the nodes that have a directory. */
    public List<LocalNode> nodes() throws IOException {
        List<LocalNode> all = cluster.nodes();
        all.forEach(node -> highestPort =
                Math.max(highestPort, Address.parse(node.address()).port()));
        return all;
    }

    public List<LocalNode> othersThan(LocalNode node) throws IOException {
        return nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    /** The node that leads; there may be none for a moment. */
    public LocalNode leader() throws IOException, InterruptedException {
        long started = System.nanoTime();
        while (true) {
            try {
                return cluster.node("leader");
            } catch (IOException none) {
                if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                    throw explained(none);
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    /** Returns the failure with the nodes' current diagnostics added. */
    public AssertionError explained(Throwable failure) throws IOException {
        return ExplainedFailure.of(failure, nodes());
    }

    public void kill(LocalNode node) throws IOException, InterruptedException {
        cluster.kill(node);
    }

    public void restart(LocalNode node) throws IOException, InterruptedException {
        startStopped(node.name());
    }

    /** @param name null for all */
    private void startStopped(@Nullable String name) throws IOException, InterruptedException {
        try {
            cluster.restart(name);
        } catch (IOException e) {
            throw explained(e);
        }
    }

    /** Kills all nodes almost simultaneously, so that none can finish another's work. */
    public void killAll() {
        var _ = hosts.kill(0);
    }

    public void restartAll() throws IOException, InterruptedException {
        startStopped(null);
    }

    public void pause(int node) throws IOException, InterruptedException {
        cluster.pause(cluster.node("n" + node));
    }

    public void cut(int one, int other) throws IOException {
        cluster.network().cut(cluster.node("n" + one), cluster.node("n" + other));
    }

    /** Reserves a client address that no node has had. */
    public String unusedAddress() throws IOException {
        var _ = nodes();
        highestPort++;
        return "127.0.0.1:" + highestPort;
    }

    /** Moves a machine with its disk to a new address, and returns that address. */
    public String move(int node) throws IOException {
        var _ = hosts.kill(node);
        String address = unusedAddress();
        String logAddress = "127.0.0.1:" + (Address.parse(address).port() + LOG_PORT_DISTANCE);
        ClusterNode.move(hosts.directory(node), address, logAddress, RealDisk.instance());
        return address;
    }

    /** Returns when some more writes are done. */
    public void awaitWrites(IntSupplier done) throws IOException, InterruptedException {
        int enough = done.getAsInt() + SOME_WRITES;
        long started = System.nanoTime();
        while (done.getAsInt() < enough) {
            if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                throw explained(new AssertionError("the cluster does not take writes"));
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    /** Returns the distinct checksums of the nodes' data. */
    public Set<Checksum> checksums() throws IOException, InterruptedException {
        return Set.copyOf(cluster.checksums());
    }

    /** Returns the problems that {@code kv cluster status} would report. */
    public List<String> problems() throws IOException, InterruptedException {
        return ClusterReport.withMembershipCheck(cluster).problems();
    }

    public LocalNode add() throws IOException, InterruptedException {
        return cluster.add();
    }

    public void remove(LocalNode node) throws IOException, InterruptedException {
        cluster.members().remove(node.name());
    }

    /** Requests a rebalance, which shards the cluster if necessary. Returns whether the cluster is balanced. */
    public boolean isEven() throws IOException, InterruptedException {
        try (NodeClient leader = new NodeClient(leader().address())) {
            return leader.balance().getEven();
        } catch (IOException noLeaderNow) {
            return false;
        }
    }

    /** Returns the partitions that the nodes inject themselves, which need no {@link NodeNetwork}. */
    public LocalNetwork partitions() throws IOException {
        return cluster.network();
    }

    public void stop() throws IOException, InterruptedException {
        cluster.stop(cluster.nodes());
    }

    public KvClient client() throws IOException {
        return client(TIMEOUT);
    }

    /** Returns a client that retries a request for at most this long. */
    public KvClient client(Duration timeout) throws IOException {
        return KvClient.connect(addresses(), timeout);
    }

    /** Returns the addresses of all nodes, separated by commas. */
    public String addresses() throws IOException {
        return nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));
    }

    /** Returns when every node has applied what is committed, after the last write. */
    public void awaitSameLog() throws IOException, InterruptedException {
        long started = System.nanoTime();
        while (appliedIndexes().distinct().count() > 1) {
            if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                throw explained(new AssertionError("the nodes have applied different parts of the log"));
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private Stream<Long> appliedIndexes() throws IOException {
        return nodes().stream()
                .map(node -> node.status()
                        .map(status -> status.getGroups(0).getApplied())
                        .orElse(-1L));
    }

    @Override
    public void close() {
        killAll();
    }
}
