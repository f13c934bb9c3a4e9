package kvstore.own.raft;

import static kvstore.raft.sim.LoneNode.SETTINGS;
import static kvstore.raft.sim.LoneNode.append;

import java.util.ArrayList;
import java.util.List;
import kvstore.raft.Effect;
import kvstore.raft.Message;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import kvstore.raft.sim.LoneNode;
import kvstore.raft.sim.Scenario;
import org.junit.jupiter.api.Test;

/** The stage {@code timers} of docs/week7/own-raft.md. */
class OwnRaftTimersTest {
    private static final List<String> THREE = List.of("n1", "n2", "n3");
    private static final int TIMEOUT = 20;

    /** After the minimum election timeout, so that even a node with leader stickiness handles a RequestVote. */
    private static final int WAIT = SETTINGS.electionTicks() + 2;

    /** Returns a restarted follower that has one entry of term 3. */
    private static LoneNode follower() {
        LoneNode node = new LoneNode(new OwnRaft(), (_, _) -> TIMEOUT);
        node.receive(append("n2", 3, 0, 1, 0));
        node.restart();
        return node;
    }

    /** Allows one tick more or less, because a timer may fire when it reaches its timeout or when it exceeds it. */
    private static void requireCampaignAfter(LoneNode node, int ticks, String reason) {
        int actual = node.ticksUntilCampaign();
        node.require(
                "n1 campaigns after " + ticks + " more ticks, not " + actual + ", because " + reason,
                Math.abs(actual - ticks) <= 1);
    }

    private static boolean agrees(List<Message> responses) {
        return responses.stream()
                .anyMatch(response -> (response instanceof Voted voted && voted.granted())
                        || (response instanceof Appended appended && appended.accepted()));
    }

    @Test
    void eachCampaignTakesANewTimeout() {
        List<Integer> attempts = new ArrayList<>();
        LoneNode node = new LoneNode(new OwnRaft(), (_, attempt) -> {
            attempts.add(attempt);
            return attempt == attempts.getFirst() ? 13 : 17;
        });
        node.ticksUntilCampaign();

        for (int campaign = 0; campaign < 3; campaign++) {
            requireCampaignAfter(node, 17, "timeouts.ticks returns 13 for the first attempt, and 17 for all others");
        }
    }

    @Test
    void grantedVoteRestartsTheTimer() {
        LoneNode node = follower();
        node.tick(WAIT);

        node.require("n1 grants its vote", agrees(node.receive(new Vote("n3", 4, false, 1, 3))));

        requireCampaignAfter(node, TIMEOUT, "its timeout is " + TIMEOUT + ", and it has just granted a vote");
    }

    @Test
    void followerThatRefusesAVoteKeepsItsTimer() {
        refuseVotes(follower());
    }

    @Test
    void candidateThatRefusesAVoteKeepsItsTimer() {
        LoneNode node = follower();
        node.ticksUntilCampaign();

        refuseVotes(node);
    }

    private static void refuseVotes(LoneNode node) {
        node.tick(WAIT);
        long term = node.status().term();
        for (Vote request : List.of(new Vote("n2", term, false, 0, 0), new Vote("n3", term + 1, false, 0, 0))) {
            node.require("n1 refuses a candidate whose log is empty", !agrees(node.receive(request)));
        }
        requireCampaignAfter(node, TIMEOUT - WAIT, "a refusal does not restart its timer of " + TIMEOUT + " ticks");
    }

    @Test
    void requestOfAnOlderTermIsRefusedWithTheNewerTerm() {
        for (Message request : List.of(append("n3", 2, 0, 0, 0), new Vote("n3", 2, false, 5, 2))) {
            LoneNode node = follower();
            node.tick(WAIT);

            List<Message> responses = node.receive(request);

            node.require(
                    "n1 sends n3 a refusal with term 3",
                    !agrees(responses) && responses.stream().anyMatch(response -> response.term() == 3));
        }
    }

    @Test
    void everyFollowerHearsTheLeaderInEachHeartbeatInterval() {
        Scenario cluster = new Scenario(new OwnRaft(), "timeouts 1");
        String leader = cluster.awaitLeader(THREE);
        cluster.takeEffects();

        for (int interval = 0; interval < 10; interval++) {
            cluster.pass(SETTINGS.heartbeatTicks());
            long reached = cluster.takeEffects().stream()
                    .filter(effect -> effect instanceof Effect.Send(String _, Message.Append _))
                    .map(effect -> ((Effect.Send) effect).to())
                    .distinct()
                    .count();
            cluster.require(
                    leader + " sends both followers an Append every " + SETTINGS.heartbeatTicks() + " ticks",
                    reached == 2);
        }
    }

    @Test
    void sameEventsHaveTheSameEffects() {
        Scenario first = withFiveElections();
        Scenario second = withFiveElections();

        second.require(
                "two runs with the same events and timeouts have the same effects",
                first.takeEffects().equals(second.takeEffects()));
    }

    private static Scenario withFiveElections() {
        Scenario cluster = new Scenario(new OwnRaft(), "timeouts 2");
        for (int value = 1; value <= 5; value++) {
            String leader = cluster.awaitLeader(THREE);
            cluster.complete("c1 put x=" + value, leader);
            cluster.play(leader + " crash", leader + " start");
        }
        return cluster;
    }
}
