package kvstore.course.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.course.learn.Watchdog;
import kvstore.course.raft.node.RaftCluster;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;
import kvstore.net.link.Sockets;
import kvstore.net.link.Timeouts;
import kvstore.simple.launch.NodeStatus;
import kvstore.simple.operations.Peers;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.simple.store.ServiceProcess;
import kvstore.simple.store.StoreMain;

/**
 * One process of a {@link Deployment}. It is identified by the lock on its store, so no process ID can become stale.
 * A node that has lost its group's directory is identified by its arguments.
 *
 * @param ports the ports that it listens on; the first is for clients
 * @param arguments the main class and its arguments
 * @param isOptional whether it starts only if it is named, or has run before
 */
record LocalProcess(String name, Path store, List<Integer> ports, List<String> arguments, boolean isOptional) {
    private static final long STOP_SECONDS = 60;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_REPORT_LINES = 16;

    String address() {
        return RaftCluster.HOST + ":" + ports.getFirst();
    }

    /** Returns whether this is a Raft node, named like {@code n1} or {@code g2n1}. */
    boolean isNode() {
        return name.matches("(g\\d)?n\\d");
    }

    /** Returns a node's group: {@code g2}, or the empty string if there is only one. */
    String group() {
        return name.replaceFirst("n\\d$", "");
    }

    /** Returns whether this is a node of week 9 or 10 whose group has lost its directory, and with it the lock. */
    boolean hasLostGroup() throws IOException {
        return isNode() && !group().isEmpty() && !ClusterFile.isIn(groupDirectory());
    }

    Path groupDirectory() {
        return store.toAbsolutePath().resolveSibling("").resolveSibling("");
    }

    /** Returns whether this is a running node without the port for {@code kv --connect}, which it was expected to have. */
    boolean servesOnlyRedis() throws IOException {
        return isNode() && !isListening() && status().isPresent();
    }

    String redisAddress() throws IOException {
        return RaftCluster.HOST + ":" + redisPort();
    }

    private int redisPort() throws IOException {
        return cluster().redisPort(name.substring(group().length()));
    }

    /** Returns a node's own view, unless it is stopped or does not reply. */
    Optional<NodeStatus> status() throws IOException {
        if (handle().isEmpty()) {
            return Optional.empty();
        }
        int port = redisPort();
        try (Client node = new Client(port, STATUS_TIMEOUT)) {
            return Optional.of(NodeStatus.parse(
                    node.handle(admitted(Command.of(NodeStatus.COMMAND))).as(Reply.Status.class)));
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    /** Returns a command as this process accepts it from the launcher. A node of week 10 needs its group's secret. */
    Command admitted(Command command) throws IOException {
        return isNode() && isProtected() ? new Peers(cluster().id()).wrap(command) : command;
    }

    private ClusterFile cluster() throws IOException {
        return ClusterFile.read(groupDirectory());
    }

    private boolean isProtected() {
        return List.of(StoreMain.class.getName(), ServiceMain.class.getName()).contains(arguments.getFirst());
    }

    Path log() {
        return store.resolveSibling("log.txt");
    }

    boolean hasRun() {
        return Files.exists(log());
    }

    Optional<ProcessHandle> handle() throws IOException {
        if (hasLostGroup()) {
            return ProcessHandle.allProcesses().filter(this::hasSameArguments).findFirst();
        }
        OptionalLong pid = RealDisk.instance().lockedBy(store.resolve(FileNames.LOCK));
        return pid.isEmpty() ? Optional.empty() : ProcessHandle.of(pid.getAsLong());
    }

    /** The arguments name the directory and the node. Java reports none on Windows, or for a very long command line. */
    private boolean hasSameArguments(ProcessHandle process) {
        List<String> all = process.info().arguments().map(List::of).orElse(List.of());
        return Collections.indexOfSubList(all, arguments) >= 0;
    }

    boolean isListening() {
        try (Socket socket = Sockets.connect(Sockets.loopback(ports.get(0)), Timeouts.CONNECT_AT_ONCE)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Rejects the start of a process of week 10 without a valid password. */
    void checkPassword() throws IOException {
        if (isProtected() && (!isNode() || group().isEmpty())) { // the nodes behind a router have none
            ServiceProcess.checkPassword(store.resolveSibling(""));
        }
    }

    /** Sends SIGTERM to a process, and waits until it has exited. */
    static void terminate(ProcessHandle process) throws IOException, InterruptedException {
        if (!process.supportsNormalTermination()) {
            throw new IllegalArgumentException("this operating system has no SIGTERM; leave out --sigterm");
        }
        process.destroy();
        NodeProcesses.awaitEnd(process, STOP_SECONDS);
    }

    /** Kills a process like {@code kill -9}, and waits until it has exited. */
    static void kill(ProcessHandle process) throws IOException, InterruptedException {
        process.destroyForcibly();
        NodeProcesses.awaitEnd(process, STOP_SECONDS);
    }

    /** Returns the beginning of the {@link Watchdog}'s report, or nothing if the last run did not crash. */
    List<String> crashReport() throws IOException {
        if (!Files.exists(log())) {
            return List.of();
        }
        return new String(Files.readAllBytes(log()), UTF_8)
                .lines()
                .dropWhile(line -> !line.startsWith(Watchdog.FATAL))
                .limit(MAX_REPORT_LINES)
                .map(line -> line.replace(Watchdog.FATAL, name + " crashed in its last run: ")
                        .replace("\t", "    "))
                .toList();
    }
}
