package kvstore.course.standalone;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kvstore.KeyValueStore;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.RaftServer;
import kvstore.simple.server.Handler;

/** The processes of a cluster. Each runs the same main class, with its name as the last argument. */
final class LocalNodes {
    private static final int GROUP_SIZE = 3;
    private static final long STOP_SECONDS = 30;

    private final Invocation invocation;
    private final Map<String, Member> members = new LinkedHashMap<>();

    /** Set by the shutdown hook. */
    private volatile boolean isStopping;

    private record Member(int port, Invocation.Program program) {}

    LocalNodes(Invocation invocation) {
        this.invocation = invocation;
    }

    void add(String name, int port, Invocation.Program program) {
        members.put(name, new Member(port, program));
    }

    /**
     * Adds the nodes of a Raft group, and creates their files on the first start.
     *
     * @param group the subdirectory, and the prefix of the nodes' names
     */
    void addGroup(String group, int firstPort, Function<KeyValueStore, Handler> commands) throws IOException {
        Path directory = invocation.directory().resolve(group);
        addNodes(group, firstPort, name -> unused -> {
            try (RaftServer node = new RaftServer(directory, name, new SimpleLeveledEngine(), commands)) {
                node.listen();
                node.run(line -> System.out.println(group + name + " " + line), answer -> {});
            }
        });
    }

    /** Like {@link #addGroup}, with the program of each node by its name in the group. */
    void addNodes(String group, int firstPort, Function<String, Invocation.Program> programs) throws IOException {
        Path directory = invocation.directory().resolve(group);
        int basePort = firstPort - ClusterFile.REDIS_PORT_DISTANCE;
        ClusterFile cluster = ClusterFile.isIn(directory)
                ? ClusterFile.read(directory)
                : ClusterFile.create(directory, GROUP_SIZE, basePort, new SimpleLeveledEngine());
        if (cluster.firstPort() != basePort) {
            throw new IllegalArgumentException(invocation.directory() + " was created with port "
                    + (invocation.port() + cluster.firstPort() - basePort) + "; pass that port, or another directory");
        }
        for (String name : cluster.names()) {
            add(group + name, cluster.redisPort(name), programs.apply(name));
        }
    }

    /** Runs the named process in this JVM, or else all processes as its children. */
    void run(Class<?> main) throws IOException, InterruptedException {
        String name = invocation.process();
        if (name == null) {
            runAll(main);
            return;
        }
        Member member = members.get(name);
        if (member == null) {
            throw new IllegalArgumentException(
                    "there is no process '" + name + "', only " + String.join(", ", members.keySet()));
        }
        member.program().run(invocation);
    }

    private void runAll(Class<?> main) throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stopAll));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<CompletableFuture<Void>> exits = new ArrayList<>();
        for (Map.Entry<String, Member> member : members.entrySet()) {
            String name = member.getKey();
            Process process = new ProcessBuilder(
                            java,
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            main.getName(),
                            invocation.directory().toString(),
                            Integer.toString(invocation.port()),
                            name)
                    .inheritIO()
                    .start();
            System.out.println(name + " is process " + process.pid() + ", on port "
                    + member.getValue().port());
            exits.add(process.onExit().thenRun(() -> System.out.println(name + " has exited")));
        }
        exits.forEach(CompletableFuture::join);
        if (!isStopping) {
            throw new IOException("all processes have exited");
        }
    }

    /** Sends SIGTERM to the processes, and kills those that do not exit in time. */
    private void stopAll() {
        isStopping = true;
        List<ProcessHandle> children = ProcessHandle.current().children().toList();
        children.forEach(ProcessHandle::destroy);
        for (ProcessHandle child : children) {
            child.onExit()
                    .completeOnTimeout(child, STOP_SECONDS, TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
        }
    }
}
