package kvstore.nodes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.base.FileTree;

/**
 * The nodes of a {@link ProcessCluster} as the operating system sees them, by number: directories, processes and logs.
 * This view needs no intact file, and includes the nodes that an interrupted command has left.
 */
public final class NodeHosts {
    /** The time within which a signal is delivered, even on a busy machine. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long LOOK_MILLIS = 50;
    private static final long ENDS_WITHIN_SECONDS = 120;

    private final Path cluster;

    NodeHosts(Path cluster) {
        this.cluster = cluster.toAbsolutePath();
    }

    public Path directory(int node) {
        return cluster.resolve("n" + node);
    }

    /** Returns the lowest number that belongs to neither a member nor a directory. */
    public int unusedNumber(Set<Integer> members) {
        int node = 1;
        while (members.contains(node) || Files.exists(directory(node))) {
            node++;
        }
        return node;
    }

    /** Returns the lines that a node has printed since its last start. */
    public List<String> output(int node) throws IOException {
        try {
            return new String(Files.readAllBytes(log(node)), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (NoSuchFileException neverStarted) {
            return List.of();
        }
    }

    /** Returns the last error message of each node that is not running, by number. */
    public Map<Integer, String> exitMessages() throws IOException {
        Map<Integer, String> messages = new TreeMap<>();
        Set<Integer> running = processes().keySet();
        for (int node : directories()) {
            if (!running.contains(node)) {
                output(node).stream().filter(line -> line.startsWith("kv: ")).forEach(line -> messages.put(node, line));
            }
        }
        return messages;
    }

    /** Returns the numbers of the nodes that have a directory. */
    public Set<Integer> directories() throws IOException {
        if (!Files.isDirectory(cluster)) {
            return new TreeSet<>();
        }
        try (Stream<Path> inside = Files.list(cluster)) {
            return inside.filter(node -> Files.exists(node.resolve("NODE")))
                    .map(node -> node.getFileName().toString())
                    .filter(name -> name.matches("n\\d+"))
                    .map(name -> Integer.parseInt(name.substring(1)))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /** Returns a node's log file. */
    public Path log(int node) {
        return directory(node).resolve("log.txt");
    }

    /** Returns the running nodes by number. */
    public Map<Integer, ProcessHandle> processes() {
        Map<Integer, ProcessHandle> found = new TreeMap<>();
        String place = "--data " + cluster + "/n";
        ProcessHandle.allProcesses().forEach(process -> {
            String line = process.info().commandLine().orElse("");
            int at = line.indexOf(place);
            if (at > 0 && line.contains(" node ")) {
                found.put(Integer.parseInt(line.substring(at + place.length()).replaceFirst("\\D.*", "")), process);
            }
        });
        return found;
    }

    /** Returns the nodes that are running and not stopped by a signal. */
    public Set<Integer> awake() {
        Map<Integer, ProcessHandle> running = processes();
        running.values().removeIf(process -> !Signals.isAwake(process));
        return running.keySet();
    }

    /**
     * Waits for all nodes that were signaled to exit. Call after interrupting a command, when it is unknown which nodes
     * it signaled.
     */
    public void awaitEndings() throws InterruptedException {
        long quietSince = System.nanoTime();
        while (System.nanoTime() - quietSince < QUIET_NANOS) {
            for (int node : awake()) {
                ProcessHandle process = processes().get(node);
                if (process != null && Signals.isEnding(process)) {
                    awaitEnd(node, process);
                    quietSince = System.nanoTime();
                }
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    private static void awaitEnd(int node, ProcessHandle process) throws InterruptedException {
        try {
            process.onExit().get(ENDS_WITHIN_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new AssertionError(
                    "P19: n" + node + " was told to end, and has not within " + ENDS_WITHIN_SECONDS + " s", e);
        }
    }

    /** Simulates the permanent loss of a machine. */
    public void lose(int node) throws IOException {
        var _ = kill(node);
        FileTree.delete(directory(node));
    }

    /** Stops a node and copies its disk into a directory. */
    public void copy(int node, Path to) throws IOException {
        var _ = kill(node);
        Path from = directory(node);
        try (Stream<Path> inside = Files.walk(from)) {
            for (Path each : inside.toList()) {
                Files.copy(each, to.resolve(from.relativize(each).toString()));
            }
        }
    }

    /** Kills one node, or all at once for 0, and returns the nodes that were running. */
    public Set<Integer> kill(int node) {
        Map<Integer, ProcessHandle> killed = processes();
        killed.keySet().removeIf(each -> node != 0 && each != node);
        killed.values().forEach(ProcessHandle::destroyForcibly); // no node can finish another's work
        killed.values().forEach(process -> process.onExit().join());
        return killed.keySet();
    }
}
