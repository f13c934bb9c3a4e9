package kvstore.raft.sim;

import java.util.List;
import java.util.stream.Collectors;
import kvstore.raft.Event;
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
    private long askedInTerm;
    private int delivered;

    LivenessCheck(SimulatedCluster world) {
        this.world = world;
    }

    void run(List<String> down) {
        world.checkClients();
        world.network().heal();
        for (Host host : world.hosts()) {
            host.repair();
            if (down.contains(host.name())) {
                host.crashAfter(0);
            } else {
                host.start();
            }
        }
        for (int tick = 0; tick < TIMEOUTS * 2 * SimulatedCluster.ELECTION_TICKS && delivered < MAX_MESSAGES; tick++) {
            for (Host host : world.hosts()) {
                world.event(host, new Event.Tick());
                write(host);
                deliverAll();
            }
            if (askedInTerm > 0 && !world.clients().waits(CLIENT)) {
                return;
            }
        }
        String up = world.hosts().stream().filter(Host::isUp).map(Host::name).collect(Collectors.joining(", "));
        world.fail(
                Check.LIVE,
                "no write succeeds in " + TIMEOUTS + " election timeouts or " + MAX_MESSAGES
                        + " messages, although these run: " + up);
    }

    /** Sends the test write once to each new leader. */
    private void write(Host host) {
        Status status = host.status();
        if (status != null && status.role() == Role.LEADER && status.term() > askedInTerm) {
            Event event = askedInTerm == 0
                    ? world.clients().call(new Call(CLIENT, Kind.PUT, "end", "1", host.name()), 0)
                    : world.clients().again(CLIENT, host.name()).orElseThrow();
            askedInTerm = status.term();
            world.event(host, event);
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
                    List<Network.Flight> flights = world.network().inFlight(from.name(), to.name());
                    if (!flights.isEmpty()) {
                        world.event(to, new Event.Received(flights.remove(0).message));
                        any = true;
                        delivered++;
                    }
                }
            }
        }
    }
}
