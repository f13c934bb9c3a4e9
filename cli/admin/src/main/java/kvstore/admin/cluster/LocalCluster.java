package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.cli.command.TuningFlags;
import kvstore.cli.process.ProcessState;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.v1.Checksum;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;
import kvstore.net.Login;
import org.jspecify.annotations.Nullable;

/** Manages a cluster on this machine, whose node directories share one parent directory. */
public final class LocalCluster implements ClusterNodes {
    /** The options that the cluster's directory remembers for all nodes, including those that are added later. */
    public static final List<PersistentOption> SHARED_OPTIONS = Stream.of(PersistentOption.values())
            .filter(option -> option == PersistentOption.ELECTION_TIMEOUT || TuningFlags.declares(option.flag()))
            .toList();

    /** Offset of a node's Raft port from its client port. */
    static final int LOG_PORT_DISTANCE = 200;

    private static final long STOP_SECONDS = 60;

    private final Path directory;
    private final NodeProcesses processes;
    private final ExtraPorts redisPorts;
    private final ExtraPorts httpPorts;
    private final ExtraPorts etcdPorts;

    public LocalCluster(Path directory, NodeProcesses processes) {
        this.directory = directory;
        this.processes = processes;
        this.redisPorts = ExtraPorts.ofRedis(directory);
        this.httpPorts = ExtraPorts.ofHttp(directory);
        this.etcdPorts = ExtraPorts.ofEtcd(directory);
    }

    /** Returns the nodes, sorted by name. */
    public List<LocalNode> nodes() throws IOException {
        return NodeDirectories.in(directory);
    }

    /** Returns the nodes, or throws with a suggested action if there are none. */
    public List<LocalNode> existingNodes() throws IOException {
        List<LocalNode> nodes = nodes();
        if (nodes.isEmpty()) {
            throw new IOException("there is no cluster in " + directory + "; 'kv cluster start' creates one");
        }
        return nodes;
    }

    @Override
    public ClusterState state() throws IOException {
        return ConnectedNodes.withOthers(new LocalNodes(existingNodes()).state(), login());
    }

    @Override
    public <T> T ask(Question<T> question) throws IOException, InterruptedException {
        return new LocalNodes(existingNodes()).ask(question);
    }

    @Override
    public Login login() throws IOException {
        return certificates().login();
    }

    /** Stores values of {@link #SHARED_OPTIONS}, which apply from each node's next start. */
    public void remember(Map<PersistentOption, String> options) throws IOException {
        for (Map.Entry<PersistentOption, String> option : options.entrySet()) {
            option.getKey().write(directory, option.getValue());
        }
    }

    public LocalCertificates certificates() {
        return new LocalCertificates(directory);
    }

    /** Whether one of these addresses, separated by commas, is that of a node of this cluster. */
    public boolean hasNodeAt(String addresses) throws IOException {
        List<String> wanted = List.of(addresses.split(","));
        return nodes().stream().anyMatch(node -> wanted.contains(node.address()));
    }

    /** Returns the node with the given name or number, or the current leader for {@code leader}. */
    public LocalNode node(String name) throws IOException {
        List<LocalNode> nodes = existingNodes();
        if (name.equals("leader")) {
            return leader(nodes);
        }
        String wanted = NodeNames.of(name);
        return nodes.stream()
                .filter(node -> node.name().equals(wanted))
                .findFirst()
                .orElseThrow(() -> {
                    String names = nodes.stream().map(LocalNode::name).collect(Collectors.joining(", "));
                    return new IllegalArgumentException("there is no node '" + name + "', only " + names);
                });
    }

    private static LocalNode leader(List<LocalNode> nodes) throws IOException {
        return nodes.stream()
                .filter(node -> node.status().filter(LocalCluster::leads).isPresent())
                .findFirst()
                .orElseThrow(() -> new IOException("the cluster has no leader; run 'kv cluster status' for details"));
    }

    /** Returns whether a node is a learner. */
    public static boolean isSpare(NodeStatus status) {
        return status.getGroupsList().stream()
                .anyMatch(group -> group.getSparesList().contains(status.getNode()));
    }

    /** Whether a node leads the first group, which all nodes have. */
    static boolean leads(NodeStatus status) {
        return status.getGroupsList().stream().limit(1).anyMatch(group -> group.getRole() == GroupStatus.Role.LEADER);
    }

    /**
     * Like {@link #create}, but first checks that the ports are free, so that a port conflict leaves no files behind.
     *
     * @param forRestore whether the cluster serves no clients until a backup has been restored into it
     * @throws IOException if a port is in use
     */
    public void createAtFreePorts(int count, int firstPort, boolean forRestore) throws IOException {
        NodePorts.requireFor(count, firstPort);
        create(count, firstPort, forRestore);
    }

    /** Creates the directories of a new cluster whose nodes listen on consecutive ports. */
    public void create(int count, int firstPort) throws IOException {
        create(count, firstPort, false);
    }

    private void create(int count, int firstPort, boolean forRestore) throws IOException {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(member("n" + (i + 1), firstPort + i));
        }
        UUID cluster = UUID.randomUUID();
        UUID group = UUID.randomUUID();
        for (Member member : members) {
            Path node = directory.resolve(NodeName.of(member.getId()));
            if (forRestore) {
                RestoredNodeBuilder.awaitingRestore(
                        node, new NodeIdentity(cluster, group, member, members), StoreOptions.defaults());
            } else {
                ClusterNode.create(node, cluster, group, member, members, RealDisk.instance());
            }
        }
    }

    static Member member(String name, int port) {
        return Member.newBuilder()
                .setId(NodeName.newId(name))
                .setAddress("127.0.0.1:" + port)
                .setLogAddress("127.0.0.1:" + (port + LOG_PORT_DISTANCE))
                .build();
    }

    /** Assigns consecutive Redis ports to the nodes. Running nodes use them after a restart. */
    public void serveRedisFrom(int firstPort) throws IOException {
        redisPorts.choose(existingNodes().get(0), firstPort);
    }

    /** Like {@link #serveRedisFrom}, for the HTTP ports that serve /metrics, /livez and /readyz. */
    public void serveHttpFrom(int firstPort) throws IOException {
        httpPorts.choose(existingNodes().get(0), firstPort);
    }

    /** Like {@link #serveRedisFrom}, for etcd clients. The API must also be enabled in the cluster. */
    public void serveEtcdFrom(int firstPort) throws IOException {
        etcdPorts.choose(existingNodes().get(0), firstPort);
    }

    /** Returns whether the nodes have ports for etcd clients. */
    public boolean servesEtcd() {
        return etcdPorts.areChosen();
    }

    /**
     * Starts or resumes the given nodes. Returns when the cluster accepts requests, or when stopped or paused nodes
     * prevent a quorum.
     *
     * @throws IOException if a node fails to start, with the reason and a suggested action; the other nodes keep
     *     running
     */
    public void start(List<LocalNode> nodes) throws IOException, InterruptedException {
        List<LocalNode> all = nodes();
        ClusterIds.requireOne(directory, all);
        List<String> others = new ArrayList<>();
        for (LocalNode node : all) {
            if (!nodes.contains(node) && node.isAwake()) {
                others.add(node.self().getId());
            }
        }
        try (StartingNodes starting = processes.begin()) {
            for (LocalNode node : nodes) {
                if (!node.runs()) {
                    starting.start(node, argumentsFor(node));
                } else if (node.isPaused()) {
                    resume(node);
                }
            }
            List<FailedStart> failed = starting.await(nodes, others);
            starting.keep();
            if (!failed.isEmpty()) {
                throw new IOException(describe(failed, all));
            }
        }
    }

    private static String describe(List<FailedStart> failed, List<LocalNode> all) {
        boolean othersWork = all.stream()
                .anyMatch(
                        node -> node.status().filter(StartingNodes::knowsLeader).isPresent());
        return failed.stream().map(node -> node.withNextStep(othersWork)).collect(Collectors.joining("; "))
                + (failed.size() < all.size() ? "; the other nodes are unaffected" : "");
    }

    /** Returns the names of the stopped nodes if the running ones lack a quorum; otherwise an empty list. */
    public List<String> awaited() throws IOException {
        List<LocalNode> stopped = new ArrayList<>();
        List<NodeStatus> statuses = new ArrayList<>();
        List<String> running = new ArrayList<>();
        for (LocalNode node : nodes()) {
            if (node.isAwake()) {
                running.add(node.self().getId());
                node.status().ifPresent(statuses::add);
            } else if (!node.runs()) {
                stopped.add(node);
            }
        }
        boolean wait = statuses.stream().anyMatch(status -> QuorumCheck.isMissing(status, running));
        return wait ? stopped.stream().map(LocalNode::name).toList() : List.of();
    }

    /** Returns the arguments for {@code kv node}, other than the node's identity. */
    List<String> argumentsFor(LocalNode node) throws IOException {
        List<String> arguments = new ArrayList<>(redisPorts.argumentsFor(node));
        if (httpPorts.areChosen() || certificates().exist()) {
            arguments.addAll(httpPorts.argumentsFor(node));
        }
        if (etcdPorts.areChosen()) {
            arguments.addAll(etcdPorts.argumentsFor(node));
        }
        arguments.addAll(certificates().arguments());
        for (PersistentOption option : SHARED_OPTIONS) {
            option.read(directory).ifPresent(value -> arguments.addAll(List.of(option.flag(), value)));
        }
        arguments.addAll(network().argumentsFor(node));
        return arguments;
    }

    /**
     * Starts the named node, or all stopped nodes, and returns the nodes started. A named node whose directory is
     * missing is replaced by a new node.
     */
    public List<LocalNode> restart(@Nullable String name) throws IOException, InterruptedException {
        List<LocalNode> nodes = existingNodes();
        if (name != null && !hasDirectory(name)) {
            return List.of(members().replace(name, (bytes, all) -> {}));
        }
        List<LocalNode> stopped = new ArrayList<>();
        for (LocalNode node : name == null ? nodes : List.of(node(name))) {
            if (!node.runs()) {
                stopped.add(node);
            }
        }
        start(stopped);
        return List.copyOf(stopped);
    }

    /** Returns whether a node has a directory. If not, {@link #restart} replaces the node. */
    public boolean hasDirectory(String name) throws IOException {
        String wanted = members().nameOf(name);
        return existingNodes().stream().anyMatch(node -> node.name().equals(wanted));
    }

    /** Returns the names of the members whose directory is missing, as far as the running nodes know. */
    public List<String> withoutDirectory() throws IOException {
        return state().nodes().stream()
                .filter(node -> node.place() == NodeState.Place.GONE)
                .map(NodeState::name)
                .toList();
    }

    /** Returns the membership operations. */
    public LocalMembers members() {
        return new LocalMembers(directory, this, processes);
    }

    /** Adds a node with the next free name and port, and blocks until it has caught up. */
    public LocalNode add() throws IOException, InterruptedException {
        return members().add((bytes, all) -> {});
    }

    /** Returns each node's checksum of the first group at the same log index. All nodes must be running. */
    public List<Checksum> checksums() throws IOException, InterruptedException {
        return DataCheck.checksumsOf(this).get(0);
    }

    /** Stops the nodes gracefully, letting them finish the requests in flight. */
    public void stop(List<LocalNode> nodes) throws IOException, InterruptedException {
        List<ProcessHandle> ending = new ArrayList<>();
        for (LocalNode node : nodes) {
            node.process().ifPresent(ending::add);
            if (node.isPaused()) {
                resume(node); // a stopped process cannot handle SIGTERM
            }
        }
        ending.forEach(ProcessHandle::destroy);
        for (ProcessHandle process : ending) {
            NodeProcesses.awaitEnd(process, STOP_SECONDS);
        }
    }

    /** Like {@link #stop}, but succeeds also if the node has to be killed, as when its disk hangs. */
    void stopOrKill(LocalNode node) throws IOException, InterruptedException {
        Optional<ProcessHandle> process = node.process();
        try {
            stop(List.of(node));
        } catch (IOException killed) {
            if (process.isEmpty() || !ProcessState.awaitEnd(process.get(), STOP_SECONDS)) {
                throw killed;
            }
        }
    }

    /** Returns the controls for injecting network partitions. */
    public LocalNetwork network() throws IOException {
        return new LocalNetwork(nodes());
    }

    /** Suspends a node's process with SIGSTOP. */
    public void pause(LocalNode node) throws IOException, InterruptedException {
        NodeProcesses.signal("STOP", running(node));
    }

    /** Resumes a paused node with SIGCONT. */
    public void resume(LocalNode node) throws IOException, InterruptedException {
        NodeProcesses.signal("CONT", running(node));
    }

    /** Returns a node's process, or throws with a suggested action if the node is not running. */
    static ProcessHandle running(LocalNode node) throws IOException {
        return node.process()
                .orElseThrow(() -> new IOException(
                        node.name() + " is not running; 'kv cluster restart " + node.name() + "' starts it"));
    }

    /** Kills a node's process without a graceful shutdown. */
    public void kill(LocalNode node) throws IOException, InterruptedException {
        ProcessHandle process = running(node);
        process.destroyForcibly();
        NodeProcesses.awaitEnd(process, STOP_SECONDS);
    }
}
