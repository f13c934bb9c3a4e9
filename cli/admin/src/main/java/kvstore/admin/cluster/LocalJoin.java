package kvstore.admin.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kvstore.admin.cluster.LocalMembers.CopyProgress;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;

/**
 * Starts the process of a node that joins a local cluster, and waits until the node is a member.
 *
 * <p>While a group has both a lost node and the new node as voters, its quorum needs the new node. Neither an
 * interrupted command nor a repeated one therefore stops a replacement in progress, or a node that is already a member.
 */
final class LocalJoin {
    private static final long POLL_MILLIS = 50;
    private static final long HANG_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final LocalCluster cluster;
    private final LocalNode node;
    private final String replaces;
    private final CopyProgress progress;
    private final List<LocalNode> others;
    private final LocalNode preferredSeed;

    /** @param replaces the ID of the node to replace; empty if none */
    LocalJoin(LocalCluster cluster, LocalNode node, String replaces, CopyProgress progress)
            throws IOException, InterruptedException {
        this.cluster = cluster;
        this.node = node;
        this.replaces = replaces;
        this.progress = progress;
        this.others = cluster.existingNodes().stream()
                .filter(other -> !other.directory().equals(node.directory()))
                .toList();
        this.preferredSeed = new LocalNodes(others).any();
    }

    /** Blocks until the join is complete, and returns the node's status. */
    NodeStatus run(NodeProcesses processes) throws IOException, InterruptedException {
        try (StartingNodes starting = processes.begin()) {
            starting.keepIf(this::mayBeNeededForAQuorum);
            Optional<NodeStatus> status = isStartedReplacement() ? awaitEarlierAttempt(starting) : Optional.empty();
            if (!isComplete(status)) {
                if (hasIdentity()) {
                    cluster.stop(List.of(node)); // it may have been started without joining
                }
                starting.start(node, arguments());
                status = Optional.empty();
            }
            while (!isComplete(status)) {
                starting.checkAlive();
                status = poll(status, starting);
            }
            starting.keep();
            return status.orElseThrow();
        }
    }

    /** Waits while a process that an earlier command has started is joining, unless it hangs. Returns its last status. */
    private Optional<NodeStatus> awaitEarlierAttempt(StartingNodes starting) throws IOException, InterruptedException {
        Optional<NodeStatus> status = status();
        long respondedNanos = System.nanoTime();
        while (node.isAwake()
                && status.map(NodeStatuses::isJoining)
                        .orElse(System.nanoTime() - respondedNanos < HANG_TIMEOUT_NANOS)) {
            status = poll(status, starting);
            if (status.isPresent()) {
                respondedNanos = System.nanoTime();
            }
        }
        return status;
    }

    /** Reports the progress, and returns the next status. Throws if the join is blocked. */
    private Optional<NodeStatus> poll(Optional<NodeStatus> last, StartingNodes starting)
            throws IOException, InterruptedException {
        JoinStatus join = last.orElse(NodeStatus.getDefaultInstance()).getJoin();
        if (!join.getRemovalBlocked().isEmpty() || !join.getBrokenLinks().isEmpty()) {
            starting.keep();
            throw new IOException(
                    join.getRemovalBlocked().isEmpty()
                            ? join.getBrokenLinks() + ". The new node keeps running, and joins when it can"
                            : join.getRemovalBlocked()
                                    + ". The new node keeps running, and completes the replacement when it can");
        }
        progress.of(diskBytes(last), diskBytes(preferredSeed.status()));
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        return status();
    }

    private static long diskBytes(Optional<NodeStatus> status) {
        return status.map(NodeStatus::getDiskBytes).orElse(0L);
    }

    private boolean isComplete(Optional<NodeStatus> status) {
        return status.isPresent() && NodeJoin.isComplete(status.get(), replaces);
    }

    private boolean mayBeNeededForAQuorum() {
        try {
            return isStartedReplacement()
                    || (hasIdentity() && LocalMembers.hasBelonged(LocalNode.in(node.directory())));
        } catch (IOException unknown) {
            return true; // a running node is harmless, and 'kv cluster status' reports it
        }
    }

    private boolean isStartedReplacement() throws IOException {
        return !replaces.isEmpty() && hasIdentity();
    }

    private boolean hasIdentity() throws IOException {
        return ClusterNode.isNode(node.directory(), RealDisk.instance());
    }

    /** Rereads the node's identity on each call, because the node generates its ID when it joins. */
    private Optional<NodeStatus> status() throws IOException {
        return hasIdentity() ? LocalNode.in(node.directory()).status() : Optional.empty();
    }

    private List<String> arguments() throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "--join", seeds(),
                "--name", node.name(),
                "--address", node.address(),
                "--log-address", node.self().getLogAddress()));
        if (!replaces.isEmpty()) {
            arguments.addAll(List.of("--replaces", replaces));
        }
        arguments.addAll(cluster.argumentsFor(node));
        return arguments;
    }

    /** Lists all running nodes, because the preferred one may stop or be removed before the new node has joined. */
    private String seeds() throws IOException {
        List<String> addresses = new ArrayList<>(List.of(preferredSeed.address()));
        for (LocalNode other : others) {
            if (!other.equals(preferredSeed) && other.isAwake()) {
                addresses.add(other.address());
            }
        }
        return String.join(",", addresses);
    }
}
