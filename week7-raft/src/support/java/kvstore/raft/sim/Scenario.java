package kvstore.raft.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import kvstore.raft.Effect;
import kvstore.raft.Effect.Result;
import kvstore.raft.Request;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.raft.sim.Replayer.Played;
import kvstore.raft.sim.Step.Fate;
import kvstore.raft.store.NodeFactory;
import org.jspecify.annotations.Nullable;

/**
 * Drives a simulated cluster towards a situation. A scenario waits for outcomes instead of naming each message, so it
 * fits nodes of any design. The simulator's checks run after every step, and a failure throws an {@link AssertionError}
 * with a diagram.
 */
public final class Scenario {
    /** How long an outcome may take: 20 of the longest election timeouts. */
    private static final int MAX_TICKS = 40 * SimulatedCluster.ELECTION_TICKS;

    /** A follower that catches up needs a few hundred messages between two ticks. */
    private static final int MAX_MESSAGES_AT_ONCE = 2_000;

    private final Setup setup;
    private final SimulatedCluster world;
    private final List<Step> steps = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final Map<String, Long> requestCounts = new TreeMap<>();
    private final Map<Request, Result> answers =
            new TreeMap<>(Comparator.comparing(Request::client).thenComparingLong(Request::number));

    /**
     * Starts the nodes n1, n2 and so on.
     *
     * @param factory creates the nodes; null for {@link kvstore.raft.RaftNode}
     * @param header the first lines of a run, as in {@link RunText}
     */
    public Scenario(@Nullable NodeFactory factory, String... header) {
        this.setup = RunText.parse(String.join("\n", header)).setup().with(factory);
        this.world = new SimulatedCluster(setup);
        world.watch(effect -> {
            effects.add(effect);
            if (effect instanceof Effect.Answer answer) {
                answers.put(answer.request(), answer.result());
            }
        });
    }

    /** Simulates one run per seed, with the profiles in turn. */
    public static void randomRuns(NodeFactory factory, int seeds) {
        List<Profile> profiles = List.of(Profile.values());
        for (int seed = 1; seed <= seeds; seed++) {
            Profile profile = profiles.get(seed % profiles.size());
            Played played = profile.play(seed, factory);
            if (played.failure().isPresent()) {
                throw failure(FailureReport.ofSeed(played, seed, profile));
            }
        }
    }

    /** Executes steps in the syntax of {@link RunText}, such as {@code n1 crash}. */
    public void play(String... lines) {
        RunText.parse(String.join("\n", lines)).steps().forEach(this::step);
    }

    /** Sends a request, such as {@code c1 put x=1} or {@code c2 get x}, to a node. */
    public Request request(String call, String node) {
        play(call + " at " + node);
        String client = call.substring(0, call.indexOf(' '));
        return new Request(client, requestCounts.merge(client, 1L, Long::sum));
    }

    /** Sends a request, and waits until it is {@code DONE}. */
    public void complete(String call, String node) {
        Request request = request(call, node);
        await(node + " answers DONE to '" + call + "'", () -> isAnswered(request, Result.DONE));
    }

    /** Runs the cluster until a condition holds. Fails if that takes too long. */
    public void await(String expectation, BooleanSupplier condition) {
        int start = steps.size();
        for (int tick = 0; !condition.getAsBoolean(); tick++) {
            if (tick == MAX_TICKS) {
                fail("Expected within " + MAX_TICKS + " ticks: " + expectation, start);
            }
            pass(1);
        }
    }

    /** Runs the cluster until these nodes agree that one of them leads, and returns that node. */
    public String awaitLeader(List<String> nodes) {
        await(
                "leader() of " + String.join(", ", nodes) + " names the same one of them, whose role() is LEADER",
                () -> agreedLeader(nodes).isPresent());
        return agreedLeader(nodes).orElseThrow();
    }

    private Optional<String> agreedLeader(List<String> nodes) {
        return nodes.stream()
                .filter(this::leads)
                .filter(leader -> nodes.stream()
                        .allMatch(node -> leader.equals(status(node).leader())))
                .findFirst();
    }

    /** Runs the cluster for ten election timeouts, and fails as soon as a condition does not hold. */
    public void keep(String expectation, BooleanSupplier condition) {
        for (int tick = 0; tick < 10 * SimulatedCluster.ELECTION_TICKS; tick++) {
            pass(1);
            require(expectation, condition.getAsBoolean());
        }
    }

    /** Fails unless a condition holds now. */
    public void require(String expectation, boolean condition) {
        if (!condition) {
            fail("Expected: " + expectation, steps.size());
        }
    }

    /** Lets time pass on all nodes. Messages arrive at once and in order, unless their link is cut. */
    public void pass(int ticks) {
        for (int tick = 0; tick < ticks; tick++) {
            for (String node : setup.nodes()) {
                step(new Step.Tick(node, 1));
                deliverAll();
            }
        }
    }

    /** Delivers all messages, and those that they provoke, while no time passes. */
    public void deliverAll() {
        int start = steps.size();
        for (int before = -1; before < steps.size(); ) {
            before = steps.size();
            setup.nodes().forEach(from -> setup.nodes().forEach(to -> deliverOldest(from, to)));
            if (steps.size() - start > MAX_MESSAGES_AT_ONCE) {
                fail("Expected: the nodes stop sending messages while no time passes", start);
            }
        }
    }

    /** Lets time pass on all nodes, while messages are lost, duplicated, delayed and reordered. */
    public void passUnreliably(int ticks, long seed) {
        RandomStream draw = new RandomStream(seed, steps.size());
        List<Fate> fates = List.of(Fate.LOST, Fate.TWICE, Fate.ARRIVES, Fate.ARRIVES, Fate.ARRIVES);
        for (int tick = 0; tick < ticks; tick++) {
            for (String from : setup.nodes()) {
                step(new Step.Tick(from, 1));
                for (String to : setup.nodes()) {
                    for (int left = draw.below(4); left > 0 && inFlight(from, to) > 0; left--) {
                        step(new Step.Deliver(from, to, draw.between(1, inFlight(from, to)), draw.oneOf(fates), null));
                    }
                }
            }
        }
    }

    /**
     * Lets one node exchange messages with its partners until a condition holds, and ticks it whenever there is no
     * message. All other clocks stand still, and all other messages stay in flight. Gives up silently, because a correct
     * design may never reach the situation.
     */
    public void steer(String node, List<String> partners, BooleanSupplier reached) {
        for (int left = MAX_TICKS; left > 0 && !reached.getAsBoolean(); left--) {
            if (partners.stream().noneMatch(other -> deliverOldest(other, node) || deliverOldest(node, other))) {
                step(new Step.Tick(node, 1));
            }
        }
    }

    /** Steers a node into leadership with the votes of {@code voters}. Its first messages as leader stay in flight. */
    public void elect(String node, String... voters) {
        play(node + " crash", node + " start");
        electWithoutRestart(node, voters);
    }

    /** Like {@link #elect}, for a node that does not lead now. It keeps what it remembers from earlier terms. */
    public void electWithoutRestart(String node, String... voters) {
        for (String voter : voters) { // a node may refuse to vote while it has a leader, and just after its start
            play(voter + " crash", voter + " start", voter + " tick " + SimulatedCluster.ELECTION_TICKS);
            setup.nodes().forEach(other -> deliver(voter, other, Fate.LOST));
        }
        steer(node, List.of(voters), () -> leads(node));
    }

    /** Delivers or drops each message that is now in flight from one node to another. */
    public void deliver(String from, String to, Fate fate) {
        for (int left = inFlight(from, to); left > 0; left--) {
            step(new Step.Deliver(from, to, 1, fate, null));
            if (fate == Fate.TWICE) {
                deliverOldest(from, to);
            }
        }
    }

    private boolean deliverOldest(String from, String to) {
        boolean exists = inFlight(from, to) > 0;
        if (exists) {
            step(new Step.Deliver(from, to, 1, Fate.ARRIVES, null));
        }
        return exists;
    }

    private int inFlight(String from, String to) {
        return world.network().inFlight(from, to).size();
    }

    /** Returns what a running node's role, leader and effects reveal. */
    public Status status(String node) {
        return Objects.requireNonNull(world.host(node).status(), node);
    }

    /** Returns whether a node is running and considers itself the leader. */
    public boolean leads(String node) {
        return world.host(node).isUp() && status(node).role() == Role.LEADER;
    }

    /** Returns whether a node's state machine has a pair, such as {@code x=1}. */
    public boolean has(String node, String pair) {
        String[] words = pair.split("=", 2);
        byte[] value = world.host(node).state().get(words[0].getBytes(UTF_8));
        return value != null && new String(value, UTF_8).equals(words[1]);
    }

    /** Returns whether a node has answered a request with one of these results. */
    public boolean isAnswered(Request request, Result... results) {
        return answers.containsKey(request) && List.of(results).contains(answers.get(request));
    }

    /** Returns the effects of all nodes since the last call, including messages on a link that is cut. */
    public List<Effect> takeEffects() {
        List<Effect> taken = List.copyOf(effects);
        effects.clear();
        return taken;
    }

    /** Returns the messages sent since the last call. */
    List<Network.Flight> takeSent() {
        return world.network().takeSent();
    }

    void step(Step step) {
        steps.add(step);
        world.step(step);
        if (world.failure().isPresent()) {
            throw failure(FailureReport.ofCheck(new Played(new Run(setup, steps), world.failure(), world)));
        }
    }

    private void fail(String expectation, int start) {
        throw failure(FailureReport.ofExpectation(expectation, new Run(setup, steps), start));
    }

    /** Starts the stack trace in the test, because {@code kv learn check} shows only its first frames. */
    static AssertionError failure(String message) {
        AssertionError error = new AssertionError(message.stripTrailing());
        error.setStackTrace(Arrays.stream(error.getStackTrace())
                .filter(frame -> !frame.getClassName().startsWith(Scenario.class.getPackageName()))
                .toArray(StackTraceElement[]::new));
        return error;
    }
}
