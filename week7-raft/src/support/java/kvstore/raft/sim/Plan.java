package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kvstore.raft.Members;
import kvstore.raft.Message;

/**
 * The parameters of one run, derived from its seed. Each run enables only a few kinds of faults (swarm testing): with
 * all of them, the cluster would hardly make progress, and most bugs only appear in a cluster that does.
 */
final class Plan {
    private static final List<Class<? extends Message>> KINDS = List.of(
            Message.Vote.class,
            Message.Voted.class,
            Message.Append.class,
            Message.Appended.class,
            Message.Install.class,
            Message.class);

    private final long seed;
    private final Profile profile;
    private final Setup setup;
    private final Map<Fault, Integer> rates = new EnumMap<>(Fault.class);
    private final Class<? extends Message> late;

    /** The duration of the run, in election timeouts. */
    final int length;

    final int clients;

    /** The mean time between a client's requests. */
    final int thinkingTicks;

    /** The percentage of requests that are reads. */
    final int reads;

    /** The chance, in percent, that a waiting client retries. Otherwise it abandons the request or keeps waiting. */
    final int repeats;

    Plan(long seed, Profile profile) {
        this.seed = seed;
        this.profile = profile;
        for (Fault fault : Fault.values()) {
            rates.put(fault, fault.draw(seed, profile));
        }
        RandomStream draw = new RandomStream(seed, 0);
        this.length = draw.between(8, 14);
        this.clients = profile == Profile.ELECTIONS ? 1 : draw.between(1, 3);
        this.thinkingTicks = profile == Profile.ELECTIONS ? 20 : draw.between(2, draw.percent(50) ? 8 : 25);
        this.reads = profile == Profile.READS ? draw.between(10, 60) : 20;
        this.repeats = draw.between(20, 90);
        this.late = KINDS.get(draw.below(KINDS.size()));
        this.setup = setup(draw);
    }

    private Setup setup(RandomStream draw) {
        boolean members = profile == Profile.MEMBERS;
        int voters = members ? draw.between(3, 4) : draw.percent(75) ? 3 : draw.percent(15) ? 1 : 5;
        List<String> nodes = IntStream.rangeClosed(1, members ? 5 : voters)
                .mapToObj(number -> "n" + number)
                .toList();
        int entries = draw.percent(50) ? 1 : draw.between(2, 8);
        boolean rivals =
                draw.percent(profile == Profile.ELECTIONS ? 70 : 10); // equal timeouts cause competing candidates
        return new Setup(nodes, nodes.subList(0, voters), entries, rivals ? 0 : seed + 1);
    }

    Setup setup() {
        return setup;
    }

    /** Returns the rate of a fault in the unit that {@link Fault} documents, or 0 if it is disabled. */
    int rate(Fault fault) {
        return rates.getOrDefault(fault, 0);
    }

    /**
     * Returns whether a message has the type that is delayed in this run. Delaying all types would prevent most
     * elections.
     */
    boolean mayBeLate(Message message) {
        return late.isInstance(message);
    }

    /**
     * Chooses the nodes that stay down during the final liveness check, possibly none. They are a minority of every
     * membership that is current on some disk or was requested by an operator.
     */
    static List<String> staysDown(long seed, SimulatedCluster world, List<Step> steps) {
        List<Members> all = new ArrayList<>();
        world.hosts().forEach(host -> all.add(host.disk().members()));
        for (Step step : steps) {
            if (step instanceof Step.Change change) {
                all.add(Members.of(change.voters()));
            }
        }
        RandomStream draw = new RandomStream(seed, 3);
        TreeSet<String> down = new TreeSet<>();
        for (int i = 0; i < 2; i++) {
            String node = draw.oneOf(world.hosts()).name();
            down.add(node);
            if (!all.stream()
                    .allMatch(members ->
                            leavesMajority(members.voters(), down) && leavesMajority(members.next(), down))) {
                down.remove(node);
            }
        }
        return List.copyOf(down);
    }

    private static boolean leavesMajority(List<String> voters, SortedSet<String> down) {
        long left = voters.stream().filter(voter -> !down.contains(voter)).count();
        return voters.isEmpty() || left > voters.size() / 2;
    }
}
