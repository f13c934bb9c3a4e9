package kvstore.own.raft;

import static kvstore.raft.Effect.Result.DONE;
import static kvstore.raft.sim.LoneNode.SETTINGS;

import java.util.List;
import java.util.function.ToIntFunction;
import kvstore.raft.Effect;
import kvstore.raft.Effect.Save;
import kvstore.raft.Effect.Send;
import kvstore.raft.Message;
import kvstore.raft.Request;
import kvstore.raft.sim.Scenario;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stage {@code cost} of docs/week7/own-raft.md. Each cost is a count of the effects of all three nodes. */
class OwnRaftCostTest {
    private static final List<String> THREE = List.of("n1", "n2", "n3");
    private static final int WRITES = 100;

    private final Scenario cluster = new Scenario(new OwnRaft(), "timeouts 1");
    private String leader = "";
    private String follower = "";

    @BeforeEach
    void electALeader() {
        leader = cluster.awaitLeader(THREE);
        follower = leader.equals("n1") ? "n2" : "n1";
        cluster.pass(SETTINGS.electionTicks());
        cluster.takeEffects();
    }

    private static int saves(Effect effect) {
        return effect instanceof Save ? 1 : 0;
    }

    private static int messages(Effect effect) {
        return effect instanceof Send ? 1 : 0;
    }

    private static int entriesSaved(Effect effect) {
        return effect instanceof Save save ? save.entries().size() : 0;
    }

    private static int entriesSent(Effect effect) {
        return effect instanceof Send(String _, Message.Append append)
                ? append.entries().size()
                : 0;
    }

    private static int installs(Effect effect) {
        return effect instanceof Send(String _, Message.Install _) ? 1 : 0;
    }

    private static void requireAtMost(String what, int limit, List<Effect> effects, ToIntFunction<Effect> cost) {
        int actual = effects.stream().mapToInt(cost).sum();
        if (actual > limit) {
            throw new AssertionError(what + ": " + actual + ", but the contract allows " + limit);
        }
    }

    private void completeWithoutATick(String call) {
        Request request = cluster.request(call, leader);
        cluster.deliverAll();
        cluster.require(
                leader + " answers DONE to '" + call + "' without a tick, once all messages have arrived",
                cluster.isAnswered(request, DONE));
    }

    private void writeOneByOne() {
        for (int value = 1; value <= WRITES; value++) {
            completeWithoutATick("c1 put x=" + value);
        }
    }

    @Test
    void idleClusterSavesNothingAndSendsOnlyHeartbeats() {
        cluster.pass(30 * SETTINGS.heartbeatTicks());

        List<Effect> effects = cluster.takeEffects();
        requireAtMost("saves in 30 idle heartbeat intervals", 0, effects, OwnRaftCostTest::saves);
        requireAtMost("messages in 30 idle heartbeat intervals", 4 * 30, effects, OwnRaftCostTest::messages);
    }

    @Test
    void requestsDoNotWaitForAHeartbeat() {
        completeWithoutATick("c1 put x=1");
        completeWithoutATick("c1 get x");
    }

    @Test
    void eachNodeSavesAWriteOnce() {
        writeOneByOne();

        List<Effect> effects = cluster.takeEffects();
        requireAtMost("saves for " + WRITES + " writes", 3 * WRITES, effects, OwnRaftCostTest::saves);
        requireAtMost(
                "entries in the saves of " + WRITES + " writes", 3 * WRITES, effects, OwnRaftCostTest::entriesSaved);
    }

    @Test
    void writeIsSentToEachFollowerOnce() {
        writeOneByOne();

        List<Effect> effects = cluster.takeEffects();
        requireAtMost("messages for " + WRITES + " writes", 8 * WRITES, effects, OwnRaftCostTest::messages);
        requireAtMost(
                "entries in the messages of " + WRITES + " writes", 2 * WRITES, effects, OwnRaftCostTest::entriesSent);
    }

    @Test
    void newLeaderRepairsAShortLogInBatches() {
        cluster.play(follower + " crash");
        writeOneByOne();
        cluster.play(leader + " crash", leader + " start"); // the next leader must find the end of the follower's log
        cluster.awaitLeader(
                THREE.stream().filter(node -> !node.equals(follower)).toList());
        cluster.takeEffects();

        cluster.play(follower + " start");
        cluster.await(follower + " catches up", () -> cluster.has(follower, "x=" + WRITES));

        List<Effect> effects = cluster.takeEffects();
        requireAtMost("saves until a follower has " + WRITES + " missed entries", 20, effects, OwnRaftCostTest::saves);
        requireAtMost(
                "messages until a follower has " + WRITES + " missed entries", 100, effects, OwnRaftCostTest::messages);
    }

    @Test
    void snapshotIsRepeatedOnlyAfterAnElectionTimeout() {
        cluster.play(follower + " crash");
        writeOneByOne();
        cluster.play(leader + " snapshot");
        cluster.takeEffects();

        for (int tick = 0; tick < 10 * SETTINGS.electionTicks(); tick++) {
            cluster.request("c1 put y=" + tick, leader);
            cluster.pass(1);
        }

        requireAtMost(
                "Installs for a follower that is down for 10 election timeouts",
                11,
                cluster.takeEffects(),
                OwnRaftCostTest::installs);
    }
}
