package kvstore.operator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kvstore.admin.cluster.LocalNode;
import kvstore.nodes.ProcessCluster;

/**
 * The step {@code exchange NODE...}, which starts {@code kv node --join --replaces} for all these nodes at once, whether
 * they are running, stopped or lost. The cluster may reject a successor, or delay it while nodes are down. The operator
 * follows all advice until the cluster is healthy and the replaced nodes are deleted.
 */
final class Exchange {
    static final String VERB = "exchange";

    private final Session session;
    private final ProcessCluster nodes;
    private final List<Successor> successors = new ArrayList<>();

    /** @param replaced empty if its directory is lost */
    private record Successor(int node, Process process, Optional<LocalNode> replaced) {}

    Exchange(Session session) {
        this.session = session;
        this.nodes = session.cluster();
    }

    void perform(Step step) throws IOException, InterruptedException {
        Set<Integer> staying = nodes.hosts().awake();
        staying.retainAll(session.disks().members());
        staying.removeAll(step.nodes());
        List<String> seeds = new ArrayList<>();
        for (int node : staying) {
            nodes.find(node).ifPresent(found -> seeds.add(found.address()));
        }
        if (seeds.isEmpty()) {
            session.log(step + " → nothing, because no other node is running");
            return;
        }
        boolean unhindered = session.isUnhindered(step);
        for (int node : step.nodes()) {
            startSuccessorOf(node, String.join(",", seeds));
        }
        if (successors.size() > 1) {
            session.count("exchanges of several nodes at once");
        }
        Deadline deadline = unhindered ? Deadline.ofCommand() : Deadline.after(Session.TIMEOUT_MILLIS);
        while (!haveJoinedOrExited() && deadline.pause()) {
            session.deleteAsAdvised();
        }
        if (unhindered) {
            session.awaitRecovery(); // nothing has failed, so no advice may be needed
        }
        finish(step);
    }

    private void startSuccessorOf(int old, String seeds) throws IOException {
        int node = nodes.hosts().unusedNumber(session.disks().members());
        session.count("exchanges of " + (nodes.hosts().processes().containsKey(old) ? "running" : "dead") + " nodes");
        session.disks().beginExchange(old, node);
        List<String> options = List.of(
                "--join", seeds, "--replaces", "n" + old, "--name", "n" + node, "--address", nodes.unusedAddress());
        session.log("kv node " + String.join(" ", options));
        Optional<LocalNode> replaced = nodes.find(old);
        successors.add(new Successor(
                node,
                session.program()
                        .startNode(nodes.hosts().directory(node), nodes.hosts().log(node), options),
                replaced));
    }

    private void finish(Step step) throws IOException, InterruptedException {
        new SuggestedCommands(session).followUntilAllIsWell();
        Deadline deadline = Deadline.ofCommand();
        while (!haveJoinedOrExited() || hasReplacedNode()) {
            if (!deadline.pause()) {
                throw new AssertionError("P19: the cluster is healthy, but '" + step + "' does not complete");
            }
            new SuggestedCommands(session).followUntilAllIsWell();
        }
        new SuggestedCommands(session).followUntilAllIsWell(); // a successor may have exited after the last status
        for (Successor successor : successors) {
            session.count(hasJoined(successor) ? "exchanges completed" : "exchanges rejected");
            if (!nodes.hosts().directories().contains(successor.node())) {
                nodes.hosts().lose(successor.node()); // only its output is left
            }
        }
        session.disks().endExchanges();
        session.showStatus();
    }

    private boolean haveJoinedOrExited() throws IOException {
        for (Successor successor : successors) {
            if (successor.process().isAlive() && !hasJoined(successor)) {
                return false;
            }
        }
        return true;
    }

    private boolean hasReplacedNode() throws IOException {
        for (Successor successor : successors) {
            if (hasJoined(successor)
                    && successor.replaced().filter(nodes.nodes()::contains).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private boolean hasJoined(Successor successor) throws IOException {
        return successor.process().isAlive()
                && nodes.hosts().output(successor.node()).stream().anyMatch(line -> line.contains(" listens on "));
    }
}
