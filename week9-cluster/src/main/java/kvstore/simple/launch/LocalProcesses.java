package kvstore.simple.launch;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;
import kvstore.simple.cluster.Groups;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.NodeFiles;
import kvstore.simple.server.Invocation;
import kvstore.simple.server.ServerEngine;

/**
 * The processes of a cluster. Each runs the same main class, with its name as the last argument. {@link #run} starts them
 * in the foreground, and {@code kv learn run} in the background.
 */
public final class LocalProcesses {
    public static final String ROUTER = "router";

    private static final int GROUP_SIZE = 3;
    private static final long STOP_SECONDS = 30;

    private final Class<?> main;
    private final Invocation invocation;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final List<Path> groups = new ArrayList<>();

    /** Whether the groups exist. They are all created at the first start, so one that is missing later is lost. */
    private boolean hasGroups;

    /** Set by the shutdown hook. */
    private volatile boolean isStopping;

    /** The processes that have been started. The shutdown hook reads them. */
    private final Map<Member, Process> started = new ConcurrentHashMap<>();

    /** The code of one process. */
    @FunctionalInterface
    public interface Program {
        void run() throws IOException, InterruptedException;
    }

    /** The code of a Raft node's process. */
    @FunctionalInterface
    public interface NodeProgram {
        void run(Node node) throws IOException, InterruptedException;
    }

    /**
     * A Raft node.
     *
     * @param directory the directory of its group
     * @param name its name in the group, such as {@code n1}
     * @param label the name of its process, such as {@code g2n1}
     */
    public record Node(Path directory, String name, String label, int port) {}

    /**
     * One process.
     *
     * @param store the directory that it locks while it runs
     */
    public record Member(String name, int port, Path store, Program program) {
        boolean isRouter() {
            return name.equals(ROUTER);
        }
    }

    public LocalProcesses(Class<?> main, Invocation invocation) {
        this.main = main;
        this.invocation = invocation;
    }

    /** Adds the router, on the first port. Its groups must follow, named {@code g1} and so on. */
    public void addRouter(Program program) throws IOException {
        Path lock = invocation.directory().resolve(ROUTER).resolve("lock");
        hasGroups = RealDisk.instance().isDirectory(lock);
        for (int group = 1; group <= Groups.COUNT; group++) {
            hasGroups |= ClusterFile.isIn(invocation.directory().resolve("g" + group));
        }
        if (!hasGroups) {
            ClusterFile.requireEmpty(invocation.directory());
        }
        members.put(ROUTER, new Member(ROUTER, invocation.port(), lock, () -> runLocked(lock, program)));
    }

    /** The router has no store. Its lock keeps out a second router, and identifies its process. */
    private static void runLocked(Path directory, Program program) throws IOException, InterruptedException {
        RealDisk.instance().createDirectories(directory);
        try (Closeable _ = RealDisk.instance().lock(directory.resolve(FileNames.LOCK))) {
            program.run();
            Thread.currentThread().join();
        }
    }

    /**
     * Adds the nodes of a Raft group, and creates their files on the first start.
     *
     * @param group the subdirectory, and the prefix of the nodes' labels; empty if there is no router
     */
    public void addGroup(String group, int firstPort, NodeProgram program) throws IOException {
        Path directory = invocation.directory().resolve(group);
        groups.add(directory);
        int size = hasGroups && !ClusterFile.isIn(directory) ? GROUP_SIZE : openGroup(directory, firstPort);
        for (int number = 1; number <= size; number++) {
            String name = "n" + number;
            Node node = new Node(directory, name, group + name, firstPort + number - 1);
            Path log = directory.resolve(name).resolve(NodeFiles.LOG);
            members.put(node.label(), new Member(node.label(), node.port(), log, () -> program.run(node)));
        }
    }

    /** Reads or creates a group's files. Returns the number of its nodes. */
    private int openGroup(Path directory, int firstPort) throws IOException {
        int basePort = firstPort - ClusterFile.REDIS_PORT_DISTANCE;
        ClusterFile cluster = ClusterFile.isIn(directory)
                ? ClusterFile.read(directory)
                : ClusterFile.create(directory, GROUP_SIZE, basePort, new ServerEngine());
        if (cluster.firstPort() != basePort) {
            throw new IllegalArgumentException(invocation.directory() + " was created with port "
                    + (invocation.port() + cluster.firstPort() - basePort) + "; pass that port, or another directory");
        }
        return cluster.names().size();
    }

    /** Throws if a group is lost. No process may start then, but those that run can still be stopped. */
    public static void requireGroup(Path directory) throws IOException {
        if (!ClusterFile.isIn(directory)) {
            throw new IOException(
                    "the Raft group in " + directory
                            + " is missing or incomplete, and an empty one would lose its keys; put it back, or start in a new directory");
        }
    }

    public List<Member> members() {
        return List.copyOf(members.values());
    }

    /** Returns the main class and the arguments that run one process. */
    public List<String> argumentsOf(String name) {
        return List.of(
                main.getName(),
                invocation.directory().toAbsolutePath().toString(),
                Integer.toString(invocation.port()),
                name);
    }

    /** Runs the named process in this JVM, or else all processes as its children, until the router exits. */
    public void run() throws IOException, InterruptedException {
        for (Path group : groups) {
            requireGroup(group);
        }
        String name = invocation.extra().orElse(null);
        if (name == null) {
            runAll();
            return;
        }
        Member member = members.get(name);
        if (member == null) {
            throw new IllegalArgumentException(
                    "there is no process '" + name + "', only " + String.join(", ", members.keySet()));
        }
        member.program().run();
    }

    private void runAll() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stopAll));
        List<CompletableFuture<Void>> exits = new ArrayList<>();
        CompletableFuture<Void> routerExit = new CompletableFuture<>();
        for (Map.Entry<String, Member> member : members.entrySet()) {
            String name = member.getKey();
            Process process = new ProcessBuilder(commandOf(name)).inheritIO().start();
            started.put(member.getValue(), process);
            System.out.println(name + " is process " + process.pid() + ", on port "
                    + member.getValue().port());
            CompletableFuture<Void> exit = process.onExit().thenRun(() -> System.out.println(name + " has exited"));
            exits.add(exit);
            if (member.getValue().isRouter()) {
                routerExit = exit;
            }
        }
        CompletableFuture.anyOf(routerExit, CompletableFuture.allOf(exits.toArray(CompletableFuture<?>[]::new)))
                .join();
        if (!isStopping) { // the shutdown hook stops the rest
            throw new IOException(
                    routerExit.isDone() ? "no client can connect without the router" : "all processes have exited");
        }
    }

    private List<String> commandOf(String name) {
        List<String> command = new ArrayList<>();
        if (invocation.directory().getFileSystem().getSeparator().equals("/")) {
            // Ctrl-C reaches all processes at once. The children ignore it, and stopAll stops them in order.
            command.addAll(List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "sh"));
        }
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(argumentsOf(name));
        return command;
    }

    /** Stops the router first, because its commands in progress need the nodes. */
    private void stopAll() {
        isStopping = true;
        stop(started.entrySet().stream()
                .filter(process -> process.getKey().isRouter())
                .map(process -> process.getValue().toHandle())
                .toList());
        stop(ProcessHandle.current().children().toList());
    }

    /** Sends SIGTERM to processes, and kills those that do not exit in time. */
    private static void stop(List<ProcessHandle> children) {
        children.forEach(ProcessHandle::destroy);
        for (ProcessHandle child : children) {
            child.onExit()
                    .completeOnTimeout(child, STOP_SECONDS, TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
        }
    }
}
