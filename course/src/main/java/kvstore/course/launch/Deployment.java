package kvstore.course.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kvstore.admin.cluster.NodePorts;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.course.learn.Week;
import kvstore.course.raft.node.RaftCluster;
import kvstore.directory.CheckedText;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import kvstore.raft.Role;
import kvstore.simple.launch.LocalProcesses;
import kvstore.simple.launch.NodeStatus;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.server.Command;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one week, with their files in one directory. The file {@code RUN} records the week and
 * the first port; weeks 7 and 8 have the files of a {@link RaftCluster} instead. Weeks 9 and 10 have a cluster in a
 * subdirectory for each group.
 */
public final class Deployment {
    private static final String RUN = "RUN";
    private static final Pattern RUN_LINES =
            Pattern.compile("processes format ([12])\n(week[4569]|week1[02]) from port ([0-9]{1,5})\n");
    private static final int MAX_RUN_BYTES = 128;

    private static final int MIN_PORT = 1024;
    private static final int MAX_PORT = 65_000;
    private static final long START_SECONDS = 60;
    private static final long POLL_MILLIS = 50;

    private final Path directory;
    private final List<LocalProcess> processes;

    /** The processes of a failed start, whose crashes have been reported already. */
    private final List<LocalProcess> failed = new ArrayList<>();

    private Deployment(Path directory, List<LocalProcess> processes) {
        this.directory = directory;
        this.processes = processes;
    }

    /** Returns the nodes of {@code kv raft start}. */
    public static Deployment of(RaftCluster cluster) {
        return new Deployment(cluster.directory(), Layout.of(cluster));
    }

    /** Rejects a group of week 9 or 10, because a node with another state machine would discard the commands in its log. */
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
            int port = ClusterFile.read(directory).redisPort("n1");
            return Optional.of(new Deployment(directory, new Layout(directory).of(week, port)));
        }
        Path file = directory.resolve(RUN);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Matcher lines = CheckedText.parts(
                file,
                CheckedText.read(RealDisk.instance(), file, MAX_RUN_BYTES),
                RUN_LINES,
                "processes of format 1 or 2");
        if (Week.named(lines.group(2)) != week) {
            throw new IllegalArgumentException(
                    directory + " has the processes of " + lines.group(2) + "; choose another directory with --data");
        }
        Layout layout = new Layout(directory);
        int port = Integer.parseInt(lines.group(3));
        boolean isCurrent = Integer.parseInt(lines.group(1)) >= formatOf(week);
        return Optional.of(new Deployment(directory, isCurrent ? layout.of(week, port) : layout.services(port)));
    }

    /** In format 1, week 10 has a single server instead of the final program. */
    private static int formatOf(Week week) {
        return week == Week.WEEK10 ? 2 : 1;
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
        ClusterFile.requireEmpty(directory);
        Layout layout = new Layout(directory);
        NodePorts.require(layout.portsOf(week, port), "--port");
        Deployment deployment = new Deployment(directory, layout.of(week, port));
        if (!week.hasNodes()) {
            Files.createDirectories(directory);
            String lines = "processes format " + formatOf(week) + "\n" + week + " from port " + port + "\n";
            publish(directory, RUN, new String(CheckedText.encode(lines), UTF_8));
        }
        return deployment;
    }

    static void publish(Path directory, String name, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        DataDirectory.publish(directory, RealDisk.instance(), name, file -> file.append(bytes, 0, bytes.length));
    }

    /**
     * Starts the processes that are not running, and waits until they are ready. If one fails, all that this call
     * started are killed. Returns a line for each selected process.
     *
     * @param names empty for the week's initial processes and those that were added
     */
    public List<String> start(List<String> names, Program program, Environment environment)
            throws IOException, InterruptedException {
        requireGroups();
        List<LocalProcess> selected = select(names);
        List<LocalProcess> running = running();
        if (!running.isEmpty() && !program.isRecordedIn(directory)) {
            throw new IllegalArgumentException(
                    "the processes in " + directory + " are running other code; stop them first");
        }
        for (LocalProcess process : running) {
            // 'kv raft start' promises a further port, which the nodes of 'kv learn run' do not open.
            if (process.servesOnlyRedis()) {
                throw new IllegalArgumentException("the nodes in " + directory
                        + " were started by 'kv learn run', and serve only Redis clients; stop them first");
            }
        }
        boolean hasShards = groups().size() > 1;
        if (hasShards
                && program.replacesOurShardIn(directory)
                && processes.stream().anyMatch(LocalProcess::hasRun)) {
            throw new IllegalArgumentException(
                    "the logs in " + directory
                            + " have the commands of our week9, which yours cannot replay; delete the directory, or choose another with --data");
        }
        List<LocalProcess> stopped =
                selected.stream().filter(process -> !running.contains(process)).toList();
        NodePorts.require(
                stopped.stream().flatMap(process -> process.ports().stream()).mapToInt(port -> port),
                "--port and a new --data");
        for (LocalProcess process : stopped) {
            process.checkPassword();
        }
        reportCrashes(stopped, environment);
        if (hasShards) {
            program.recordShardIn(directory);
        }
        program.recordIn(directory);
        launch(stopped, program.launcher(environment), environment);
        List<String> leaders = new ArrayList<>();
        for (String group : groups().keySet()) {
            leaderOf(group).ifPresent(leaders::add);
        }
        return selected.stream()
                .map(process -> process.name() + "  " + process.address() + "  "
                        + (running.contains(process) ? "already running" : "started, log in " + process.log())
                        + (leaders.contains(process.name()) ? "  (leader)" : ""))
                .toList();
    }

    /** Throws if a group of week 9 or 10 has lost its directory. */
    void requireGroups() throws IOException {
        for (LocalProcess node : nodes()) {
            if (node.hasLostGroup()) {
                LocalProcesses.requireGroup(node.groupDirectory());
            }
        }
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

    private boolean awaitsLeader() throws IOException {
        List<LocalProcess> running = running();
        for (List<LocalProcess> nodes : groups().values()) {
            boolean hasQuorum = 2 * nodes.stream().filter(running::contains).count() > nodes.size();
            if (hasQuorum && leaders(nodes).values().stream().noneMatch(status -> status.commit() > 0)) {
                return true;
            }
        }
        return false;
    }

    List<LocalProcess> nodes() {
        return processes.stream().filter(LocalProcess::isNode).toList();
    }

    private Map<String, List<LocalProcess>> groups() {
        return nodes().stream().collect(Collectors.groupingBy(LocalProcess::group));
    }

    /**
     * Returns the name of a group's leader with the highest term, if a running node is a leader.
     *
     * @param group such as {@code g2}; empty if there is only one
     */
    public Optional<String> leaderOf(String group) throws IOException {
        return leaders(groups().getOrDefault(group, List.of())).entrySet().stream()
                .max(Comparator.comparingLong(leader -> leader.getValue().term()))
                .map(Map.Entry::getKey);
    }

    private static Map<String, NodeStatus> leaders(List<LocalProcess> nodes) throws IOException {
        Map<String, NodeStatus> leaders = new LinkedHashMap<>();
        for (LocalProcess node : nodes) {
            node.status()
                    .filter(status -> status.role() == Role.LEADER)
                    .ifPresent(status -> leaders.put(node.name(), status));
        }
        return leaders;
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
        List<String> unidentified = new ArrayList<>();
        for (LocalProcess process : selected) {
            if (process.hasLostGroup() && process.isListening()) {
                unidentified.add(process.name() + " at " + process.address());
            }
        }
        if (!unidentified.isEmpty()) {
            throw new IOException(
                    "without their group's directory, these nodes cannot be stopped: " + String.join(", ", unidentified)
                            + "; put it back, or kill them yourself. All others have stopped");
        }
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

    /** Returns the clients' addresses of all processes. */
    public List<String> addresses() {
        return processes.stream().map(LocalProcess::address).toList();
    }

    /** Returns a command in the form in which a process executes it, even a node that serves only its router. */
    public Command admittedBy(String name, Command command) throws IOException {
        return named(name).admitted(command);
    }

    /** Prints the stack traces of the processes that crashed in their last run. */
    public void reportCrashes(Environment environment) throws IOException {
        reportCrashes(processes, environment);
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

    private List<LocalProcess> select(List<String> names) throws IOException {
        List<String> known = processes.stream().map(LocalProcess::name).toList();
        List<String> wanted = new ArrayList<>();
        for (String name : names) {
            String prefix = name.replaceFirst("leader$", "");
            List<LocalProcess> group = name.isEmpty() ? null : groups().get(prefix);
            if (group != null && name.equals(prefix)) {
                group.forEach(node -> wanted.add(node.name()));
            } else if (group != null) {
                wanted.add(leaderOf(prefix)
                        .orElseThrow(() -> new IOException("there is no leader now; try again, or name a node")));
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
