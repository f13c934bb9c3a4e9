package kvstore.course.raft.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.admin.cluster.NodePorts;
import kvstore.cli.command.Engines;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.KvServer;
import kvstore.net.StoreConnection;
import kvstore.net.v1.Figure;
import kvstore.net.v1.Request;
import kvstore.net.v1.Stats;
import kvstore.raft.Role;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.NodeFiles;
import kvstore.simple.raft.RaftServer;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Server;
import kvstore.simple.server.ServerEngine;

/** A local cluster of the course's Raft nodes. Each node is a separate process with its own subdirectory. */
public final class RaftCluster {
    public static final String DEFAULT_ENGINE = "map";

    static final String HOST = "127.0.0.1";

    static final String LEADS = "leads";
    static final String LAST_INDEX = "last_index";
    static final String TERM = "term";
    static final String COMMITTED = "committed";

    private static final Disk DISK = RealDisk.instance();

    private static final long ANSWER_SECONDS = 2;

    /**
     * The current status of a node.
     *
     * @param pid the process ID; empty if the node is not running
     * @param stats the statistics that the node reports; empty if it does not respond
     */
    public record Node(String name, String address, OptionalLong pid, List<Figure> stats) {
        public Node {
            stats = List.copyOf(stats);
        }

        /** Whether the node believes that it is the leader. */
        public boolean leads() {
            return stat(LEADS) == 1;
        }

        /** The node's role; a follower if it does not respond. */
        public Role role() {
            return Stream.of(Role.values())
                    .filter(role -> stat(nameOf(role)) == 1)
                    .findFirst()
                    .orElse(Role.FOLLOWER);
        }

        /** The index of the last entry in the node's log, including those that a snapshot has replaced. */
        public long lastIndex() {
            return stat(LAST_INDEX);
        }

        /** The node's current term. */
        public long term() {
            return stat(TERM);
        }

        /** The node's commit index. */
        public long committed() {
            return stat(COMMITTED);
        }

        private long stat(String name) {
            return stats.stream()
                    .filter(stat -> stat.getName().equals(name))
                    .mapToLong(Figure::getValue)
                    .sum();
        }
    }

    private final Path directory;
    private final ClusterFile file;

    private RaftCluster(Path directory, ClusterFile file) {
        this.directory = directory;
        this.file = file;
    }

    /** Returns the name of a role, which is also the statistic that a node in that role reports. */
    static String nameOf(Role role) {
        return role.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The cluster in a directory, if there is one. */
    public static Optional<RaftCluster> in(Path directory) throws IOException {
        return ClusterFile.isIn(directory)
                ? Optional.of(new RaftCluster(directory, ClusterFile.read(directory)))
                : Optional.empty();
    }

    /**
     * Creates the files of a new cluster. Only nodes on the simple engine have a Redis port.
     *
     * @param firstPort the first of the consecutive client ports
     */
    public static RaftCluster create(Path directory, int nodes, int firstPort, String engine) throws IOException {
        ClusterFile.requireEmpty(directory);
        NodePorts.requireFor(nodes, firstPort);
        if (engine.equals(NodeFiles.SIMPLE_ENGINE)) {
            NodePorts.require(
                    IntStream.range(firstPort, firstPort + nodes).map(port -> port + ClusterFile.REDIS_PORT_DISTANCE),
                    "--port");
        }
        return new RaftCluster(directory, ClusterFile.create(directory, nodes, firstPort, Engines.named(engine)));
    }

    public Path directory() {
        return directory;
    }

    public List<String> names() {
        return file.names();
    }

    /** Returns a node's ports: for Redis clients if it has one, for {@code kv --connect}, and for its peers. */
    public List<Integer> ports(String name) throws IOException {
        return usesSimpleEngine()
                ? List.of(file.redisPort(name), file.clientPort(name), file.peerPort(name))
                : List.of(file.clientPort(name), file.peerPort(name));
    }

    private String engineOf(String name) throws IOException {
        return DataDirectory.engineOf(directory.resolve(name).resolve(NodeFiles.LOG), DISK)
                .orElse(DEFAULT_ENGINE);
    }

    /** Returns whether the nodes use the engine that the student writes. */
    public boolean usesSimpleEngine() throws IOException {
        for (String name : file.names()) { // any one of them may have lost its files
            if (engineOf(name).equals(NodeFiles.SIMPLE_ENGINE)) {
                return true;
            }
        }
        return false;
    }

    public void requireSimpleEngine() throws IOException {
        if (!usesSimpleEngine()) {
            throw new IllegalArgumentException("the cluster in " + directory
                    + " was created without --mine, on another engine; choose a new directory with --data");
        }
    }

    /** Returns the leader with the highest term, if a running node is a leader. */
    public Optional<Node> leader() throws IOException, InterruptedException {
        return nodes().stream().filter(Node::leads).max(Comparator.comparingLong(Node::term));
    }

    /** All nodes, in the order of their names. */
    public List<Node> nodes() throws IOException, InterruptedException {
        List<Node> nodes = new ArrayList<>();
        for (String name : file.names()) {
            String address = HOST + ":" + file.clientPort(name);
            OptionalLong pid = pid(name);
            nodes.add(new Node(name, address, pid, pid.isEmpty() ? List.of() : stats(address)));
        }
        return nodes;
    }

    private OptionalLong pid(String name) throws IOException {
        return DISK.lockedBy(directory.resolve(name).resolve(NodeFiles.LOG).resolve(FileNames.LOCK));
    }

    private static List<Figure> stats(String address) throws InterruptedException {
        try (StoreConnection node = StoreConnection.open(address)) {
            Request question =
                    Request.newBuilder().setStats(Stats.getDefaultInstance()).build();
            return node.ask(question)
                    .get(ANSWER_SECONDS, TimeUnit.SECONDS)
                    .getFigures()
                    .getFiguresList();
        } catch (ExecutionException | TimeoutException silent) {
            return List.of();
        }
    }

    /** Runs a node with the given state machine in this process, until it is killed. */
    @SuppressWarnings("try") // the servers are never referenced in the try body
    public void run(String name, Function<KeyValueStore, Handler> commands) throws IOException, InterruptedException {
        String engine = engineOf(known(name));
        StorageEngine storage = engine.equals(NodeFiles.SIMPLE_ENGINE) ? new ServerEngine() : Engines.named(engine);
        try (RaftServer node = new RaftServer(directory, name, storage, commands)) {
            RaftService service = new RaftService(file, node.state(), node.thread());
            try (KvServer grpc = KvServer.start(service, HOST, file.clientPort(name));
                    Server redis = engine.equals(NodeFiles.SIMPLE_ENGINE) ? node.listen() : null) {
                node.run(System.err::println, service::answer);
            }
        }
    }

    /** Returns the name, or throws if there is no such node. */
    public String known(String name) {
        if (!file.names().contains(name)) {
            throw new IllegalArgumentException(
                    "there is no node '" + name + "', only " + String.join(", ", file.names()));
        }
        return name;
    }
}
