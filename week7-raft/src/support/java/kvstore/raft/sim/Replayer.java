package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import kvstore.raft.sim.Step.Deliver;

/** Replays a run. */
final class Replayer {
    /**
     * The result of a run.
     *
     * @param taken the steps that could be executed, up to the failure
     */
    record Played(Run taken, Optional<Failure> failure, SimulatedCluster world) {}

    private Replayer() {}

    static Played play(Run run) {
        return play(run, () -> false);
    }

    /** @param impatient ends the run early, without a failure, by returning true */
    static Played play(Run run, BooleanSupplier impatient) {
        SimulatedCluster world = new SimulatedCluster(run.setup());
        List<Step> taken = new ArrayList<>();
        for (Step step : run.steps()) {
            if (impatient.getAsBoolean()) {
                return new Played(new Run(run.setup(), taken), Optional.empty(), world);
            }
            Step exact = step instanceof Deliver deliver ? exact(world, deliver) : step;
            if (world.step(exact)) {
                taken.add(exact);
            }
            if (world.failure().isPresent()) {
                break;
            }
        }
        if (world.failure().isEmpty()) {
            world.checkClients();
        }
        return new Played(new Run(run.setup(), taken), world.failure(), world);
    }

    /**
     * Replays a run for a debugger, and returns the check that fails.
     *
     * @param beforeRow receives the row of each step in the run's diagram, before the step is executed
     */
    static Optional<Failure> debug(Run run, IntConsumer beforeRow) {
        SimulatedCluster world = new SimulatedCluster(run.setup());
        int row = 1;
        for (int i = 0; i < run.steps().size() && world.failure().isEmpty(); i++) {
            beforeRow.accept(row);
            row += world.step(run.steps().get(i)) ? 1 : 0; // an impossible step has no row
        }
        world.checkClients();
        return world.failure();
    }

    /**
     * If a safety check has failed within {@link Step.Calm}, replaces that step with its single steps, so that a diagram
     * shows the violation. Returns any other run unchanged.
     */
    static Played withCalmExpanded(Played played) {
        List<Step> steps = new ArrayList<>(played.taken().steps());
        if (played.failure()
                        .filter(failure -> failure.check() != Check.LIVENESS)
                        .isEmpty()
                || !(steps.remove(steps.size() - 1) instanceof Step.Calm)) {
            return played;
        }
        steps.addAll(played.world().calmSteps());
        return play(new Run(played.taken().setup(), steps));
    }

    /**
     * Resolves a delivery to the message's actual position, which may have changed because earlier steps were removed.
     */
    private static Deliver exact(SimulatedCluster world, Deliver step) {
        int place = world.network().find(step);
        return place < 0
                ? step
                : new Deliver(
                        step.from(),
                        step.to(),
                        place + 1,
                        step.fate(),
                        world.network().inFlight(step.from(), step.to()).get(place).message);
    }
}
