package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import kvstore.raft.sim.Replayer.Played;
import kvstore.raft.sim.Step.Deliver;
import kvstore.raft.sim.Step.Fate;

/** Minimizes a failing run by removing whatever the failure does not need, from whole nodes down to single steps. */
final class Shrinker {
    private static final int MAX_RUNS = 10_000;

    private final Check check;
    private final BooleanSupplier impatient;
    private final boolean hadMajority;
    private Played smallest;
    private int runs;

    /**
     * Creates a shrinker for a failing run.
     *
     * @param impatient returns true when shrinking should stop
     */
    Shrinker(Played failing, BooleanSupplier impatient) {
        this.smallest = failing;
        this.check = failing.failure().orElseThrow().check();
        this.impatient = impatient;
        this.hadMajority = failing.world().hasMajority();
    }

    /**
     * Shrinks the run. Returns true if nothing more can be removed, or false if the time or run budget was exhausted.
     */
    boolean shrink() {
        removeSteps(); // first with the calm phase as one step, which adapts to whatever is removed before it
        Played expanded = Replayer.withCalmExpanded(smallest);
        if (!expanded.equals(smallest)) {
            smallest = expanded;
            removeSteps();
        }
        return !isOver();
    }

    /** Keeps a written run as it is, except that a failure within its calm phase gets the rows that lead to it. */
    static Played forDiagram(Played played) {
        Played expanded = Replayer.withCalmExpanded(played);
        if (expanded.equals(played)) {
            return played;
        }
        Shrinker shrinker = new Shrinker(expanded, () -> false);
        shrinker.countNoTicks();
        return shrinker.smallest;
    }

    private void removeSteps() {
        countNoTicks();
        int before;
        do {
            before = size();
            smallest.taken().setup().nodes().forEach(this::leaveOutNode);
            leaveOutFaults();
            for (int client = 1; client <= 9; client++) {
                leaveOutClient("c" + client);
            }
            leaveOutParts();
            simplify();
        } while (size() < before && !isOver());
    }

    Played smallest() {
        return smallest;
    }

    private boolean isOver() {
        return runs >= MAX_RUNS || impatient.getAsBoolean();
    }

    private int size() {
        return smallest.taken().steps().size();
    }

    private boolean fails(Setup setup, List<Step> steps) {
        if (isOver()) {
            return false;
        }
        runs++;
        Played played = Replayer.play(new Run(setup, steps), impatient);
        boolean same = played.failure()
                        .filter(failure -> failure.check() == check)
                        .isPresent()
                && (check != Check.LIVENESS || !hadMajority || played.world().hasMajority());
        if (same) {
            smallest = played;
        }
        return same;
    }

    /**
     * Drops the ticks that only advance a timer, and replaces each tick that has an effect with a single timeout step.
     */
    private void countNoTicks() {
        Run run = smallest.taken();
        SimulatedCluster world = new SimulatedCluster(run.setup());
        List<Step> steps = new ArrayList<>();
        for (Step step : run.steps()) {
            if (isOver()) {
                return;
            }
            long before = world.effects();
            world.step(step);
            if (!(step instanceof Step.Tick tick)) {
                steps.add(step);
            } else if (world.effects() > before) {
                steps.add(new Step.Timeout(tick.node()));
            }
        }
        if (!fails(without(run.setup(), 0), steps) && !fails(run.setup(), steps)) {
            gatherTicks();
        }
    }

    /** Merges a node's ticks without effects into one step, placed just before the next activity at that node. */
    private void gatherTicks() {
        Run run = smallest.taken();
        SimulatedCluster world = new SimulatedCluster(run.setup());
        SortedMap<String, Integer> waiting = new TreeMap<>();
        List<Step> steps = new ArrayList<>();
        for (Step step : run.steps()) {
            if (isOver()) {
                return;
            }
            long before = world.effects();
            world.step(step);
            if (step instanceof Step.Tick tick) {
                waiting.merge(tick.node(), tick.count(), Integer::sum);
            }
            if (!(step instanceof Step.Tick) || world.effects() > before) {
                for (String node : run.setup().nodes()) {
                    if (names(step, node) && waiting.containsKey(node)) {
                        steps.add(new Step.Tick(node, waiting.remove(node)));
                    }
                }
            }
            if (!(step instanceof Step.Tick)) {
                steps.add(step);
            }
        }
        fails(run.setup(), steps);
    }

    private static Setup without(Setup setup, long timeouts) {
        return new Setup(setup.nodes(), setup.members(), setup.entries(), timeouts, setup.factory());
    }

    private void leaveOutNode(String node) {
        Setup setup = smallest.taken().setup();
        List<String> nodes =
                setup.nodes().stream().filter(other -> !other.equals(node)).toList();
        List<String> members =
                setup.members().stream().filter(other -> !other.equals(node)).toList();
        if (!members.isEmpty()) {
            fails(
                    new Setup(nodes, members, setup.entries(), setup.timeouts(), setup.factory()),
                    keep(step -> !names(step, node)));
        }
    }

    private List<Step> keep(Predicate<Step> needed) {
        return smallest.taken().steps().stream().filter(needed).toList();
    }

    private List<Step> change(UnaryOperator<Step> change) {
        return smallest.taken().steps().stream().map(change).toList();
    }

    private static boolean names(Step step, String node) {
        return (" " + RunText.of(step) + " ").contains(" " + node + " ");
    }

    private void leaveOutFaults() {
        Setup setup = smallest.taken().setup();
        fails(without(setup, 0), smallest.taken().steps());
        fails(setup, keep(step -> !(step instanceof Step.Compact)));
        fails(setup, keep(step -> !(step instanceof Step.Change)));
        fails(setup, keep(step -> !(step instanceof Step.Cut || step instanceof Step.Heal)));
        fails(
                setup,
                keep(step ->
                        !(step instanceof Step.Crash || step instanceof Step.FullDisk || step instanceof Step.Start)));
        fails(setup, keep(step -> !(step instanceof Deliver deliver && deliver.fate() == Fate.LOST)));
        fails(setup, change(step -> step instanceof Deliver deliver ? arriving(deliver) : step));
    }

    private static Deliver arriving(Deliver deliver) {
        return new Deliver(deliver.from(), deliver.to(), deliver.place(), Fate.ARRIVES, deliver.message());
    }

    private void leaveOutClient(String client) {
        List<Step> others =
                keep(step -> !(step instanceof Step.Call call && call.client().equals(client))
                        && !(step instanceof Step.Again again && again.client().equals(client)));
        if (others.size() < size()) {
            fails(smallest.taken().setup(), others);
        }
    }

    /**
     * Removes chunks of steps: halves, then quarters, down to single steps. Works backward, because earlier steps
     * rarely depend on later ones. Small chunks are tried at every offset, because a few adjacent steps often belong
     * together, such as a request and its response.
     */
    private void leaveOutParts() {
        for (int length = Math.max(1, size() / 2);
                length > 0 && !isOver();
                length = length > 8 ? length / 2 : length - 1) {
            for (int end = size(); end > 0 && !isOver(); end -= length > 8 ? length : 1) {
                int last = Math.min(end, size());
                List<Step> steps = new ArrayList<>(smallest.taken().steps());
                steps.subList(Math.max(0, last - length), last).clear();
                fails(smallest.taken().setup(), steps);
            }
        }
    }

    /**
     * Simplifies steps where the failure persists: delivers the oldest message, crashes immediately, or replaces ticks
     * with a timeout.
     */
    private void simplify() {
        for (int i = 0; i < size() && !isOver(); i++) {
            switch (smallest.taken().steps().get(i)) {
                case Deliver(String from, String to, int place, Fate fate, var _)
                when place > 1 -> replace(i, new Deliver(from, to, 1, fate, null));
                case Step.Crash(String node, int effects) when effects > 0 -> replace(i, new Step.Crash(node, 0));
                case Step.Tick(String node, int _) -> replace(i, new Step.Timeout(node));
                default -> {} // any other step stays as it is
            }
        }
    }

    private void replace(int index, Step step) {
        List<Step> steps = new ArrayList<>(smallest.taken().steps());
        steps.set(index, step);
        fails(smallest.taken().setup(), steps);
    }
}
