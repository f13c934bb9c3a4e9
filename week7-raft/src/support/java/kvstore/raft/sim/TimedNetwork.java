package kvstore.raft.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import kvstore.raft.Effect.Result;
import kvstore.raft.Request;
import kvstore.raft.sim.Step.Fate;

/**
 * Three nodes on a network with a fixed latency, for counting messages and the time to a commit. Time is virtual, in
 * milliseconds, so the counts are the same on every machine. The simulator's checks run after every step.
 */
public final class TimedNetwork {
    public static final int ROUND_TRIP_MILLIS = 20;
    private static final int TICK_MILLIS = 10;
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private record Arrival(long time, String from, String to) {}

    private record Write(Request request, long time) {}

    private final Scenario cluster = new Scenario(null, "entries 1000", "timeouts 1");
    private final String leader = cluster.awaitLeader(NODES);
    private final long term = cluster.status(leader).term();
    private final Deque<Arrival> arrivals = new ArrayDeque<>();
    private final List<Write> waiting = new ArrayList<>();
    private long now;
    private int writes;
    private int messages;
    private long slowestMillis;

    /** Starts with a leader whose followers have caught up. */
    public TimedNetwork() {
        cluster.complete("c1 put x=0", leader);
        cluster.pass(SimulatedCluster.HEARTBEAT_TICKS);
        cluster.takeSent();
    }

    /** Sends one write per millisecond to the leader, without waiting for responses. */
    public void write(int count) {
        for (int i = 0; i < count; i++) {
            waiting.add(new Write(cluster.request("c1 put x=" + ++writes, leader), now));
            pass(1);
        }
    }

    /** Lets time pass. Fails if the leader loses its office. */
    public void pass(int millis) {
        pass(millis, Fate.ARRIVES);
    }

    /** Lets time pass, and drops the messages that would arrive meanwhile. */
    public void loseMessages(int millis) {
        pass(millis, Fate.LOST);
    }

    private void pass(int millis, Fate fate) {
        for (int i = 0; i < millis; i++) {
            scheduleSent();
            now++;
            while (!arrivals.isEmpty() && arrivals.element().time() <= now) {
                Arrival arrival = arrivals.remove();
                cluster.step(new Step.Deliver(arrival.from(), arrival.to(), 1, fate, null));
            }
            if (now % TICK_MILLIS == 0) {
                NODES.forEach(node -> cluster.step(new Step.Tick(node, 1)));
            }
            cluster.require(
                    leader + " stays the leader of term " + term,
                    cluster.leads(leader) && cluster.status(leader).term() == term);
            while (!waiting.isEmpty() && cluster.isAnswered(waiting.get(0).request(), Result.DONE)) {
                slowestMillis = Math.max(slowestMillis, now - waiting.remove(0).time());
            }
        }
    }

    private void scheduleSent() {
        for (Network.Flight flight : cluster.takeSent()) {
            arrivals.add(new Arrival(now + ROUND_TRIP_MILLIS / 2, flight.from, flight.to));
            messages++;
        }
    }

    /** Lets time pass until all writes are done. Fails if any write since the last call took longer than a limit. */
    public void awaitCommits(int maxMillis) {
        while (!waiting.isEmpty() && now - waiting.get(0).time() <= maxMillis) {
            pass(1);
        }
        cluster.require(
                "every write is DONE within " + maxMillis + " ms; a round trip takes " + ROUND_TRIP_MILLIS + " ms",
                waiting.isEmpty() && slowestMillis <= maxMillis);
        slowestMillis = 0;
    }

    /** Returns the messages between nodes, including heartbeats and responses, divided by the committed writes. */
    public double messagesPerCommit() {
        return (double) messages / (writes - waiting.size());
    }
}
