package kvstore.course.launch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kvstore.course.learn.Week;
import kvstore.course.raft.node.RaftCluster;
import kvstore.course.raft.node.RaftNodeMain;
import kvstore.simple.cluster.Groups;
import kvstore.simple.launch.ClusterMain;
import kvstore.simple.launch.GroupMain;
import kvstore.simple.launch.LocalProcesses;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.NodeFiles;
import kvstore.simple.replication.ReplicaMain;
import kvstore.simple.server.Invocation;
import kvstore.simple.server.ServerMain;
import kvstore.simple.sharding.RouterMain;
import kvstore.simple.store.ServiceProcess;
import kvstore.simple.store.StoreMain;
import kvstore.simple.versions.VersionsMain;

/** The names, ports and arguments of each week's processes. From week 7 on, the week's main class lists them. */
final class Layout {
    private static final String SERVER = ServerMain.class.getName();
    private static final String ROUTER = RouterMain.class.getName();
    private static final String REPLICA = ReplicaMain.class.getName();
    private static final int REDIS_TO_PEER_PORT = ClusterFile.PEER_PORT_DISTANCE - ClusterFile.REDIS_PORT_DISTANCE;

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

    /** Returns the ports that a new directory's processes will use, before any file exists. */
    IntStream portsOf(Week week, int first) throws IOException {
        if (week.compareTo(Week.WEEK7) < 0 || week == Week.WEEK12) {
            return of(week, first).stream()
                    .flatMap(process -> process.ports().stream())
                    .mapToInt(port -> port);
        }
        int count = week.hasNodes() ? Groups.NODES : 1 + Groups.COUNT * Groups.NODES;
        return IntStream.range(first, first + count).flatMap(port -> IntStream.of(port, port + REDIS_TO_PEER_PORT));
    }

    /** Returns the processes of a week. In an empty directory, its Raft groups are created. */
    List<LocalProcess> of(Week week, int first) throws IOException {
        Invocation invocation = new Invocation(directory, first, Optional.empty());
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
            case WEEK7, WEEK8 -> of(GroupMain.processes(invocation), week);
            case WEEK9 -> of(ClusterMain.processes(invocation), week);
            case WEEK10 -> of(StoreMain.processes(invocation), week);
            case WEEK12 -> List.of(process("server", VersionsMain.class.getName(), false, List.of(first)));
            default -> throw new IllegalArgumentException("no processes: week=" + week);
        };
    }

    /** Week 9 leaves its last group for the student to add. */
    private static List<LocalProcess> of(LocalProcesses program, Week week) {
        List<LocalProcess> processes = new ArrayList<>();
        for (LocalProcesses.Member member : program.members()) {
            List<Integer> ports = new ArrayList<>(List.of(member.port()));
            if (!member.name().equals(LocalProcesses.ROUTER)) {
                ports.add(member.port() + REDIS_TO_PEER_PORT);
            } else if (week == Week.WEEK10) {
                ports.add(member.port() + ServiceProcess.METRICS_PORT_DISTANCE);
            }
            boolean isOptional = week == Week.WEEK9 && member.name().startsWith("g" + Groups.COUNT);
            processes.add(new LocalProcess(
                    member.name(), member.store(), ports, program.argumentsOf(member.name()), isOptional));
        }
        return processes;
    }

    /** Returns week 10's processes in a directory of version 0.9 or earlier: a server, and three optional Raft nodes. */
    List<LocalProcess> services(int first) {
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
            ports.add(port + REDIS_TO_PEER_PORT);
        }
        List<String> arguments = List.of(
                ServiceMain.class.getName(), directory.toAbsolutePath().toString(), name, Integer.toString(port));
        return new LocalProcess(name, store, ports, arguments, isNode);
    }

    /** Returns the nodes of {@code kv raft start}, which also serve {@code kv --connect}. */
    static List<LocalProcess> of(RaftCluster cluster) {
        String directory = cluster.directory().toAbsolutePath().toString();
        return cluster.names().stream()
                .map(name -> new LocalProcess(
                        name,
                        cluster.directory().resolve(name).resolve(NodeFiles.LOG),
                        cluster.ports(name),
                        List.of(RaftNodeMain.class.getName(), directory, name),
                        false))
                .toList();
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
