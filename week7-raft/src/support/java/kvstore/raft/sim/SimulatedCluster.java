package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import kvstore.raft.Effect;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Event;
import kvstore.raft.Members;
import kvstore.raft.Message;
import kvstore.raft.Settings;
import kvstore.raft.Snapshot;
import kvstore.raft.Status;
import kvstore.raft.Timeouts;
import kvstore.raft.store.Replica;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster with its disks, network and clients. Executes one step at a time and checks the invariants after
 * each.
 */
final class SimulatedCluster implements Host.Observer {
    static final int ELECTION_TICKS = 10;
    static final int HEARTBEAT_TICKS = 3;
    private static final int LONGEST_WAIT_TICKS = 4 * ELECTION_TICKS;

    private final List<Host> hosts = new ArrayList<>();
    private final @Nullable Host[] byNumber = new Host[10];
    private final Setup setup;
    private final Network network;
    private final Clients clients = new Clients();
    private final SafetyChecker checks;

    /** The checkers of running nodes from a {@link Setup#factory}. A {@code RaftNode} has unit tests instead. */
    private final Map<String, ContractChecker> contracts = new TreeMap<>();

    private final List<String> committedRequests = new ArrayList<>();
    private final RunStats stats = new RunStats();
    private final List<Step> calmSteps = new ArrayList<>();
    private Consumer<Effect> watcher = effect -> {};
    private long now;
    private long effects;
    private long checksum;

    SimulatedCluster(Setup setup) {
        this.setup = setup;
        this.network = new Network();
        Settings settings = new Settings(ELECTION_TICKS, HEARTBEAT_TICKS, setup.entries());
        for (String node : setup.nodes()) {
            Snapshot first = Snapshot.first(setup.members().contains(node) ? setup.members() : List.of());
            Host host = new Host(setup.factory(), node, first, timeouts(setup, node), settings, outside(node), this);
            hosts.add(host);
            byNumber[Setup.number(node)] = host;
        }
        this.checks = new SafetyChecker(hosts, Members.of(setup.members()));
        hosts.forEach(Host::start);
    }

    private static Timeouts timeouts(Setup setup, String node) {
        if (setup.timeouts() == 0) {
            return (term, attempt) -> ELECTION_TICKS;
        }
        long subject = setup.timeouts() * 10 + Setup.number(node);
        return (term, attempt) -> { // only three values, so that nodes often campaign simultaneously
            long drawn = RandomStream.mix(RandomStream.mix(subject) + term * 1009 + attempt);
            return ELECTION_TICKS + (int) Long.remainderUnsigned(drawn, 3) * ELECTION_TICKS / 2;
        };
    }

    private Replica.Outside outside(String node) {
        return new Replica.Outside() {
            @Override
            public void send(String to, Message message) {
                network.send(node, to, message);
            }

            @Override
            public void answer(Answer answer) {
                clients.answered(host(node), answer, now);
            }
        };
    }

    Host host(String node) {
        Host host = byNumber[Setup.number(node)];
        if (host == null) {
            throw new IllegalArgumentException("no such node: node=" + node);
        }
        return host;
    }

    List<Host> hosts() {
        return hosts;
    }

    Network network() {
        return network;
    }

    Clients clients() {
        return clients;
    }

    /** Returns the statistics of this run. */
    RunStats stats() {
        stats.setLeaders(checks.leaderCount());
        return stats;
    }

    /** Returns the number of leaders elected so far. */
    int leaderCount() {
        return checks.leaderCount();
    }

    /** Returns the number of effects performed so far. */
    long effects() {
        return effects;
    }

    /**
     * Returns whether a majority is running in the current membership of every node's disk. A joining node has no
     * membership yet; {@link Check#SNAPSHOT_INTEGRITY} reports a node that loses its membership through a snapshot.
     */
    boolean hasMajority() {
        return hosts.stream()
                .map(host -> host.disk().members())
                .allMatch(members ->
                        isMajorityUp(members.voters()) && (!members.isJoint() || isMajorityUp(members.next())));
    }

    private boolean isMajorityUp(List<String> voters) {
        return voters.isEmpty()
                || voters.stream().filter(node -> host(node).isUp()).count() > voters.size() / 2;
    }

    /** Returns a hash of the execution, which is equal for identical runs. */
    long checksum() {
        return checksum;
    }

    Optional<Failure> failure() {
        return checks.failure();
    }

    /** Returns the single steps of which {@link Step.Calm} has consisted, up to any failure. */
    List<Step> calmSteps() {
        return calmSteps;
    }

    /** Sets the listener for all subsequent effects. */
    void watch(Consumer<Effect> newWatcher) {
        watcher = newWatcher;
    }

    /** Executes a step. Returns false if the step was impossible in the current state. */
    boolean step(Step step) {
        now++;
        boolean done;
        try {
            done = carryOut(step);
        } catch (RuntimeException e) {
            checks.fail(Check.NO_EXCEPTION, e + " after: " + RunText.of(step) + origin(e));
            return true;
        }
        if (done) {
            stats.countStep();
        }
        return done;
    }

    /** Returns the innermost stack frame in a student's own node, as a further line, or nothing if there is none. */
    private static String origin(RuntimeException e) {
        return Arrays.stream(e.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("kvstore.own."))
                .findFirst()
                .map(frame -> "\n  at " + frame)
                .orElse("");
    }

    /** Like {@link #step}, for a step that is a part of another one. */
    boolean carryOut(Step step) {
        switch (step) {
            case Step.Tick(String node, int count) -> {
                boolean up = host(node).isUp();
                for (int i = 0; i < count; i++) {
                    event(host(node), new Event.Tick());
                }
                return up;
            }
            case Step.Timeout(String node) -> {
                return waitFor(host(node));
            }
            case Step.Deliver deliver -> {
                return deliver(deliver);
            }
            case Step.Crash(String node, int effects) -> {
                return host(node).crashAfter(effects);
            }
            case Step.Repair(String node) -> {
                return host(node).repair();
            }
            case Step.Start(String node) -> {
                return host(node).start();
            }
            case Step.Change(String node, List<String> voters) -> {
                return event(host(node), new Event.Change(voters));
            }
            case Step.Again(String client, String node) -> {
                Optional<Event> repeated = clients.again(client, node);
                repeated.ifPresent(event -> event(host(node), event));
                return repeated.isPresent();
            }
            case Step.FullDisk(String node) -> host(node).disk().setFull(true);
            case Step.Cut cut -> network.cut(cut);
            case Step.Heal() -> network.heal();
            case Step.Compact(String node) -> {
                host(node).compact();
                checks.stepped(host(node));
            }
            // Abandons the client's previous request even if the node is down.
            case Step.Call call -> event(host(call.node()), clients.call(call, now));
            case Step.Calm(List<String> down) -> new LivenessCheck(this, calmSteps::add).run(down);
        }
        return true;
    }

    /** Delivers an event to a node and checks the invariants. Returns whether the node was up. */
    boolean event(Host host, Event event) {
        boolean up = host.isUp();
        contract(host).ifPresent(contract -> contract.received(event));
        host.step(event);
        contract(host).ifPresent(ContractChecker::stepped);
        checks.stepped(host);
        Status status = host.status();
        if (status != null) {
            checksum = RandomStream.mix(checksum
                    + host.name().charAt(1)
                    + status.role().name().hashCode()
                    + 1009 * status.term()
                    + 100_003 * status.log().lastIndex()
                    + 10_000_019 * status.commit());
        }
        return up;
    }

    /**
     * Ticks a node until it produces an effect or the tick limit is reached. Returns whether the node was up, even if
     * no effect occurred, because time still passed for it.
     */
    private boolean waitFor(Host host) {
        boolean up = host.isUp();
        long before = effects;
        for (int i = 0; i < LONGEST_WAIT_TICKS && effects == before && host.isUp(); i++) {
            event(host, new Event.Tick());
        }
        return up;
    }

    private boolean deliver(Step.Deliver step) {
        int place = network.find(step);
        if (place < 0) {
            return false;
        }
        List<Network.Flight> flights = network.inFlight(step.from(), step.to());
        Message message = flights.get(place).message;
        if (step.fate() != Step.Fate.TWICE) {
            flights.remove(place);
        }
        if (step.fate() != Step.Fate.LOST) {
            event(host(step.to()), new Event.Received(message));
        }
        return true;
    }

    /** Runs the final check, that the clients' history is linearizable. */
    void checkClients() {
        clients.violation().ifPresent(violation -> fail(Check.LINEARIZABILITY, violation));
    }

    void fail(Check check, String text) {
        checks.fail(check, text);
    }

    @Override
    public void started(Host host) {
        if (setup.factory() != null) {
            contracts.put(
                    host.name(),
                    new ContractChecker(host, setup, committedRequests, text -> fail(Check.NODE_CONTRACT, text)));
        }
        checks.started(host);
    }

    private Optional<ContractChecker> contract(Host host) {
        return Optional.ofNullable(contracts.get(host.name()));
    }

    @Override
    public void stopped(Host host) {
        stats.countCrash();
        checks.stopped(host);
        clients.disconnected(host.name());
    }

    @Override
    public void done(Host host, Effect effect) {
        if (effect instanceof Effect.Because because) {
            stats.countRule(because.rule());
        } else {
            effects++;
            stats.countEffect(effect);
            contract(host).ifPresent(contract -> contract.done(effect));
            checks.done(host, effect);
        }
        watcher.accept(effect);
    }
}
