package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kvstore.raft.Members;
import kvstore.raft.Message;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.raft.sim.CriticalPoint.Stage;
import kvstore.raft.sim.Network.Flight;
import kvstore.raft.sim.Replayer.Played;
import kvstore.raft.sim.Step.Fate;
import kvstore.raft.store.NodeFactory;
import org.jspecify.annotations.Nullable;

/**
 * Generates adversarial runs in which the nodes take turns. There is no common clock, because Raft's safety must not
 * depend on timing. During its turn, a node communicates with a bare majority and tries to lead. The turn ends at a
 * critical {@link CriticalPoint}. All other nodes are frozen meanwhile, and their messages stay in flight for later
 * turns.
 *
 * <p>As a result, two majorities often overlap in a single node, and safety depends on what that node remembers. This
 * situation is rare when faults occur at random times, as in {@link Scheduler}.
 */
final class TurnScheduler {
    private static final int MAX_STEPS_OF_A_TURN = 60;

    private final long seed;
    private final Setup setup;
    private final SimulatedCluster world;
    private final List<Step> steps = new ArrayList<>();
    private final List<CriticalPoint> moments;
    private final Requests requests;
    private final EagerSnapshots snapshots;
    private final RandomStream turns;
    private final RandomStream faults;

    /** The percentage of messages that need a save and at which the receiver loses power. */
    private final int lostSaves;

    /** The percentage of messages with entries that are lost, so that a heartbeat arrives before those entries. */
    private final int losses;

    /** The percentage of responses that are duplicated. */
    private final int duplicates;

    /** The nodes that the active node communicates with. One of them is often kept for the next turn. */
    private List<String> partners = List.of();

    TurnScheduler(long seed, Profile profile, @Nullable NodeFactory factory) {
        this.seed = seed;
        this.turns = new RandomStream(seed, 5);
        this.faults = new RandomStream(seed, 6);
        boolean changes = profile.isAbout(Fault.CHANGES);
        int voters = changes ? turns.between(3, 4) : turns.percent(80) ? 3 : 5;
        List<String> nodes = IntStream.rangeClosed(1, changes ? 5 : voters)
                .mapToObj(number -> "n" + number)
                .toList();
        this.setup = new Setup(nodes, nodes.subList(0, voters), turns.percent(50) ? 1 : 8, 0, factory);
        this.world = new SimulatedCluster(setup);
        this.moments = CriticalPoint.of(profile);
        this.requests = new Requests(world, new RandomStream(seed, 7), changes);
        this.snapshots = new EagerSnapshots(seed, profile, world);
        this.lostSaves = rate();
        this.losses = rate();
        this.duplicates = rate();
    }

    /** Draws a fault percentage. Usually 0, because a cluster with all faults enabled makes little progress. */
    private int rate() {
        return faults.percent(40) ? faults.between(10, 50) : 0;
    }

    /** Runs until a check fails or all turns are taken, and then checks liveness without faults. */
    Played run() {
        String node = "";
        for (int left = turns.between(5, 10); left > 0 && world.failure().isEmpty(); left--) {
            node = next(node);
            turn(world.host(node));
        }
        step(new Step.Calm(Plan.staysDown(seed, world, steps)));
        return new Played(new Run(setup, steps), world.failure(), world);
    }

    private void step(Step step) {
        if (world.failure().isEmpty()) {
            steps.add(step);
            world.step(step);
        }
    }

    /** Picks a different node that is a member according to its own log. */
    private String next(String last) {
        List<String> others = world.hosts().stream()
                .filter(host ->
                        !host.name().equals(last) && host.disk().members().contains(host.name()))
                .map(Host::name)
                .toList();
        return others.isEmpty() ? last : turns.oneOf(others);
    }

    private void turn(Host host) {
        CriticalPoint end = turns.oneOf(moments);
        int passing = end.recurs() && turns.percent(40) ? turns.between(1, 7) : 0;
        start(host);
        meet(host);
        Stage after = Stage.of(host, world);
        for (int i = 0; i < MAX_STEPS_OF_A_TURN; i++) {
            Stage before = after;
            act(host.name(), before.role());
            if (!host.isUp() || world.failure().isPresent()) {
                return;
            }
            after = Stage.of(host, world);
            if (end.isBetween(before, after) && passing-- == 0) {
                return;
            }
            if (CriticalPoint.CHANGES_MEMBERS.isBetween(before, after)) {
                meet(host);
            }
        }
    }

    private void start(Host host) {
        if (!host.isUp()) {
            step(new Step.Start(host.name()));
        }
    }

    /** Chooses a minimal set of partners that form a majority with this node, according to its own membership. */
    private void meet(Host host) {
        Members members = host.disk().members();
        Set<String> chosen = new TreeSet<>(List.of(host.name()));
        if (!partners.isEmpty() && turns.percent(50)) {
            chosen.add(turns.oneOf(partners));
        }
        addMajority(members.voters(), chosen);
        addMajority(members.next(), chosen);
        chosen.remove(host.name());
        for (String partner : chosen) {
            forgetLeader(world.host(partner), host.name());
            if (faults.percent(50)) {
                loseAll(host.name(), partner);
                loseAll(partner, host.name());
            }
        }
        partners = List.copyOf(chosen);
    }

    private void addMajority(List<String> voters, Set<String> chosen) {
        while (!voters.isEmpty() && voters.stream().filter(chosen::contains).count() <= voters.size() / 2) {
            chosen.add(turns.oneOf(voters));
        }
    }

    /** Makes a node forget its leader by a timeout or a restart, because it would otherwise refuse to vote (rule 9). */
    private void forgetLeader(Host host, String newLeader) {
        Status status = host.status();
        if (status != null && status.leader() != null && !newLeader.equals(status.leader())) {
            step(
                    faults.percent(25)
                            ? new Step.Crash(host.name(), 0)
                            : new Step.Tick(host.name(), SimulatedCluster.ELECTION_TICKS + 1));
        }
        start(host);
    }

    private void loseAll(String from, String to) {
        for (Flight flight : List.copyOf(world.network().inFlight(from, to))) {
            step(new Step.Deliver(from, to, 1, Fate.LOST, flight.message));
        }
    }

    /** Usually delivers a message. If none is in flight, sends a request to the leader or advances the node's clock. */
    private void act(String node, Role role) {
        List<Flight> oldest = new ArrayList<>();
        for (String partner : partners) {
            world.network().inFlight(node, partner).stream().limit(1).forEach(oldest::add);
            world.network().inFlight(partner, node).stream().limit(1).forEach(oldest::add);
        }
        if (role == Role.LEADER && turns.percent(oldest.isEmpty() ? 90 : 10)) {
            step(requests.next(node));
        } else if (oldest.isEmpty()) {
            step(new Step.Timeout(node));
        } else {
            deliver(turns.oneOf(oldest));
        }
    }

    private void deliver(Flight flight) {
        Message message = flight.message;
        if (Scheduler.savesSomething(message) && faults.percent(lostSaves)) {
            step(new Step.Crash(flight.to, faults.between(1, 2)));
        }
        snapshots.deliver(new Step.Deliver(flight.from, flight.to, 1, fate(message), message), this::step);
        start(world.host(flight.to));
    }

    private Fate fate(Message message) {
        if (message instanceof Message.Append append) {
            return !append.entries().isEmpty() && faults.percent(losses) ? Fate.LOST : Fate.ARRIVES;
        }
        boolean isAnswer = message instanceof Message.Voted || message instanceof Message.Appended;
        return isAnswer && faults.percent(duplicates) ? Fate.TWICE : Fate.ARRIVES;
    }
}
