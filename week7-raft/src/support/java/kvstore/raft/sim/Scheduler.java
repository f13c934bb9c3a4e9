package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kvstore.raft.Message;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.raft.sim.Network.Flight;
import kvstore.raft.sim.Replayer.Played;
import kvstore.raft.sim.Step.Fate;
import kvstore.raft.sim.Step.Kind;
import kvstore.raft.store.NodeFactory;
import org.jspecify.annotations.Nullable;

/**
 * Generates a run from a seed by discrete-event simulation: scheduled actions execute in order of virtual time. Every
 * random choice is a hash of the seed, a subject and a counter (see {@link RandomStream}).
 */
final class Scheduler {
    /** The length of a tick on a clock without drift, in units of virtual time. */
    private static final int TICK = 100;

    private static final int TIMEOUT = SimulatedCluster.ELECTION_TICKS * TICK;

    /** Ends the faults early if nodes flood the network. Correct nodes stay far below this number. */
    private static final int MAX_STEPS = 5_000;

    /** A scheduled action. Actions with the same time run in the order in which they were scheduled. */
    private record Due(long time, long number, Runnable action) {}

    private final Plan plan;
    private final Setup setup;
    private final SimulatedCluster world;
    private final List<Step> steps = new ArrayList<>();
    private final PriorityQueue<Due> queue =
            new PriorityQueue<>(Comparator.comparingLong(Due::time).thenComparingLong(Due::number));
    private final RandomStream network;
    private final RandomStream operator;
    private final RandomStream leaders;
    private final EagerSnapshots snapshots;
    private final long seed;

    /** The end time of each node's pause. Messages to a paused node are held until then. */
    private final SortedMap<String, Long> pauses = new TreeMap<>();

    private long now;
    private long planned;
    private int leadersSeen;
    private int value;

    Scheduler(long seed, Profile profile, @Nullable NodeFactory factory) {
        this.seed = seed;
        this.plan = new Plan(seed, profile);
        this.setup = plan.setup().with(factory);
        this.world = new SimulatedCluster(setup);
        this.network = new RandomStream(seed, 1);
        this.operator = new RandomStream(seed, 2);
        this.leaders = new RandomStream(seed, 4);
        this.snapshots = new EagerSnapshots(seed, profile, world);
    }

    /** Runs until a check fails or the planned duration ends, and then checks liveness without faults. */
    Played run() {
        setup.nodes().forEach(this::planNode);
        IntStream.rangeClosed(1, plan.clients).forEach(this::planClient);
        every(Fault.PARTITIONS, operator, this::cut);
        every(Fault.CHANGES, operator, this::change);
        while (world.failure().isEmpty()) {
            Due next = queue.remove();
            if (next.time() > plan.length * (long) TIMEOUT || steps.size() >= MAX_STEPS) {
                step(new Step.Calm(Plan.staysDown(seed, world, steps)));
                break;
            }
            now = next.time();
            next.action().run();
        }
        return new Played(new Run(setup, steps), world.failure(), world);
    }

    private void after(int time, Runnable action) {
        queue.add(new Due(now + time, planned++, action));
    }

    /** Schedules an action repeatedly at the fault's rate, if the fault is enabled in this run. */
    private void every(Fault fault, RandomStream draw, Runnable action) {
        if (plan.rate(fault) > 0) {
            after(draw.between(1, 2 * plan.rate(fault) * TIMEOUT), () -> {
                action.run();
                every(fault, draw, action);
            });
        }
    }

    private void step(Step step) {
        steps.add(step);
        world.step(step);
        world.network().takeSent().forEach(this::planArrival);
    }

    private void planNode(String node) {
        RandomStream draw = new RandomStream(seed, 10 + Setup.number(node));
        int difference = plan.rate(Fault.CLOCKS);
        int interval = TICK + draw.between(-difference / 2, difference);
        after(draw.below(interval), () -> tick(node, new Step.Tick(node, 1), interval, draw));
        every(Fault.CRASHES, draw, () -> crash(node, draw));
        every(Fault.PAUSES, draw, () -> pause(node, draw));
        every(Fault.SNAPSHOTS, draw, () -> step(new Step.Compact(node)));
    }

    private void tick(String node, Step.Tick tick, int interval, RandomStream draw) {
        if (world.host(node).isUp()) {
            step(tick);
        }
        after(pauseLeft(node) + interval, () -> tick(node, tick, interval, draw));
        if (world.leaderCount() > leadersSeen) {
            leadersSeen = world.leaderCount();
            trouble(likelyLeader(leaders));
            after(leaders.between(TICK, TIMEOUT), this::readAtOldLeaders);
        }
    }

    /** Sends a read to each stale leader, as a client that has not learned of the new leader would. */
    private void readAtOldLeaders() {
        for (Host host : world.hosts()) {
            Status status = host.status();
            if (status != null && status.role() == Role.LEADER && status.term() < newestTerm()) {
                step(new Step.Call("c" + (plan.clients + 1), Kind.GET, "x", "", host.name()));
            }
        }
    }

    private long newestTerm() {
        return world.hosts().stream()
                .mapToLong(host -> host.disk().load().term())
                .max()
                .orElse(0);
    }

    /**
     * May disrupt a new leader with a crash, or with a partition or pause during which it is replaced without noticing.
     */
    private void trouble(String leader) {
        if (leaders.percent(plan.rate(Fault.SHORT_REIGNS))) {
            switch (leaders.below(4)) {
                case 0 -> after(leaders.below(TIMEOUT), () -> cut(List.of(leader)));
                case 1 -> after(leaders.below(TIMEOUT), () -> pause(leader, leaders));
                default -> crash(leader, leaders);
            }
        }
    }

    private void pause(String node, RandomStream draw) {
        pauses.put(node, now + draw.between(TIMEOUT, 3 * TIMEOUT));
    }

    private int pauseLeft(String node) {
        return (int) Math.max(0, pauses.getOrDefault(node, 0L) - now);
    }

    private void crash(String node, RandomStream draw) {
        crash(node, draw.below(draw.percent(50) ? 4 : 20), draw);
    }

    private void crash(String node, int effects, RandomStream draw) {
        step(draw.percent(plan.rate(Fault.FULL_DISKS)) ? new Step.FullDisk(node) : new Step.Crash(node, effects));
        after(draw.between(1, draw.percent(50) ? TIMEOUT / 4 : 2 * TIMEOUT), () -> {
            if (!world.host(node).isUp()) {
                step(new Step.Start(node));
            }
        });
    }

    private void planArrival(Flight flight) {
        int longest = Math.max(TICK / 2, plan.rate(Fault.SLOW_NETWORK) * TICK / 10);
        int delay = plan.mayBeLate(flight.message) && network.percent(plan.rate(Fault.DELAYS))
                ? network.below(network.percent(50) ? TIMEOUT : 3 * TIMEOUT)
                : network.between(TICK / 10, longest);
        Fate fate = network.percent(plan.rate(Fault.LOSSES))
                ? Fate.LOST
                : network.percent(plan.rate(Fault.DUPLICATES)) ? Fate.TWICE : Fate.ARRIVES;
        after(delay, () -> arrive(flight, fate));
        if (fate == Fate.TWICE) {
            after(delay + network.below(3 * TIMEOUT), () -> arrive(flight, Fate.ARRIVES));
        }
    }

    private void arrive(Flight flight, Fate fate) {
        if (pauseLeft(flight.to) > 0) {
            after(pauseLeft(flight.to) + network.below(TICK), () -> arrive(flight, fate));
            return;
        }
        if (savesSomething(flight.message) && network.percent(plan.rate(Fault.LOST_SAVES))) {
            crash(flight.to, network.below(3), network);
        }
        boolean wasBuffered = !world.host(flight.from).isUp() && network.percent(50); // lost in the sender's crash
        int place = world.network().inFlight(flight.from, flight.to).indexOf(flight) + 1;
        if (place > 0) {
            Fate actual = wasBuffered ? Fate.LOST : fate;
            snapshots.deliver(new Step.Deliver(flight.from, flight.to, place, actual, flight.message), this::step);
        }
    }

    /** Returns whether a message can make its receiver save state: a vote request, a granted vote, or entries. */
    static boolean savesSomething(Message message) {
        return (message instanceof Message.Vote vote && !vote.pre())
                || (message instanceof Message.Voted voted && voted.granted())
                || (message instanceof Message.Append append
                        && !append.entries().isEmpty());
    }

    private void cut() {
        if (setup.nodes().size() > 1) {
            cut(some(setup.nodes(), operator.between(1, setup.nodes().size() - 1)));
        }
    }

    private void cut(List<String> some) {
        List<String> others =
                setup.nodes().stream().filter(node -> !some.contains(node)).toList();
        if (!others.isEmpty()) {
            step(new Step.Cut(some, others, operator.percent(75)));
            after(operator.between(TIMEOUT / 2, 4 * TIMEOUT), () -> step(new Step.Heal()));
        }
    }

    private void change() {
        int count = operator.percent(50)
                ? setup.members().size()
                : operator.between(2, setup.nodes().size());
        step(new Step.Change(likelyLeader(operator), some(setup.nodes(), count)));
        if (operator.percent(50)) {
            after(operator.between(1, 3 * TICK), this::change); // the operator quickly requests another change
        }
    }

    private List<String> some(List<String> nodes, int count) {
        List<String> left = new ArrayList<>(nodes);
        TreeSet<String> chosen = new TreeSet<>();
        while (chosen.size() < count) {
            chosen.add(left.remove(operator.below(left.size())));
        }
        return List.copyOf(chosen);
    }

    private void planClient(int number) {
        RandomStream draw = new RandomStream(seed, 100 + number);
        after(draw.below(TIMEOUT), () -> act("c" + number, draw));
    }

    private void act(String client, RandomStream draw) {
        boolean waits = world.clients().waits(client);
        if (waits && draw.percent(plan.repeats)) {
            step(new Step.Again(client, likelyLeader(draw)));
        } else if (!waits || draw.percent(50)) { // otherwise the client keeps waiting
            Kind kind = draw.percent(plan.reads) ? Kind.GET : draw.percent(15) ? Kind.DELETE : Kind.PUT;
            String key = draw.percent(70) ? "x" : "y";
            String written = kind == Kind.PUT ? Integer.toString(++value) : "";
            step(new Step.Call(client, kind, key, written, likelyLeader(draw)));
        }
        after(draw.between(1, 2 * plan.thinkingTicks * TICK), () -> act(client, draw));
    }

    /** Picks a request's target, usually a node that considers itself the leader. There may be several such nodes. */
    private String likelyLeader(RandomStream draw) {
        List<String> leaders = world.hosts().stream()
                .filter(host -> {
                    Status status = host.status();
                    return status != null && status.role() == Role.LEADER;
                })
                .map(Host::name)
                .toList();
        List<String> choice = leaders.isEmpty() || draw.percent(10) ? setup.nodes() : leaders;
        return draw.oneOf(choice);
    }
}
