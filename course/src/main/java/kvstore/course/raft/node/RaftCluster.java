package kvstore.course.raft.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import kvstore.cli.cluster.NodePorts;
import kvstore.cli.cluster.NodeProcesses;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.StoreConnection;
import kvstore.net.v1.Figure;
import kvstore.net.v1.Request;
import kvstore.net.v1.Stats;

/** A local cluster of the course's Raft nodes. Each node is a separate process with its own subdirectory. */
public final class RaftCluster {
    /** The offset from a node's client port to its Redis port. Only nodes on the simple engine have one. */
    public static final int REDIS_PORT_DISTANCE = 100;

    static final String LEADS = "leads";
    static final String TERM = "term";
    static final String COMMITTED = "committed";

    private static final Disk DISK = RealDisk.instance();
    private static final long START_SECONDS = 60;
    private static final long STOP_SECONDS = 60;
    private static final long ANSWER_SECONDS = 2;
    private static final long LOOK_MILLIS = 50;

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

    /** The cluster in a directory, if there is one. */
    public static Optional<RaftCluster> in(Path directory) throws IOException {
        return ClusterFile.isIn(directory)
                ? Optional.of(new RaftCluster(directory, ClusterFile.read(directory)))
                : Optional.empty();
    }

    /**
     * Creates the files of a new cluster. The {@link ClusterFile} is written last, so if it exists, a missing node log
     * means data loss.
     *
     * @param firstPort the first of the consecutive client ports
     */
    public static RaftCluster create(Path directory, int nodes, int firstPort) throws IOException {
        return create(directory, nodes, firstPort, NodeFiles.DEFAULT_ENGINE);
    }

    /** Like {@link #create(Path, int, int)}, with the engine of the nodes' stores. */
    public static RaftCluster create(Path directory, int nodes, int firstPort, String engine) throws IOException {
        requireEmpty(directory);
        NodePorts.requireFor(nodes, firstPort);
        if (engine.equals(NodeFiles.SIMPLE_ENGINE)) {
            NodePorts.require(
                    IntStream.range(firstPort, firstPort + nodes).map(port -> port + REDIS_PORT_DISTANCE), "--port");
        }
        ClusterFile file = ClusterFile.of(nodes, firstPort);
        for (String name : file.names()) {
            NodeFiles.open(directory.resolve(name), file.names(), engine).close();
        }
        file.writeTo(directory);
        return new RaftCluster(directory, file);
    }

    /** Rejects a directory with files as the location of new processes. */
    public static void requireEmpty(Path directory) throws IOException {
        if (DISK.isDirectory(directory) && !DISK.list(directory).isEmpty()) {
            throw new IllegalArgumentException("there are other files in " + directory
                    + "; delete them, or begin the cluster elsewhere with --data NEW");
        }
    }

    public Path directory() {
        return directory;
    }

    public List<String> names() {
        return file.names();
    }

    /** Returns a node's ports for Redis clients, for {@code kv --connect}, and for its peers. */
    public List<Integer> ports(String name) {
        return List.of(file.redisPort(name), file.address(name).port(), file.peerPort(name));
    }

    /** Returns whether the nodes use the engine that the student writes. */
    public boolean usesSimpleEngine() throws IOException {
        for (String name : file.names()) { // any one of them may have lost its files
            if (NodeFiles.engineOf(directory.resolve(name)).equals(NodeFiles.SIMPLE_ENGINE)) {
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
            String address = file.address(name).toString();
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

    /**
     * Starts the nodes that are not running, and waits until all respond and one is the leader.
     *
     * @throws IOException if a node fails to start, with the reason; the other nodes keep running
     */
    public void start(NodeProcesses program) throws IOException, InterruptedException {
        Map<String, Process> started = new LinkedHashMap<>();
        for (String name : file.names()) {
            if (pid(name).isEmpty()) {
                List<String> arguments = List.of(
                        "raft",
                        "node",
                        "--name",
                        name,
                        "--data",
                        directory.toAbsolutePath().toString());
                started.put(name, program.start(arguments, log(name)));
            }
        }
        long begun = System.nanoTime();
        List<Node> nodes = nodes();
        while (nodes.stream().noneMatch(Node::leads)
                || nodes.stream().anyMatch(node -> node.stats().isEmpty())) {
            for (Map.Entry<String, Process> node : started.entrySet()) {
                if (!node.getValue().isAlive()) {
                    throw new IOException(node.getKey() + " did not start: "
                            + NodeProcesses.lastWords(
                                    log(node.getKey()), node.getValue().exitValue()));
                }
            }
            if (System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(START_SECONDS)) {
                throw new IOException("the nodes found no leader within " + START_SECONDS
                        + " seconds; they keep trying, and 'kv raft status' shows their state");
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            nodes = nodes();
        }
    }

    private Path log(String name) {
        return directory.resolve(name).resolve("log.txt");
    }

    /** Runs a node in this process, until it is killed. */
    public void run(String name) throws IOException, InterruptedException {
        RaftServer.run(directory, file, known(name));
    }

    /** Returns the name, or throws if there is no such node. */
    public String known(String name) {
        if (!file.names().contains(name)) {
            throw new IllegalArgumentException(
                    "there is no node '" + name + "', only " + String.join(", ", file.names()));
        }
        return name;
    }

    /** Kills a node like {@code kill -9}. Returns whether it was running. */
    public boolean kill(String name) throws IOException, InterruptedException {
        OptionalLong pid = pid(known(name));
        Optional<ProcessHandle> process = pid.isEmpty() ? Optional.empty() : ProcessHandle.of(pid.getAsLong());
        if (process.isPresent()) {
            process.get().destroyForcibly();
            NodeProcesses.awaitEnd(process.get(), STOP_SECONDS);
        }
        return process.isPresent();
    }

    /** Kills all nodes. No graceful shutdown is needed, because every acknowledged write is on disk. */
    public void stop() throws IOException, InterruptedException {
        for (String name : file.names()) {
            kill(name);
        }
    }
}
