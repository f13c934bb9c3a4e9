package kvstore.course.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kvstore.admin.cluster.NodePorts;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Output;
import kvstore.course.learn.Week;
import kvstore.course.raft.node.NodeTable;
import kvstore.course.raft.node.RaftCluster;
import kvstore.directory.CheckedText;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import kvstore.simple.cluster.Groups;
import kvstore.simple.cluster.RemoteGroups;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.NodeFiles;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one week, with their files in one directory. The file {@code RUN} records the week and
 * the first port; weeks 7 and 8 have the files of a {@link RaftCluster} instead. Week 9 has a cluster in a
 * subdirectory for each group.
 */
public final class Deployment {
    private static final String RUN = "RUN";
    private static final Pattern RUN_LINES =
            Pattern.compile("processes format 1\n(week[4569]|week1[02]) from port ([0-9]{1,5})\n");
    private static final int MAX_RUN_BYTES = 128;

    private static final int MIN_PORT = 1024;
    private static final int MAX_PORT = 65_000;
    private static final long START_SECONDS = 60;
    private static final long POLL_MILLIS = 50;

    private final Path directory;
    private final List<LocalProcess> processes;

    /** The Raft groups, by the prefix of their processes' names. A single cluster has the empty prefix. */
    private final Map<String, RaftCluster> groups;

    /** The processes of a failed start, whose crashes have been reported already. */
    private final List<LocalProcess> failed = new ArrayList<>();

    private Deployment(Path directory, List<LocalProcess> processes, Map<String, RaftCluster> groups) {
        this.directory = directory;
        this.processes = processes;
        this.groups = groups;
    }

    /** Returns the nodes of a cluster. */
    public static Deployment of(RaftCluster cluster) throws IOException {
        return new Deployment(cluster.directory(), Layout.of(cluster), Map.of("", cluster));
    }

    private static Deployment of(Week week, Path directory, int port) throws IOException {
        if (week != Week.WEEK9) {
            return new Deployment(directory, new Layout(directory).of(week, port), Map.of());
        }
        Map<String, RaftCluster> groups = new TreeMap<>();
        for (int group = 1; group <= Groups.COUNT; group++) {
            Path files = directory.resolve(Layout.groupName(group));
            groups.put(Layout.groupName(group), RaftCluster.in(files).orElseThrow(() -> DataDirectory.missing(files)));
        }
        return new Deployment(directory, new Layout(directory).of(port, groups), groups);
    }

    /** Rejects a group of week 9, because a node with another state machine would discard the commands in its log. */
    public static void requireIndependent(Path cluster) {
        if (Files.isRegularFile(cluster.resolve("..").resolve(RUN))) {
            throw new IllegalArgumentException(
                    cluster + " belongs to the processes of its parent directory; start them with 'kv learn run'");
        }
    }

    /** Returns the week's deployment in a directory, if there is one. */
    public static Optional<Deployment> in(Week week, Path directory) throws IOException {
        if (week.hasNodes()) {
            Optional<RaftCluster> cluster = RaftCluster.in(directory);
            if (cluster.isEmpty()) {
                return Optional.empty();
            }
            requireIndependent(directory);
            cluster.get().requireSimpleEngine();
            return Optional.of(of(cluster.get()));
        }
        Path file = directory.resolve(RUN);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Matcher lines = CheckedText.parts(
                file, CheckedText.read(RealDisk.instance(), file, MAX_RUN_BYTES), RUN_LINES, "processes of format 1");
        if (Week.named(lines.group(1)) != week) {
            throw new IllegalArgumentException(
                    directory + " has the processes of " + lines.group(1) + "; choose another directory with --data");
        }
        return Optional.of(of(week, directory, Integer.parseInt(lines.group(2))));
    }

    /**
     * Opens or creates the week's deployment.
     *
     * @param port the Redis port of the first process; {@code null} for the recorded or default port
     */
    public static Deployment open(Week week, Path directory, @Nullable Integer port) throws IOException {
        Optional<Deployment> existing = in(week, directory);
        if (existing.isEmpty()) {
            return create(week, directory, port == null ? Layout.defaultPort(week) : port);
        }
        if (port != null && !port.equals(existing.get().processes.get(0).ports().get(0))) {
            throw new IllegalArgumentException("the processes in " + directory
                    + " have other ports; leave out --port, or choose another directory with --data");
        }
        return existing.get();
    }

    private static Deployment create(Week week, Path directory, int port) throws IOException {
        if (port < MIN_PORT || port > MAX_PORT) {
            throw new IllegalArgumentException(
                    "--port is a number from " + MIN_PORT + " to " + MAX_PORT + ", not " + port);
        }
        if (week.hasNodes()) {
            return of(createCluster(directory, port));
        }
        ClusterFile.requireEmpty(directory);
        if (week == Week.WEEK9) {
            createGroups(directory, port);
        } else {
            requireFreePorts(new Layout(directory).of(week, port), "--port");
        }
        if (week == Week.WEEK10) {
            int basePort = port + 1 - ClusterFile.REDIS_PORT_DISTANCE;
            ClusterFile.create(
                    directory.resolve(ServiceMain.CLUSTER), Groups.NODES, basePort, new SimpleLeveledEngine());
        }
        Files.createDirectories(directory);
        publish(
                directory,
                RUN,
                new String(CheckedText.encode("processes format 1\n" + week + " from port " + port + "\n"), UTF_8));
        return of(week, directory, port);
    }

    private static RaftCluster createCluster(Path directory, int redisPort) throws IOException {
        return RaftCluster.create(
                directory, Groups.NODES, redisPort - ClusterFile.REDIS_PORT_DISTANCE, NodeFiles.SIMPLE_ENGINE);
    }

    /** Checks all ports first, so that a port in use leaves no files. */
    private static void createGroups(Path directory, int routerPort) throws IOException {
        int nodes = Groups.COUNT * Groups.NODES;
        NodePorts.require(IntStream.rangeClosed(routerPort, routerPort + nodes), "--port");
        NodePorts.requireFor(nodes, RemoteGroups.port(routerPort, 1, 1) - ClusterFile.REDIS_PORT_DISTANCE);
        for (int group = 1; group <= Groups.COUNT; group++) {
            createCluster(directory.resolve(Layout.groupName(group)), RemoteGroups.port(routerPort, group, 1));
        }
    }

    static void publish(Path directory, String name, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        DataDirectory.publish(directory, RealDisk.instance(), name, file -> file.append(bytes, 0, bytes.length));
    }

    private static void requireFreePorts(List<LocalProcess> processes, String options) throws IOException {
        NodePorts.require(
                processes.stream().flatMap(process -> process.ports().stream()).mapToInt(port -> port), options);
    }

    /**
     * Starts the processes that are not running, and waits until they are ready. If one fails, all that this call
     * started are killed. Returns a line for each selected process.
     *
     * @param names empty for the week's initial processes and those that were added
     */
    public List<String> start(List<String> names, Program program, Environment environment)
            throws IOException, InterruptedException {
        List<LocalProcess> selected = select(names);
        List<LocalProcess> running = running();
        if (!running.isEmpty() && !program.isRecordedIn(directory)) {
            throw new IllegalArgumentException(
                    "the processes in " + directory + " are running other code; stop them first");
        }
        if (groups.size() > 1
                && program.replacesReferenceIn(directory)
                && processes.stream().anyMatch(LocalProcess::hasRun)) {
            throw new IllegalArgumentException(
                    "the logs in " + directory
                            + " have the commands of our solution, which yours cannot replay; delete the directory, or choose another with --data");
        }
        List<LocalProcess> stopped =
                selected.stream().filter(process -> !running.contains(process)).toList();
        requireFreePorts(stopped, "--port and a new --data");
        for (LocalProcess process : stopped) {
            process.checkPassword();
        }
        reportCrashes(stopped, environment);
        program.recordIn(directory);
        launch(stopped, program.launcher(environment), environment);
        List<String> leaders = new ArrayList<>();
        for (Map.Entry<String, RaftCluster> group : groups.entrySet()) {
            group.getValue().leader().ifPresent(leader -> leaders.add(group.getKey() + leader.name()));
        }
        return selected.stream()
                .map(process ->
                        process.name() + "  127.0.0.1:" + process.ports().get(0) + "  "
                                + (running.contains(process) ? "already running" : "started, log in " + process.log())
                                + (leaders.contains(process.name()) ? "  (leader)" : ""))
                .toList();
    }

    private void launch(List<LocalProcess> stopped, NodeProcesses launcher, Environment environment)
            throws IOException, InterruptedException {
        Map<LocalProcess, Process> started = new LinkedHashMap<>();
        try {
            for (LocalProcess process : stopped) {
                Files.createDirectories(process.log().getParent());
                started.put(process, launcher.start(process.arguments(), process.log()));
            }
            awaitReady(started);
        } catch (IOException | InterruptedException | RuntimeException e) {
            for (Process process : started.values()) {
                LocalProcess.kill(process.toHandle());
            }
            reportCrashes(stopped, environment);
            failed.addAll(stopped);
            throw e;
        }
    }

    private void awaitReady(Map<LocalProcess, Process> started) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (true) {
            Optional<LocalProcess> starting = started.keySet().stream()
                    .filter(process -> !process.isListening())
                    .findFirst();
            boolean isReady = starting.isEmpty() && !awaitsLeader();
            for (Map.Entry<LocalProcess, Process> each : started.entrySet()) {
                if (!each.getValue().isAlive()) {
                    throw new IOException(each.getKey().name() + " exited while starting; see "
                            + each.getKey().log());
                }
            }
            if (isReady) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(starting.map(process -> process.name() + " did not open its port")
                                .orElse("no leader committed an entry")
                        + " within " + START_SECONDS + " seconds; see the logs in " + directory
                        + ", and test your own code with 'kv learn check'");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private boolean awaitsLeader() throws IOException, InterruptedException {
        for (RaftCluster group : groups.values()) {
            List<RaftCluster.Node> nodes = group.nodes();
            boolean hasQuorum =
                    2 * nodes.stream().filter(node -> node.pid().isPresent()).count() > nodes.size();
            if (hasQuorum && nodes.stream().noneMatch(node -> node.leads() && node.committed() > 0)) {
                return true;
            }
        }
        return false;
    }

    /** Kills the named processes, or all. Returns the names of those that were running. */
    public List<String> stop(List<String> names, Environment environment) throws IOException, InterruptedException {
        return stop(names, false, environment);
    }

    /** Like {@link #stop(List, Environment)}; with {@code sigterm}, each process may finish its work first. */
    public List<String> stop(List<String> names, boolean sigterm, Environment environment)
            throws IOException, InterruptedException {
        List<String> killed = new ArrayList<>();
        List<LocalProcess> selected = select(names);
        for (LocalProcess process : selected) {
            Optional<ProcessHandle> handle = process.handle();
            if (handle.isPresent()) {
                if (sigterm) {
                    LocalProcess.terminate(handle.get());
                } else {
                    LocalProcess.kill(handle.get());
                }
                killed.add(process.name());
            }
        }
        reportCrashes(
                selected.stream().filter(process -> !failed.contains(process)).toList(), environment);
        return killed;
    }

    /** Returns the Redis port of a process. */
    public int portOf(String name) {
        return named(name).ports().get(0);
    }

    /** Returns the file with a process's output. Its directory has all other files of the process too. */
    public Path logOf(String name) {
        return named(name).log();
    }

    private LocalProcess named(String name) {
        return processes.stream()
                .filter(process -> process.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no such process: name=" + name));
    }

    /** Prints the state of the Raft nodes whenever it changes, until none runs. */
    public void watch(Output out) throws IOException, InterruptedException {
        NodeTable.watch(groups, out);
    }

    /** Prints the stack traces of the nodes of a cluster that crashed in their last run. */
    public static void reportCrashes(RaftCluster cluster, Environment environment) throws IOException {
        reportCrashes(Layout.of(cluster), environment);
    }

    private static void reportCrashes(List<LocalProcess> processes, Environment environment) throws IOException {
        for (LocalProcess process : processes) {
            process.crashReport().forEach(line -> environment.err().println(Escaping.visible(line)));
        }
    }

    private List<LocalProcess> running() throws IOException {
        List<LocalProcess> running = new ArrayList<>();
        for (LocalProcess process : processes) {
            process.handle().ifPresent(handle -> running.add(process));
        }
        return running;
    }

    private List<LocalProcess> select(List<String> names) throws IOException, InterruptedException {
        List<String> known = processes.stream().map(LocalProcess::name).toList();
        List<String> wanted = new ArrayList<>();
        for (String name : names) {
            String prefix = name.replaceFirst("leader$", "");
            RaftCluster group = name.isEmpty() ? null : groups.get(prefix);
            if (group != null && name.equals(prefix)) {
                group.names().forEach(node -> wanted.add(prefix + node));
            } else if (group != null) {
                wanted.add(prefix
                        + group.leader()
                                .orElseThrow(() -> new IOException("there is no leader now; try again, or name a node"))
                                .name());
            } else if (known.contains(name)) {
                wanted.add(name);
            } else {
                throw new IllegalArgumentException(
                        "there is no process '" + name + "', only " + String.join(", ", known));
            }
        }
        List<LocalProcess> running = running();
        return processes.stream()
                .filter(process -> names.isEmpty()
                        ? !process.isOptional() || process.hasRun() || running.contains(process)
                        : wanted.contains(process.name()))
                .toList();
    }
}
