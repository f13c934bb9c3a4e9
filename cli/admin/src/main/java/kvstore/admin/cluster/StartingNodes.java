package kvstore.admin.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kvstore.cli.terminal.Failures;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;
import kvstore.net.Address;

/**
 * Node processes that have been started but are not ready yet. Unless {@link #keep} is called, they are terminated on
 * close or on JVM shutdown.
 */
final class StartingNodes implements AutoCloseable {
    private static final long MIN_START_SECONDS = 60;
    private static final long START_SECONDS_PER_NODE = 20;
    private static final long LOOK_MILLIS = 50;

    private final NodeProcesses processes;
    private final Map<LocalNode, Process> started = new LinkedHashMap<>();

    /** Nodes whose process could not be started, for example because the log file is not writable. */
    private final List<FailedStart> notBegun = new ArrayList<>();

    private final Thread atEnd = new Thread(this::killAll, "kv-end");

    private volatile BooleanSupplier kept = () -> false;

    StartingNodes(NodeProcesses processes) {
        this.processes = processes;
        Runtime.getRuntime().addShutdownHook(atEnd);
    }

    void start(LocalNode node, List<String> more) {
        List<String> arguments = new ArrayList<>(
                List.of("node", "--data", node.directory().toAbsolutePath().toString()));
        arguments.addAll(more);
        try {
            RealDisk.instance().createDirectories(node.directory());
            started.put(node, processes.start(arguments, node.log()));
        } catch (IOException e) {
            notBegun.add(new FailedStart(node, false, Failures.message(e)));
        }
    }

    /** Throws with the reason if a node has exited or could not be started. */
    void checkAlive() throws IOException {
        List<FailedStart> failed = failures();
        if (!failed.isEmpty()) {
            throw new IOException(failed.get(0).toString());
        }
    }

    private List<FailedStart> failures() {
        Stream<FailedStart> ended = started.entrySet().stream()
                .filter(node -> !node.getValue().isAlive())
                .map(node -> FailedStart.of(node.getKey(), node.getValue().exitValue()));
        return Stream.concat(notBegun.stream(), ended).toList();
    }

    /**
     * Blocks until each node knows a leader, has failed, or lacks a quorum because other nodes are not running.
     *
     * @param others the ids of the other running nodes
     * @return the nodes that failed
     * @throws IOException if no leader is elected in time although a quorum is running; the nodes keep running
     */
    List<FailedStart> await(List<LocalNode> nodes, List<String> others) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        Duration timeout = timeout(nodes.size());
        List<LocalNode> waiting = new ArrayList<>(nodes);
        while (true) {
            List<FailedStart> failed = failures();
            List<String> running = new ArrayList<>(others);
            for (LocalNode node : nodes) {
                running.add(node.self().getId());
            }
            for (FailedStart failure : failed) {
                running.remove(failure.node().self().getId());
                waiting.remove(failure.node());
            }
            waiting.removeIf(node -> Address.parse(node.address()).takesConnections()
                    && node.status().filter(status -> isReady(status, running)).isPresent());
            if (waiting.isEmpty()) {
                return failed;
            }
            if (System.nanoTime() - begun > timeout.toNanos()) {
                keep();
                throw new IOException("the cluster elected no leader within " + timeout.toSeconds()
                        + " seconds; the nodes keep retrying, and 'kv cluster status' shows which are unreachable");
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    /** The nodes share this machine's processors, so the time until all have started grows with their number. */
    static Duration timeout(int nodes) {
        return Duration.ofSeconds(Math.max(MIN_START_SECONDS, nodes * START_SECONDS_PER_NODE));
    }

    /** A node that has not joined counts as ready, because no leader will contact it. */
    private static boolean isReady(NodeStatus status, List<String> running) {
        return knowsLeader(status) || !NodeState.belongs(status) || QuorumCheck.isMissing(status, running);
    }

    /**
     * Returns whether the node knows a leader for each of its groups. Also true for a partitioned node, which may never
     * hear from a leader.
     */
    static boolean knowsLeader(NodeStatus status) {
        return status.getCutOffCount() > 0
                || status.getGroupsList().stream()
                        .allMatch(group -> !group.getLeader().isEmpty() && !group.getWithoutLog());
    }

    /** Lets the nodes outlive this command. {@link #checkAlive} still reports their exit. */
    void keep() {
        keepIf(() -> true);
    }

    /** Lets the nodes outlive this command if the condition holds when the command ends. */
    void keepIf(BooleanSupplier condition) {
        kept = condition;
    }

    /** Kills forcibly: a gracefully stopping node would outlive this JVM, and appear running to the next command. */
    private void killAll() {
        if (!kept.getAsBoolean()) {
            started.values().forEach(Process::destroyForcibly);
        }
    }

    @Override
    public void close() {
        if (!kept.getAsBoolean()) {
            started.values().forEach(Process::destroy);
        }
        try {
            Runtime.getRuntime().removeShutdownHook(atEnd);
        } catch (IllegalStateException e) {
            started.clear(); // the JVM is shutting down, and the hook kills the nodes
        }
    }
}
