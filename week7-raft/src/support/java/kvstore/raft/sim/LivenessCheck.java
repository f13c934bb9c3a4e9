package kvstore.raft.sim;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.raft.sim.Step.Call;
import kvstore.raft.sim.Step.Kind;

/** The liveness check at the end of a run: all faults stop, and the cluster must then complete a write. */
final class LivenessCheck {
    private static final int TIMEOUTS = 20;
    private static final int MAX_AT_ONCE = 200;

    /** Correct nodes need a few hundred messages. Faulty nodes may exchange messages forever. */
    private static final int MAX_MESSAGES = 10_000;

    private static final String CLIENT = "c9";

    private final SimulatedCluster world;
    private final Consumer<Step> taken;
    private long askedInTerm;
    private int delivered;

    /** @param taken receives each step before it is executed, because it may throw */
    LivenessCheck(SimulatedCluster world, Consumer<Step> taken) {
        this.world = world;
        this.taken = taken;
    }

    void run(List<String> down) {
        world.checkClients();
        step(new Step.Heal());
        for (Host host : world.hosts()) {
            step(new Step.Repair(host.name()));
            step(down.contains(host.name()) ? new Step.Crash(host.name(), 0) : new Step.Start(host.name()));
        }
        for (int tick = 0; tick < TIMEOUTS * 2 * SimulatedCluster.ELECTION_TICKS && delivered < MAX_MESSAGES; tick++) {
            for (Host host : world.hosts()) {
                step(new Step.Tick(host.name(), 1));
                write(host);
                deliverAll();
            }
            if (world.failure().isPresent()
                    || (askedInTerm > 0 && !world.clients().waits(CLIENT))) {
                return;
            }
        }
        String up = world.hosts().stream().filter(Host::isUp).map(Host::name).collect(Collectors.joining(", "));
        world.fail(
                Check.LIVENESS,
                "no write succeeds in " + TIMEOUTS + " election timeouts or " + MAX_MESSAGES
                        + " messages, although these run: " + up);
    }

    private void step(Step step) {
        if (world.failure().isEmpty()) {
            taken.accept(step);
            world.carryOut(step);
        }
    }

    /** Sends the test write once to each new leader. */
    private void write(Host host) {
        Status status = host.status();
        if (status != null && status.role() == Role.LEADER && status.term() > askedInTerm) {
            step(
                    askedInTerm == 0
                            ? new Call(CLIENT, Kind.PUT, "end", "1", host.name())
                            : new Step.Again(CLIENT, host.name()));
            askedInTerm = status.term();
        }
    }

    /** Delivers messages one by one without advancing time, so that the nodes can agree before their timers expire. */
    private void deliverAll() {
        int most = delivered + MAX_AT_ONCE;
        boolean any = true;
        while (any && delivered < most) {
            any = false;
            for (Host from : world.hosts()) {
                for (Host to : world.hosts()) {
                    if (!world.network().inFlight(from.name(), to.name()).isEmpty()) {
                        step(new Step.Deliver(from.name(), to.name(), 1, Step.Fate.ARRIVES, null));
                        any = true;
                        delivered++;
                    }
                }
            }
        }
    }
}
