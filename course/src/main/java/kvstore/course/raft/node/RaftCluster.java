package kvstore.course.raft.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import kvstore.StorageEngine;
import kvstore.admin.cluster.NodePorts;
import kvstore.cli.command.Engines;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import kvstore.net.KvServer;
import kvstore.raft.Role;
import kvstore.simple.launch.NodeStatus;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.NodeFiles;
import kvstore.simple.raft.RaftServer;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Server;
import kvstore.simple.server.ServerEngine;

/** A local cluster of the course's Raft nodes. Each node is a separate process with its own subdirectory. */
public final class RaftCluster {
    public static final String DEFAULT_ENGINE = "map";

    public static final String HOST = "127.0.0.1";

    private final Path directory;
    private final ClusterFile file;

    private RaftCluster(Path directory, ClusterFile file) {
        this.directory = directory;
        this.file = file;
    }

    /** Returns the name of a role, which is also the statistic that a node in that role reports. */
    public static String nameOf(Role role) {
        return role.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The cluster in a directory, if there is one. */
    public static Optional<RaftCluster> in(Path directory) throws IOException {
        return ClusterFile.isIn(directory)
                ? Optional.of(new RaftCluster(directory, ClusterFile.read(directory)))
                : Optional.empty();
    }

    /**
     * Creates the files of a new cluster.
     *
     * @param firstPort the first of the consecutive client ports
     */
    public static RaftCluster create(Path directory, int nodes, int firstPort, String engine) throws IOException {
        ClusterFile.requireEmpty(directory);
        NodePorts.requireFor(nodes, firstPort);
        NodePorts.require(
                IntStream.range(firstPort, firstPort + nodes).map(port -> port + ClusterFile.REDIS_PORT_DISTANCE),
                "--port");
        return new RaftCluster(directory, ClusterFile.create(directory, nodes, firstPort, Engines.named(engine)));
    }

    public Path directory() {
        return directory;
    }

    public List<String> names() {
        return file.names();
    }

    /** Returns a node's ports: for {@code kv --connect}, for Redis clients, and for its peers. */
    public List<Integer> ports(String name) {
        return List.of(file.clientPort(name), file.redisPort(name), file.peerPort(name));
    }

    private String engineOf(String name) throws IOException {
        return DataDirectory.engineOf(directory.resolve(name).resolve(NodeFiles.LOG), RealDisk.instance())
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

    /** Runs a node in this process, until it is killed. */
    @SuppressWarnings("try") // the servers are never referenced in the try body
    public void run(String name) throws IOException, InterruptedException {
        String engine = engineOf(known(name));
        StorageEngine storage = engine.equals(NodeFiles.SIMPLE_ENGINE) ? new ServerEngine() : Engines.named(engine);
        try (RaftServer node = new RaftServer(directory, name, storage, Commands::new)) {
            RaftService service = new RaftService(file, node.state(), node.thread());
            try (KvServer grpc = KvServer.start(service, HOST, file.clientPort(name));
                    Server redis = Server.start(file.redisPort(name), NodeStatus.addedTo(node))) {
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
