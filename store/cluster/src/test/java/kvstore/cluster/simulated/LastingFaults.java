package kvstore.cluster.simulated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.consensus.Configuration;
import kvstore.consensus.Peer;

/** Faults and replica moves in one shard. The faults do not end by themselves, and may cost the shard its quorum. */
final class LastingFaults {
    private static final int FAILURE_DETECTION_MILLIS = 500;

    private final SimulatedShard shard;
    private final SimulatedGroup group;
    private final SimulatedLog log;
    private final Simulation simulation;

    LastingFaults(SimulatedShard shard) {
        this.shard = shard;
        this.group = shard.group();
        this.log = group.log();
        this.simulation = group.simulation();
    }

    /** Changes the state of a random node, often the leader. */
    void step() throws IOException {
        SimulatedNode node = simulation.oneIn(2) ? group.likelyLeader() : group.node(simulation.oneOf(voters()));
        if (log.isConnected(node.id())) {
            switch (simulation.draw(4)) {
                case 0 -> group.kill(node);
                case 1 -> group.cutOff(node.id(), true);
                case 2 -> node.shortenLog();
                default -> advanceMove();
            }
        } else {
            heal(node);
        }
        electIfNecessary();
    }

    /** Adds a learner, or lets it replace a voter. The replaced node keeps running. */
    private void advanceMove() throws IOException {
        if (!log.hasQuorum()) {
            return;
        }
        List<Peer> voters = new ArrayList<>(log.configuration().voters());
        List<Peer> learners = log.configuration().learners();
        if (learners.isEmpty()) {
            log.change(new Configuration(voters, List.of(group.addNode())));
        } else if (log.isConnected(learners.get(0).id())) {
            voters.set(simulation.draw(voters.size()), learners.get(0));
            log.change(new Configuration(voters, List.of()));
        }
    }

    /** Heals a random majority of the voters, and returns it. The other voter stays faulty, or is partitioned now. */
    List<String> healQuorum() throws IOException {
        List<String> quorum = new ArrayList<>(voters());
        group.cutOff(quorum.remove(simulation.draw(quorum.size())), true);
        for (SimulatedNode node : group.nodes.values()) {
            if (quorum.contains(node.id())) {
                heal(node);
            } else {
                simulation.afterMillis(FAILURE_DETECTION_MILLIS, shard.server(node.id())::disconnect);
            }
        }
        electIfNecessary();
        return quorum;
    }

    private void heal(SimulatedNode node) throws IOException {
        if (node.isRunning()) {
            group.cutOff(node.id(), false);
        } else {
            node.start();
        }
    }

    private void electIfNecessary() {
        List<String> candidates = voters().stream().filter(log::isConnected).toList();
        if (log.hasQuorum() && candidates.stream().noneMatch(id -> id.equals(log.leader()))) {
            group.elect(simulation.oneOf(candidates));
        }
    }

    private List<String> voters() {
        return log.configuration().voters().stream().map(Peer::id).toList();
    }
}
