package kvstore.cluster.simulated;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import kvstore.consensus.Peer;
import org.jspecify.annotations.Nullable;

/**
 * Three nodes on a {@link SimulatedLog}, with fault injection. {@link #scheduleFault()} takes at most one down at a time,
 * so the group stays available.
 */
final class SimulatedGroup extends Group {
    private static final int NODES = 3;
    private static final int MAX_DELAY_NANOS = (int) TimeUnit.MILLISECONDS.toNanos(60);

    private final SimulatedLog log = new SimulatedLog(peers(NODES));
    private final SimulatedNode.Setup setup;
    private boolean isNodeDown;

    SimulatedGroup(long seed) throws IOException {
        this(new Simulation(seed), SimulatedNode.Setup.UNSHARDED, 1);
    }

    /** @param terms the number of initial elections; their log entries stand for the data on a new node's disk */
    SimulatedGroup(Simulation simulation, SimulatedNode.Setup setup, int terms) throws IOException {
        super(simulation);
        this.setup = setup;
        for (int term = 1; term <= terms; term++) {
            log.elect("n1");
        }
        for (Peer peer : log.configuration().voters()) {
            start(peer);
        }
    }

    private void start(Peer peer) throws IOException {
        add(
                peer,
                machine -> {
                    var member = new SimulatedMember<>(peer, log, simulation, machine);
                    member.start();
                    return member;
                },
                setup);
    }

    /** Starts a node with the initial data. It follows the log, but does not vote yet. */
    Peer addNode() throws IOException {
        Peer peer = peers(nodes.size() + 1).get(nodes.size());
        start(peer);
        return peer;
    }

    SimulatedLog log() {
        return log;
    }

    @Override
    protected @Nullable String leader() {
        return log.leader();
    }

    @Override
    protected void scheduleFault() {
        simulation.after(simulation.draw(MAX_DELAY_NANOS), () -> {
            try {
                injectFault(likelyLeader());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void injectFault(SimulatedNode node) throws IOException {
        if (!node.isRunning()) {
            return;
        }
        switch (simulation.draw(8)) {
            case 0 -> node.shortenLog();
            case 1 -> takeDown(node, this::kill);
            case 2, 3, 4 -> takeDown(node, cut -> memberOf(cut).cutOff(true));
            default -> electAnother(node);
        }
    }

    /** Makes a node the leader. */
    void elect(String id) {
        log.elect(id);
    }

    /** Partitions a node from its peers, or reconnects it. */
    void cutOff(String id, boolean cutOff) {
        memberOf(node(id)).cutOff(cutOff);
    }

    void kill(SimulatedNode node) throws IOException {
        log.end(node.id());
        node.kill();
    }

    /** A way of taking a node down. */
    private interface Outage {
        void begin(SimulatedNode node) throws IOException;
    }

    private void takeDown(SimulatedNode node, Outage outage) throws IOException {
        if (!isNodeDown) {
            isNodeDown = true;
            outage.begin(node);
            simulation.after(simulation.draw(MAX_DELAY_NANOS), () -> bringBack(node));
            electIfNecessary(node);
        }
    }

    /** The other nodes detect the failure after a delay. */
    private void electIfNecessary(SimulatedNode down) {
        simulation.after(simulation.draw(MAX_DELAY_NANOS), () -> {
            String leader = log.leader();
            if (leader == null || (leader.equals(down.id()) && isNodeDown)) {
                electAnother(down);
            }
        });
    }

    private void electAnother(SimulatedNode excluded) {
        List<SimulatedNode> others = nodes.values().stream()
                .filter(node ->
                        node != excluded && node.isRunning() && !memberOf(node).isCutOff())
                .toList();
        log.elect(simulation.oneOf(others).id());
    }

    private void bringBack(SimulatedNode node) {
        try {
            if (node.isRunning()) {
                memberOf(node).cutOff(false);
            } else {
                node.start();
            }
            isNodeDown = false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected boolean isUpToDate() {
        return !isNodeDown
                && log.leader() != null
                && nodes.values().stream().allMatch(node -> memberOf(node).isUpToDate());
    }

    private SimulatedMember<?, ?> memberOf(SimulatedNode node) {
        return Objects.requireNonNull(log.member(node.id()));
    }
}
