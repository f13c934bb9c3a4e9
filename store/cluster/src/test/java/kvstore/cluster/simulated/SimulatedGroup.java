package kvstore.cluster.simulated;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import kvstore.consensus.Peer;
import org.jspecify.annotations.Nullable;

/**
 * Three nodes on a {@link SimulatedLog}, with fault injection. {@link #trouble()} takes at most one down at a time,
 * so the group stays available.
 */
final class SimulatedGroup extends Group {
    private static final int NODES = 3;
    private static final int SOME_NANOS = (int) TimeUnit.MILLISECONDS.toNanos(60);

    private final SimulatedLog log = new SimulatedLog(peers(NODES));
    private final SimulatedNode.Setup setup;
    private boolean oneIsAway;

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
    protected void trouble() {
        simulation.after(simulation.draw(SOME_NANOS), () -> {
            try {
                trouble(likelyLeader());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void trouble(SimulatedNode node) throws IOException {
        if (!node.isRunning()) {
            return;
        }
        switch (simulation.draw(8)) {
            case 0 -> node.shortenLog();
            case 1 -> leave(node, this::kill);
            case 2, 3, 4 -> leave(node, cut -> inLog(cut).cutOff(true));
            default -> electAnother(node);
        }
    }

    /** Makes a node the leader. */
    void elect(String id) {
        log.elect(id);
    }

    /** Partitions a node from its peers, or reconnects it. */
    void cutOff(String id, boolean cutOff) {
        inLog(node(id)).cutOff(cutOff);
    }

    void kill(SimulatedNode node) throws IOException {
        log.end(node.id());
        node.kill();
    }

    /** A way of taking a node down. */
    private interface Leaving {
        void leave(SimulatedNode node) throws IOException;
    }

    private void leave(SimulatedNode node, Leaving way) throws IOException {
        if (!oneIsAway) {
            oneIsAway = true;
            way.leave(node);
            simulation.after(simulation.draw(SOME_NANOS), () -> comeBack(node));
            electIfNecessary(node);
        }
    }

    /** The other nodes detect the failure after a delay. */
    private void electIfNecessary(SimulatedNode away) {
        simulation.after(simulation.draw(SOME_NANOS), () -> {
            String leader = log.leader();
            if (leader == null || (leader.equals(away.id()) && oneIsAway)) {
                electAnother(away);
            }
        });
    }

    private void electAnother(SimulatedNode than) {
        List<SimulatedNode> others = nodes.values().stream()
                .filter(node -> node != than && node.isRunning() && !inLog(node).isCutOff())
                .toList();
        log.elect(simulation.oneOf(others).id());
    }

    private void comeBack(SimulatedNode node) {
        try {
            if (node.isRunning()) {
                inLog(node).cutOff(false);
            } else {
                node.start();
            }
            oneIsAway = false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected boolean isUpToDate() {
        return !oneIsAway
                && log.leader() != null
                && nodes.values().stream().allMatch(node -> inLog(node).isUpToDate());
    }

    private SimulatedMember<?, ?> inLog(SimulatedNode node) {
        return Objects.requireNonNull(log.member(node.id()));
    }
}
