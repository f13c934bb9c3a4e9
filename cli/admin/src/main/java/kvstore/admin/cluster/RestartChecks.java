package kvstore.admin.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.cluster.health.Health;
import kvstore.cluster.members.Quorum.ReplicaState;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.peers.LinkFaults;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Login;

/** Safety checks for a rolling restart: before a node is stopped, and before the next node may be stopped. */
public final class RestartChecks {
    private static final Duration ANSWER = Duration.ofSeconds(60);
    private static final Duration ELECTION = Duration.ofMinutes(2);
    private static final Duration BEFORE_A_NOTE = Duration.ofSeconds(10);
    private static final long LOOK_MILLIS = 200;

    private final Member self;
    private final Login login;

    public RestartChecks(Member self, Login login) {
        this.self = self;
        this.login = login;
    }

    /** Queries the node's status. */
    public NodeStatus status() throws IOException {
        try (NodeClient node = new NodeClient(self.getAddress(), login)) {
            return statusOf(node);
        }
    }

    public boolean answers() {
        try (NodeClient node = new NodeClient(self.getAddress(), login)) {
            return node.status(ANSWER).getNode().equals(self.getId());
        } catch (IOException silent) {
            return false;
        }
    }

    /** Throws if a group would lose its quorum without this node. Replicas that have no log yet do not count. */
    public void requireMajorityOfOthers() throws IOException {
        ClusterState state;
        try {
            state = ConnectedNodes.at(self.getAddress(), login).state();
        } catch (IOException e) {
            throw new IOException(
                    "cannot tell whether the cluster needs " + name() + " now: " + e.getMessage()
                            + "; --force restarts it anyway",
                    e);
        }

        for (NodeState node : state.nodes()) {
            if (node.self().getId().equals(self.getId())
                    && node.groups().stream().anyMatch(group -> state.lacksQuorumWithout(self.getId(), group))) {
                throw new IOException(
                        "without " + name() + " the other nodes have no quorum, and requests would block; "
                                + remedy(state)
                                + ", or restart it anyway with --force");
            }
        }
    }

    private static String remedy(ClusterState state) {
        List<String> away = state.nodes().stream()
                .filter(node -> node.status().isEmpty())
                .map(NodeState::name)
                .toList();
        if (!away.isEmpty()) {
            return "first start " + String.join(", ", away);
        }
        for (NodeState node : state.nodes()) {
            if (node.status().map(Health::of).filter(Health::diskStalled).isPresent()) {
                return "first check the disk of " + node.name();
            }
        }
        List<String> brokenLinks = LinkFaults.describe(state.linkFaults());
        return brokenLinks.isEmpty()
                ? "a restart without downtime needs three up-to-date nodes"
                : String.join("; ", brokenLinks);
    }

    /**
     * Blocks until the node has applied every write that was acknowledged before this call. There is no timeout while a
     * leader exists, because the node may need a full snapshot transfer.
     */
    public NodeStatus awaitCaughtUp(Consumer<String> notes) throws IOException, InterruptedException {
        Map<String, Long> targets = new HashMap<>();
        long begun = System.nanoTime();
        long lastLed = begun;
        boolean noted = false;
        try (NodeClient node = new NodeClient(self.getAddress(), login)) {
            while (true) {
                NodeStatus status = statusOf(node);
                Optional<String> trouble = findTargets(node, status, targets);
                if (trouble.isEmpty() && hasReached(status, targets)) {
                    return status;
                }
                long now = System.nanoTime();
                lastLed = trouble.isEmpty() ? now : lastLed;
                if (now - lastLed > ELECTION.toNanos()) {
                    throw new IOException(name() + " is running but cannot catch up: " + trouble.orElseThrow()
                            + "; it keeps retrying; run 'kv cluster status' for details");
                }
                if (!noted && now - begun > BEFORE_A_NOTE.toNanos()) {
                    notes.accept("kv: " + name() + " is running; waiting: " + trouble.orElse("it is catching up"));
                    noted = true;
                }
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
        }
    }

    private NodeStatus statusOf(NodeClient node) throws IOException {
        NodeStatus status;
        try {
            status = node.status(ANSWER);
        } catch (IOException e) {
            throw new IOException(
                    name() + " was started, but " + e.getMessage() + "; 'journalctl -u kvstore' has its log", e);
        }
        if (!status.getNode().equals(self.getId())) {
            throw new IOException(
                    "another node is listening at " + self.getAddress() + "; give each node an --address of its own");
        }
        return status;
    }

    /** Obtains a read index once for each group. Returns the reason if a group cannot provide one. */
    private static Optional<String> findTargets(NodeClient node, NodeStatus status, Map<String, Long> targets) {
        for (GroupStatus group : status.getGroupsList()) {
            if (group.getLeader().isEmpty() || group.getRole() == GroupStatus.Role.STOPPED) {
                return Optional.of(group.getTrouble());
            }
            try {
                if (!targets.containsKey(group.getGroup())) {
                    targets.put(group.getGroup(), node.readIndex(group.getGroup()));
                }
            } catch (IOException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }
        return Optional.empty();
    }

    private static boolean hasReached(NodeStatus status, Map<String, Long> targets) {
        return NodeState.belongs(status)
                && status.getGroupsList().stream()
                        .allMatch(group -> ReplicaState.of(group) == ReplicaState.WORKING
                                && group.getApplied() >= targets.getOrDefault(group.getGroup(), Long.MAX_VALUE));
    }

    private String name() {
        return NodeName.of(self.getId());
    }
}
