package kvstore.lab.replication;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import kvstore.io.sim.SimulatedDisk;
import kvstore.linearizable.History;

/**
 * One simulated failover. The leader and one standby are partitioned from the rest, possibly with a client on the
 * leader's side. An operator promotes the most advanced reachable standby and points the others at it.
 */
final class Failover {
    private static final long NANOS = 1_000; // a step is shown as a microsecond
    private static final int STEPS_BETWEEN = 60;
    private static final int STEPS_AT_THE_END = 200;

    private final ReplicationMode mode;
    private final SplittableRandom random;
    private final List<SimulatedReplica> copies = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private long now;
    private int lastValue;
    private boolean failedOver;

    private Failover(ReplicationMode mode, long seed) {
        this.mode = mode;
        this.random = new SplittableRandom(seed);
    }

    /** The clients' history and a log of the actions on the replicas. */
    record Run(History history, List<String> story) {}

    /**
     * Runs one simulation.
     *
     * @param disks the replicas' disks, the leader's first
     * @param steps the number of steps before the partition, and again after it
     */
    static Run run(ReplicationMode mode, long seed, List<SimulatedDisk> disks, int steps) throws IOException {
        Failover failover = new Failover(mode, seed);
        try {
            failover.begin(disks);
            failover.live(steps);
            failover.failOver();
            failover.live(steps);
            failover.end();
            return new Run(
                    new History(
                            Client.initial(ReplicaSet.FIRST_VALUE),
                            failover.clients.stream()
                                    .flatMap(client -> client.events().stream())
                                    .toList()),
                    failover.story);
        } finally {
            for (SimulatedReplica copy : failover.copies) {
                copy.close();
            }
        }
    }

    private void begin(List<SimulatedDisk> disks) throws IOException {
        for (SimulatedDisk disk : disks) {
            copies.add(new SimulatedReplica("n" + (copies.size() + 1), disk.killed(), random::nextLong));
        }
        SimulatedReplica leader = copies.get(0);
        leader.lead(mode.confirmations());
        for (SimulatedReplica copy : copies.subList(1, copies.size())) {
            copy.follow(leader);
        }
        for (int number = 1; number <= 3; number++) {
            clients.add(new Client(number, leader.leading(), mode.quorumReads()));
        }
    }

    private void live(int steps) throws IOException {
        for (int i = 0; i < steps; i++) {
            now += NANOS;
            Client client = clients.get(random.nextInt(clients.size()));
            if (random.nextInt(3) == 0 && client.isIdle()) {
                if (random.nextBoolean() || !(failedOver || mode.asksTheOldLeader())) {
                    client.put(String.valueOf(++lastValue), now);
                } else {
                    client.get(now);
                }
            } else {
                copies.get(random.nextInt(copies.size())).step();
            }
            look();
        }
    }

    private void look() throws IOException {
        now += NANOS;
        for (Client client : clients) {
            client.look(now);
        }
    }

    private void failOver() throws IOException {
        SimulatedReplica lost = copies.get(1 + random.nextInt(copies.size() - 1));
        copies.get(0).connected = false;
        lost.connected = false;
        failedOver = true;
        logEvent("n1 and " + lost.name + " are cut off"
                + (mode.asksTheOldLeader() ? ", and client 3 is on the side of n1" : ""));
        List<SimulatedReplica> reached = connected();
        SimulatedReplica next = furthest(reached);
        logEvent("the operator reaches " + names(reached) + promotes() + next.name);
        if (mode.twoOperators()) {
            lost.connected = true;
            List<SimulatedReplica> others = new ArrayList<>(connected());
            others.remove(next);
            SimulatedReplica rival = furthest(others);
            logEvent("another operator reaches " + names(others) + promotes() + rival.name);
            if (mode.votes()) {
                promote(elected(next, rival));
            } else {
                promoteBoth(next, rival);
            }
        } else {
            promote(next);
        }
    }

    private String promotes() {
        return mode.votes() ? ", and asks them to vote for " : ", and promotes ";
    }

    private void promote(SimulatedReplica next) throws IOException {
        next.promote(mode.confirmations());
        followAll(next, next);
        clients.get(0).moveTo(next.leading());
        clients.get(1).moveTo(next.leading());
        if (!mode.asksTheOldLeader()) {
            clients.get(2).moveTo(next.leading());
        }
    }

    /**
     * Returns the replica that wins the election. Each replica votes once per epoch, for the first candidate that asks,
     * so at most one candidate gets a majority. Without a majority, both retry in the next epoch.
     */
    private SimulatedReplica elected(SimulatedReplica one, SimulatedReplica other) {
        for (int epoch = 2; ; epoch++) {
            List<SimulatedReplica> forOne = new ArrayList<>(List.of(one));
            List<SimulatedReplica> forOther = new ArrayList<>(List.of(other));
            for (SimulatedReplica copy : connected()) {
                if (copy != one && copy != other) {
                    (random.nextBoolean() ? forOne : forOther).add(copy);
                }
            }
            logEvent("in epoch " + epoch + ", " + one.name + " has the votes of " + names(forOne) + ", and "
                    + other.name + " those of " + names(forOther));
            for (List<SimulatedReplica> votes : List.of(forOne, forOther)) {
                if (votes.size() > copies.size() / 2) {
                    logEvent(votes.get(0).name + " has a majority, and leads");
                    return votes.get(0);
                }
            }
        }
    }

    /**
     * Simulates split brain: the standbys follow one new leader, and shortly afterwards a second operator points them
     * at the other.
     */
    private void promoteBoth(SimulatedReplica next, SimulatedReplica rival) throws IOException {
        next.promote(mode.confirmations());
        rival.promote(mode.confirmations());
        followAll(next, rival);
        clients.get(0).moveTo(next.leading());
        clients.get(1).moveTo(rival.leading());
        live(STEPS_BETWEEN);
        logEvent("the other operator points the rest at " + rival.name
                + "; if they are refused, they copy all data again");
        followAll(rival, next);
    }

    private void followAll(SimulatedReplica leader, SimulatedReplica but) throws IOException {
        for (SimulatedReplica copy : connected()) {
            if (copy != leader && copy != but) {
                copy.follow(leader);
            }
        }
    }

    private List<SimulatedReplica> connected() {
        return copies.stream().filter(copy -> copy.connected).toList();
    }

    private static SimulatedReplica furthest(List<SimulatedReplica> standbys) {
        return standbys.stream()
                .max(Comparator.comparingLong(SimulatedReplica::position))
                .orElseThrow();
    }

    /** Delivers all messages in flight, then has each client read once more. */
    private void end() throws IOException {
        settle();
        clients.forEach(Client::giveUp);
        for (Client client : clients) {
            now += NANOS;
            client.get(now);
            settle();
            client.giveUp();
        }
    }

    private void settle() throws IOException {
        for (int i = 0; i < STEPS_AT_THE_END && !clients.stream().allMatch(Client::isIdle); i++) {
            copies.get(i % copies.size()).step();
            look();
        }
    }

    private void logEvent(String what) {
        now += NANOS;
        story.add(String.format(Locale.ROOT, "%10.1f  %s", now / 1_000.0, what));
    }

    private static String names(List<SimulatedReplica> copies) {
        return copies.stream().map(copy -> copy.name).collect(Collectors.joining(", "));
    }
}
