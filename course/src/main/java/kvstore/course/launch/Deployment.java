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
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.cli.cluster.NodePorts;
import kvstore.cli.cluster.NodeProcesses;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.course.learn.Week;
import kvstore.course.raft.node.NodeFiles;
import kvstore.course.raft.node.RaftCluster;
import kvstore.directory.CheckedText;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one of weeks 4 to 8, with their files in one directory. The file {@code RUN} records the week and
 * the first port; weeks 7 and 8 have the files of a {@link RaftCluster} instead.
 */
public final class Deployment {
    private static final String RUN = "RUN";
    private static final Pattern RUN_LINES =
            Pattern.compile("processes format 1\n(week[456]) from port ([0-9]{1,5})\n");
    private static final int MAX_RUN_BYTES = 128;
    private static final int RAFT_NODES = 3;
    private static final int MIN_PORT = 1024;
    private static final int MAX_PORT = 65_000;
    private static final long START_SECONDS = 60;
    private static final long POLL_MILLIS = 50;

    private final Path directory;
    private final List<LocalProcess> processes;
    private final @Nullable RaftCluster cluster;

    private Deployment(Path directory, List<LocalProcess> processes, @Nullable RaftCluster cluster) {
        this.directory = directory;
        this.processes = processes;
        this.cluster = cluster;
    }

    /** Returns the nodes of a cluster, which must use the simple engine. */
    public static Deployment of(RaftCluster cluster) throws IOException {
        cluster.requireSimpleEngine();
        return new Deployment(cluster.directory(), new Layout(cluster.directory()).of(cluster), cluster);
    }

    /** Returns the week's deployment in a directory, if there is one. */
    public static Optional<Deployment> in(Week week, Path directory) throws IOException {
        if (week.hasNodes()) {
            Optional<RaftCluster> cluster = RaftCluster.in(directory);
            return cluster.isEmpty() ? Optional.empty() : Optional.of(of(cluster.get()));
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
        return Optional.of(
                new Deployment(directory, new Layout(directory).of(week, Integer.parseInt(lines.group(2))), null));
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
            return of(RaftCluster.create(
                    directory, RAFT_NODES, port - RaftCluster.REDIS_PORT_DISTANCE, NodeFiles.SIMPLE_ENGINE));
        }
        List<LocalProcess> processes = new Layout(directory).of(week, port);
        requireFreePorts(processes, "--port");
        RaftCluster.requireEmpty(directory);
        Files.createDirectories(directory);
        publish(
                directory,
                RUN,
                new String(CheckedText.encode("processes format 1\n" + week + " from port " + port + "\n"), UTF_8));
        return new Deployment(directory, processes, null);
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
        List<LocalProcess> stopped =
                selected.stream().filter(process -> !running.contains(process)).toList();
        requireFreePorts(stopped, "--port and a new --data");
        reportCrashes(stopped, environment);
        program.recordIn(directory);
        launch(stopped, program.launcher(environment), environment);
        String leader = cluster == null
                ? ""
                : cluster.leader().map(RaftCluster.Node::name).orElse("");
        return selected.stream()
                .map(process ->
                        process.name() + "  127.0.0.1:" + process.ports().get(0) + "  "
                                + (running.contains(process) ? "already running" : "started, log in " + process.log())
                                + (process.name().equals(leader) ? "  (leader)" : ""))
                .toList();
    }

    private void launch(List<LocalProcess> stopped, NodeProcesses launcher, Environment environment)
            throws IOException, InterruptedException {
        Map<LocalProcess, Process> started = new LinkedHashMap<>();
        try {
            for (LocalProcess process : stopped) {
                Files.createDirectories(directory.resolve(process.name()));
                started.put(process, launcher.start(process.arguments(), process.log()));
            }
            awaitReady(started);
        } catch (IOException | InterruptedException | RuntimeException e) {
            for (Process process : started.values()) {
                LocalProcess.kill(process.toHandle());
            }
            reportCrashes(stopped, environment);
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
                        + " within " + START_SECONDS + " seconds; test your code with 'kv learn check'");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private boolean awaitsLeader() throws IOException, InterruptedException {
        return cluster != null
                && 2 * running().size() > processes.size()
                && cluster.leader().filter(leader -> leader.committed() > 0).isEmpty();
    }

    /** Kills the named processes, or all. Returns the names of those that were running. */
    public List<String> stop(List<String> names, Environment environment) throws IOException, InterruptedException {
        List<String> killed = new ArrayList<>();
        List<LocalProcess> selected = select(names);
        for (LocalProcess process : selected) {
            Optional<ProcessHandle> handle = process.handle();
            if (handle.isPresent()) {
                LocalProcess.kill(handle.get());
                killed.add(process.name());
            }
        }
        reportCrashes(selected, environment);
        return killed;
    }

    /** Prints the stack traces of the nodes of a cluster that crashed in their last run. */
    public static void reportCrashes(RaftCluster cluster, Environment environment) throws IOException {
        reportCrashes(new Layout(cluster.directory()).of(cluster), environment);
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
            if (cluster != null && name.equals("leader")) {
                wanted.add(cluster.leader()
                        .orElseThrow(() -> new IOException("there is no leader now; try again, or name a node"))
                        .name());
            } else if (known.contains(name)) {
                wanted.add(name);
            } else {
                throw new IllegalArgumentException(
                        "there is no process '" + name + "', only " + String.join(", ", known));
            }
        }
        return processes.stream()
                .filter(process -> names.isEmpty()
                        ? !process.isOptional() || Files.exists(process.store())
                        : wanted.contains(process.name()))
                .toList();
    }
}
