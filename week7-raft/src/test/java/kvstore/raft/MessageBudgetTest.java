package kvstore.raft;

import static kvstore.raft.sim.TimedNetwork.ROUND_TRIP_MILLIS;

import kvstore.raft.sim.TimedNetwork;
import kvstore.repeat.Budget;
import kvstore.repeat.Ungraded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** The budget of messages per commit, and what must not be traded for it. */
class MessageBudgetTest {
    /** The production cluster runs on Ratis, whose messages this simulator cannot count. */
    private static final Budget BUDGET = new Budget("messages per commit", 1, 0.40, "our tuned Raft");

    private final TimedNetwork cluster = new TimedNetwork();

    @Test
    void steadyWritesStayWithinTheBudget(TestReporter reporter) {
        cluster.write(500);
        cluster.awaitCommits(3 * ROUND_TRIP_MILLIS);

        BUDGET.check(reporter, cluster.messagesPerCommit());
        Ungraded.check(() -> BUDGET.checkTuned(cluster.messagesPerCommit(), 0.02));
    }

    @Test
    void twoWritesToAnIdleLeaderTakeOneRoundTripEach() {
        for (int pause = 50; pause < 60; pause++) { // varies the time until the next tick and the next heartbeat
            cluster.write(2);
            cluster.awaitCommits(ROUND_TRIP_MILLIS);

            cluster.write(pause - 30); // a burst must not slow down the writes after it
            cluster.awaitCommits(3 * ROUND_TRIP_MILLIS);
            cluster.pass(pause);
        }
    }

    @Test
    void writesCommitAfterLostMessages() {
        for (int burst = 5; burst <= 45; burst += 10) {
            cluster.write(burst);
            cluster.loseMessages(ROUND_TRIP_MILLIS / 2);
            cluster.write(burst);

            cluster.awaitCommits(10 * ROUND_TRIP_MILLIS);
            cluster.pass(3 * ROUND_TRIP_MILLIS);
        }
    }

    @Test
    void idleLeaderStays() {
        cluster.write(30);

        cluster.pass(1000);
    }
}
