package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        SimulatedCluster world = new SimulatedCluster(run.setup());
        List<Step> taken = new ArrayList<>();
        for (Step step : run.steps()) {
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
