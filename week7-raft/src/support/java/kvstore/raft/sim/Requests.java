package kvstore.raft.sim;

import java.util.List;
import java.util.SortedSet;
import kvstore.raft.sim.Step.Kind;

/**
 * Generates the requests that a leader receives during its {@link TurnScheduler turn}. All clients use one key, and
 * most writes are read back immediately, so that a wrong value is observed.
 */
final class Requests {
    private static final List<String> WRITERS = List.of("c1", "c2", "c3");
    private static final String READER = "c4";

    private final SimulatedCluster world;
    private final RandomStream draw;
    private final boolean changes;
    private boolean hasRead;
    private int value;

    /** @param changes whether to generate membership changes */
    Requests(SimulatedCluster world, RandomStream draw, boolean changes) {
        this.world = world;
        this.draw = draw;
        this.changes = changes;
    }

    Step next(String leader) {
        if (changes && draw.percent(80)) {
            return change(leader);
        }
        hasRead = !hasRead || draw.percent(25);
        if (hasRead) {
            return new Step.Call(READER, Kind.GET, "x", "", leader);
        }
        String writer = draw.oneOf(WRITERS);
        return world.clients().waits(writer)
                ? new Step.Again(writer, leader)
                : new Step.Call(writer, Kind.PUT, "x", Integer.toString(++value), leader);
    }

    /** Returns a membership change that adds or removes some nodes, usually one. */
    private Step change(String leader) {
        SortedSet<String> voters = world.host(leader).disk().members().all();
        do {
            String node = draw.oneOf(world.hosts()).name();
            if (!voters.remove(node)) {
                voters.add(node);
            }
        } while (voters.size() < 2 || draw.percent(40));
        return new Step.Change(leader, List.copyOf(voters));
    }
}
