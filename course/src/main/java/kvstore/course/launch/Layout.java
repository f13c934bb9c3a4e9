package kvstore.course.launch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kvstore.course.learn.Week;
import kvstore.course.raft.node.RaftCluster;
import kvstore.course.raft.node.RaftNodeMain;
import kvstore.simple.cluster.Groups;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.NodeFiles;
import kvstore.simple.replication.ReplicaMain;
import kvstore.simple.server.ServerMain;
import kvstore.simple.sharding.RouterMain;
import kvstore.simple.store.ServiceProcess;
import kvstore.simple.versions.VersionsMain;

/** The names, ports and arguments of each week's processes. */
final class Layout {
    private static final String SERVER = ServerMain.class.getName();
    private static final String ROUTER = RouterMain.class.getName();
    private static final String REPLICA = ReplicaMain.class.getName();

    private final Path directory;

    Layout(Path directory) {
        this.directory = directory;
    }

    static int defaultPort(Week week) {
        return switch (week) {
            case WEEK4 -> 7440;
            case WEEK5 -> 7540;
            case WEEK6 -> 7640;
            case WEEK7 -> 7771;
            case WEEK8 -> 7881;
            case WEEK9 -> 7940;
            case WEEK10 -> 7040;
            case WEEK12 -> 7120;
            default -> throw new IllegalArgumentException("no processes: week=" + week);
        };
    }

    /** Returns the processes of week 4, 5, 6, 10 or 12. */
    List<LocalProcess> of(Week week, int first) {
        return switch (week) {
            case WEEK4 -> List.of(process("server", SERVER, false, List.of(first, first + 1)));
            case WEEK5 ->
                List.of(
                        process("router", ROUTER, false, List.of(first), first + 1, first + 2),
                        process("s1", SERVER, false, List.of(first + 1)),
                        process("s2", SERVER, false, List.of(first + 2)),
                        process("s3", SERVER, true, List.of(first + 3)),
                        process("s4", SERVER, true, List.of(first + 4)));
            case WEEK6 ->
                List.of(
                        process("a", REPLICA, false, List.of(first), first + 1),
                        process("b", REPLICA, false, List.of(first + 1)),
                        process("c", REPLICA, true, List.of(first + 2)));
            case WEEK10 -> services(first);
            case WEEK12 -> List.of(versions(first));
            default -> throw new IllegalArgumentException("no fixed processes: week=" + week);
        };
    }

    /** Returns the single server of week 10, and its optional Raft nodes on the following ports. */
    private List<LocalProcess> services(int first) {
        Path store = directory.resolve(ServiceMain.SERVER).resolve(ServiceProcess.STORE);
        List<LocalProcess> processes = new ArrayList<>(List.of(service(ServiceMain.SERVER, store, first, false)));
        for (int node = 1; node <= Groups.NODES; node++) {
            Path log =
                    directory.resolve(ServiceMain.CLUSTER).resolve("n" + node).resolve(NodeFiles.LOG);
            processes.add(service("n" + node, log, first + node, true));
        }
        return processes;
    }

    private LocalProcess service(String name, Path store, int port, boolean isNode) {
        List<Integer> ports = new ArrayList<>(List.of(port, port + ServiceProcess.METRICS_PORT_DISTANCE));
        if (isNode) {
            ports.add(port - ClusterFile.REDIS_PORT_DISTANCE + ClusterFile.PEER_PORT_DISTANCE);
        }
        List<String> arguments = List.of(
                ServiceMain.class.getName(), directory.toAbsolutePath().toString(), name, Integer.toString(port));
        return new LocalProcess(name, store, ports, arguments, isNode);
    }

    private LocalProcess versions(int port) {
        Path store = directory.resolve("server").resolve("store");
        List<String> arguments =
                List.of(VersionsMain.class.getName(), store.toAbsolutePath().toString(), Integer.toString(port));
        return new LocalProcess("server", store, List.of(port), arguments, false);
    }

    static List<LocalProcess> of(RaftCluster cluster) throws IOException {
        return nodes(cluster, "", RaftNodeMain.class, false);
    }

    /** Returns the router of week 9 and the nodes of its groups. The last group is optional. */
    List<LocalProcess> of(int routerPort, Map<String, RaftCluster> groups) throws IOException {
        Path lock = directory.resolve("router").resolve("lock");
        List<String> arguments = List.of(
                ProjectMain.Router.class.getName(), lock.toAbsolutePath().toString(), Integer.toString(routerPort));
        List<LocalProcess> processes =
                new ArrayList<>(List.of(new LocalProcess("router", lock, List.of(routerPort), arguments, false)));
        for (Map.Entry<String, RaftCluster> group : groups.entrySet()) {
            boolean isOptional = group.getKey().equals(groupName(Groups.COUNT));
            processes.addAll(nodes(group.getValue(), group.getKey(), ProjectMain.Node.class, isOptional));
        }
        return processes;
    }

    static String groupName(int group) {
        return "g" + group;
    }

    private static List<LocalProcess> nodes(RaftCluster cluster, String prefix, Class<?> main, boolean isOptional)
            throws IOException {
        List<LocalProcess> nodes = new ArrayList<>();
        for (String name : cluster.names()) {
            nodes.add(new LocalProcess(
                    prefix + name,
                    cluster.directory().resolve(name).resolve(NodeFiles.LOG),
                    cluster.ports(name),
                    List.of(main.getName(), cluster.directory().toAbsolutePath().toString(), name),
                    isOptional));
        }
        return nodes;
    }

    private LocalProcess process(String name, String main, boolean isOptional, List<Integer> ports, int... peers) {
        Path store = directory.resolve(name).resolve("store");
        List<String> arguments =
                new ArrayList<>(List.of(main, store.toAbsolutePath().toString()));
        ports.forEach(port -> arguments.add(port.toString()));
        IntStream.of(peers).forEach(port -> arguments.add(Integer.toString(port)));
        return new LocalProcess(name, store, ports, arguments, isOptional);
    }
}
