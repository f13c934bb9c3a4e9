package kvstore.own.raft;

import static kvstore.raft.Effect.Result.DONE;
import static kvstore.raft.Effect.Result.NOT_LEADER;
import static kvstore.raft.Effect.Result.UNKNOWN;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.raft.Command;
import kvstore.raft.Request;
import kvstore.raft.Role;
import kvstore.raft.sim.Scenario;
import kvstore.raft.sim.Step.Fate;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

/**
 * The contract of docs/week7/own-raft.md, in the order of its stages. Every test is deterministic and runs on one thread,
 * so you can debug it with breakpoints in your node.
 */
class OwnRaftTest {
    private static final List<String> THREE = List.of("n1", "n2", "n3");
    private static final String FIVE = "nodes n1 n2 n3 n4 n5";

    private static Scenario cluster(String... header) {
        return new Scenario(new OwnRaft(), header);
    }

    private static List<String> without(String node) {
        return THREE.stream().filter(other -> !other.equals(node)).toList();
    }

    private static void isolate(Scenario cluster, String node) {
        cluster.play("cut " + node + " | " + String.join(" ", without(node)));
    }

    private static void awaitOnAll(Scenario cluster, String pair) {
        cluster.await("every node applies " + pair, () -> THREE.stream().allMatch(node -> cluster.has(node, pair)));
    }

    private static void steerToCandidacy(Scenario cluster, String node, String... partners) {
        long term = cluster.status(node).term();
        cluster.steer(node, List.of(partners), () -> cluster.status(node).term() > term);
    }

    @Test
    void singleNodeElectsItself() {
        cluster("nodes n1").awaitLeader(List.of("n1"));
    }

    @Test
    void singleNodeSavesAppliesAndAnswersWrites() {
        Scenario cluster = cluster("nodes n1");
        cluster.awaitLeader(List.of("n1"));

        cluster.complete("c1 put x=1", "n1");
        cluster.complete("c1 put x=2", "n1");

        cluster.require("n1 has applied x=2", cluster.has("n1", "x=2"));
    }

    @Test
    void leaderStaysWhileNothingFails() {
        Scenario cluster = cluster("timeouts 1");
        String leader = cluster.awaitLeader(THREE);
        long term = cluster.status(leader).term();

        cluster.keep(
                leader + " stays the leader of term " + term,
                () -> cluster.leads(leader) && cluster.status(leader).term() == term);
    }

    @Test
    void followerRejectsAWrite() {
        Scenario cluster = cluster("timeouts 2");
        String follower = without(cluster.awaitLeader(THREE)).get(0);

        Request write = cluster.request("c1 put x=1", follower);

        cluster.await(follower + " answers NOT_LEADER", () -> cluster.isAnswered(write, NOT_LEADER));
    }

    @Test
    void unreachableLeaderIsReplacedAndThenFollows() {
        Scenario cluster = cluster("timeouts 3");
        String old = cluster.awaitLeader(THREE);

        isolate(cluster, old);
        cluster.awaitLeader(without(old));
        cluster.play("heal");

        cluster.awaitLeader(THREE);
    }

    @Test
    void minorityElectsNoLeader() {
        Scenario cluster = cluster("nodes n1 n2 n3 n4", "timeouts 4");

        cluster.play("cut n1 n2 | n3 n4");

        cluster.keep(
                "two of four voters elect no leader",
                () -> Stream.of("n1", "n2", "n3", "n4").noneMatch(cluster::leads));
    }

    @Test
    void rivalsInOneTermDoNotBothWin() {
        Scenario cluster = cluster();
        steerToCandidacy(cluster, "n1", "n2");
        steerToCandidacy(cluster, "n3", "n2");

        cluster.deliver("n1", "n2", Fate.ARRIVES);
        cluster.deliver("n3", "n2", Fate.ARRIVES);
        cluster.deliver("n2", "n1", Fate.ARRIVES);
        cluster.deliver("n2", "n3", Fate.ARRIVES);

        cluster.awaitLeader(THREE);
    }

    @Test
    void duplicatedVoteCountsOnce() {
        Scenario cluster = cluster(FIVE);
        steerToCandidacy(cluster, "n1", "n2", "n3");

        cluster.deliver("n1", "n2", Fate.ARRIVES);
        cluster.deliver("n2", "n1", Fate.TWICE);

        cluster.require("n1 does not lead with two of five votes", !cluster.leads("n1"));
    }

    @Test
    void voteOfAnEarlierTermDoesNotCount() {
        Scenario cluster = cluster();
        steerToCandidacy(cluster, "n1", "n2");
        cluster.deliver("n1", "n2", Fate.ARRIVES);
        cluster.deliver("n1", "n3", Fate.LOST);
        steerToCandidacy(cluster, "n1", "n3");

        cluster.deliver("n2", "n1", Fate.ARRIVES);

        cluster.require("n1 does not lead with a vote from its previous term", !cluster.leads("n1"));
    }

    @Test
    void nodeThatIsNoVoterStartsNoElection() {
        Scenario cluster = cluster("nodes n1 n2", "members n1");

        cluster.keep(
                "n2, which starts without voters, stays a follower",
                () -> cluster.status("n2").role() == Role.FOLLOWER);
    }

    @Test
    void writeIsAppliedOnEveryNode() {
        Scenario cluster = cluster("timeouts 5");

        cluster.complete("c1 put x=1", cluster.awaitLeader(THREE));

        awaitOnAll(cluster, "x=1");
    }

    @Test
    void concurrentWritesAreAppliedInTheirOrderOfArrival() {
        Scenario cluster = cluster("timeouts 6", "entries 2");
        String leader = cluster.awaitLeader(THREE);

        List<Request> writes = IntStream.rangeClosed(1, 5)
                .mapToObj(value -> cluster.request("c1 put x=" + value, leader))
                .toList();

        cluster.await(
                leader + " answers DONE to all five writes",
                () -> writes.stream().allMatch(write -> cluster.isAnswered(write, DONE)));
        List<Request> logged = cluster.status(leader).log().from(1, Integer.MAX_VALUE).stream()
                .flatMap(entry -> Stream.ofNullable(entry.command()))
                .map(Command::request)
                .toList();
        cluster.require("the log has the writes in their order of arrival", logged.equals(writes));
    }

    @Test
    void writeNeedsAMajorityAndNoMore() {
        Scenario cluster = cluster("timeouts 7");
        String leader = cluster.awaitLeader(THREE);
        isolate(cluster, without(leader).get(0));
        cluster.complete("c1 put x=1", leader);

        isolate(cluster, leader);
        Request write = cluster.request("c1 put x=2", leader);

        cluster.keep("a write without a majority is not DONE", () -> !cluster.isAnswered(write, DONE));
    }

    @Test
    void followerCatchesUpWithoutFurtherWrites() {
        Scenario cluster = cluster("timeouts 8", "entries 2");
        String leader = cluster.awaitLeader(THREE);
        cluster.play("cut " + leader + " > " + without(leader).get(0));
        IntStream.rangeClosed(1, 5).forEach(value -> cluster.request("c1 put x=" + value, leader));

        cluster.play("heal");

        awaitOnAll(cluster, "x=5");
    }

    @Test
    void followerCatchesUpFasterThanOneEntryPerHeartbeat() {
        Scenario cluster = cluster("timeouts 8", "entries 1");
        String leader = cluster.awaitLeader(THREE);
        isolate(cluster, without(leader).get(0));
        for (int value = 1; value <= 150; value++) {
            Request write = cluster.request("c1 put x=" + value, leader);
            cluster.steer(leader, without(leader), () -> cluster.isAnswered(write, DONE));
        }

        cluster.play("heal");

        awaitOnAll(cluster, "x=150");
    }

    @Test
    void logsAgreeAlthoughMessagesAreLostDuplicatedAndReordered() {
        for (int seed = 1; seed <= 10; seed++) {
            Scenario cluster = cluster("timeouts " + seed, "entries 2");
            String leader = cluster.awaitLeader(THREE);
            for (int value = 1; value <= 10; value++) {
                cluster.request("c1 put x=" + value, leader);
                cluster.passUnreliably(2, seed);
            }
            cluster.play("calm");
        }
    }

    @Test
    void writesSurviveARestartOfAllNodes() {
        Scenario cluster = cluster("timeouts 9");
        cluster.complete("c1 put x=1", cluster.awaitLeader(THREE));

        THREE.forEach(node -> cluster.play(node + " crash", node + " start"));
        cluster.complete("c1 put y=2", cluster.awaitLeader(THREE));

        awaitOnAll(cluster, "x=1");
    }

    @Test
    void newLeaderCommitsWithoutAWrite() {
        Scenario cluster = cluster("timeouts 12");
        String leader = cluster.awaitLeader(THREE);
        cluster.await(
                leader + " applies an entry of its own without a write",
                () -> cluster.status(leader).commit() > 0);
        cluster.complete("c1 put x=1", leader);

        THREE.forEach(node -> cluster.play(node + " crash", node + " start"));

        awaitOnAll(cluster, "x=1");
    }

    @Test
    void voteSurvivesARestart() {
        Scenario cluster = cluster();
        steerToCandidacy(cluster, "n1", "n2");
        steerToCandidacy(cluster, "n3", "n2");
        cluster.deliver("n1", "n2", Fate.ARRIVES);
        cluster.deliver("n2", "n1", Fate.ARRIVES);

        cluster.play("n2 crash", "n2 start");

        cluster.deliver("n3", "n2", Fate.ARRIVES);
        cluster.deliver("n2", "n3", Fate.ARRIVES);
    }

    @Test
    void powerMayFailBetweenAnyTwoEffects() {
        for (String victim : List.of("n1", "n2")) {
            for (int effects = 1; effects <= 24; effects++) {
                Scenario cluster = cluster();
                cluster.play(victim + " crash after " + effects);
                cluster.pass(11);
                cluster.request("c1 put x=1", "n1");
                cluster.pass(4);
                cluster.play("calm without n3");
            }
        }
    }

    @Test
    void deposedLeaderGivesUpItsUncommittedWrites() {
        Scenario cluster = cluster("timeouts 10");
        String old = cluster.awaitLeader(THREE);
        cluster.complete("c1 put x=1", old);
        isolate(cluster, old);
        Request lost = cluster.request("c1 put x=2", old);
        cluster.request("c2 put x=3", old);
        cluster.complete("c3 put x=4", cluster.awaitLeader(without(old)));

        cluster.play("heal");

        awaitOnAll(cluster, "x=4");
        cluster.await(old + " answers UNKNOWN to x=2", () -> cluster.isAnswered(lost, UNKNOWN, NOT_LEADER));
    }

    @Test
    void nodeWithALongerButOlderLogIsNotElected() {
        Scenario cluster = cluster();
        cluster.elect("n1", "n2");
        isolate(cluster, "n1");
        without("n1").forEach(other -> cluster.deliver("n1", other, Fate.LOST));
        IntStream.rangeClosed(1, 4).forEach(value -> cluster.request("c1 put x=" + value, "n1"));
        cluster.complete("c2 put y=1", cluster.awaitLeader(without("n1")));

        cluster.play("heal");
        cluster.elect("n1", "n2");

        cluster.play("calm without n3");
    }

    /** Figure 8 of the paper, with three nodes: x=1 reaches a majority in a later term, and is then replaced. */
    @Test
    void entryOfAnEarlierTermIsNotCommittedByCounting() {
        Scenario cluster = cluster("entries 1");
        for (String leader : List.of("n1", "n3")) {
            cluster.elect(leader, "n2");
            long last = cluster.status(leader).log().lastIndex();
            cluster.request("c1 put x=" + leader.substring(1), leader);
            cluster.steer(leader, List.of(), () -> cluster.status(leader).log().lastIndex() > last);
        }

        cluster.elect("n1", "n2");
        cluster.steer("n1", List.of("n2"), () -> cluster.status("n2").log().lastIndex() > 0);
        cluster.deliver("n2", "n1", Fate.ARRIVES);
        cluster.play("n1 tick 3"); // for a leader that commits on its next heartbeat
        cluster.elect("n3", "n2");

        cluster.play("calm without n1");
    }

    @Test
    void responseOfAnEarlierTermDoesNotCount() {
        leadAgainWithAnotherLog(false);
        leadAgainWithAnotherLog(true);
    }

    /** n2 acknowledges entries that n1 later replaces. When n1 leads again, its new entry reaches only n4. */
    private static void leadAgainWithAnotherLog(boolean isResponseDelayed) {
        Scenario cluster = cluster(FIVE);
        cluster.elect("n1", "n2", "n3");
        IntStream.rangeClosed(1, 4).forEach(value -> cluster.request("c1 put x=" + value, "n1"));
        cluster.steer("n1", List.of("n2"), () -> cluster.status("n2").log().lastIndex() >= 4);
        if (!isResponseDelayed) {
            cluster.deliver("n2", "n1", Fate.ARRIVES);
        }
        Stream.of("n3", "n4", "n5").forEach(other -> cluster.deliver("n1", other, Fate.LOST));

        cluster.elect("n3", "n4", "n5");
        cluster.request("c2 put y=1", "n3");
        steerToOwnEntry(cluster, "n3", "n1");
        cluster.electWithoutRestart("n1", "n4", "n5");
        cluster.request("c3 put z=1", "n1");
        steerToOwnEntry(cluster, "n1", "n4");

        cluster.deliver("n2", "n1", Fate.ARRIVES);
        cluster.deliver("n4", "n1", Fate.ARRIVES);
        cluster.play("n1 tick 3", "calm");
    }

    private static void steerToOwnEntry(Scenario cluster, String leader, String follower) {
        long term = cluster.status(leader).term();
        cluster.steer(
                leader, List.of(follower), () -> cluster.status(follower).log().lastTerm() == term);
    }

    @Test
    void followerAppliesOnlyEntriesThatMatchTheLeaders() {
        for (int seed = 1; seed <= 20; seed++) {
            Scenario cluster = cluster("timeouts " + seed, "entries 1");
            String old = cluster.awaitLeader(THREE);
            cluster.complete("c1 put x=1", old);
            awaitOnAll(cluster, "x=1");
            isolate(cluster, old);
            cluster.request("c1 put x=2", old);
            String leader = cluster.awaitLeader(without(old));
            cluster.complete("c2 put y=1", leader);
            cluster.play(leader + " crash", leader + " start"); // the next leader must search for the common entries
            cluster.complete("c2 put y=2", cluster.awaitLeader(without(old)));

            cluster.play("heal");

            cluster.passUnreliably(12, seed);
        }
    }

    @Test
    void leaderAnswersEveryReadAndFollowerRejectsIt() {
        Scenario cluster = cluster("timeouts 11");
        String leader = cluster.awaitLeader(THREE);
        cluster.complete("c1 put x=1", leader);

        Request first = cluster.request("c2 get x", leader);
        Request second = cluster.request("c2 get x", leader);
        Request rejected = cluster.request("c3 get x", without(leader).get(0));

        cluster.await(
                leader + " answers DONE to both reads",
                () -> cluster.isAnswered(first, DONE) && cluster.isAnswered(second, DONE));
        cluster.await("the follower answers NOT_LEADER", () -> cluster.isAnswered(rejected, NOT_LEADER));
    }

    @Test
    void singleNodeAnswersARead() {
        Scenario cluster = cluster("nodes n1");

        cluster.complete("c1 get x", cluster.awaitLeader(List.of("n1")));
    }

    @Test
    void newLeaderReadsWhatItsPredecessorCommitted() {
        Scenario cluster = cluster("entries 1");
        cluster.elect("n1", "n2");
        Request write = cluster.request("c1 put x=1", "n1");
        cluster.steer("n1", List.of("n2"), () -> cluster.isAnswered(write, DONE));
        cluster.elect("n2", "n3");

        Request read = cluster.request("c2 get x", "n2");
        cluster.steer("n2", List.of("n3"), () -> cluster.isAnswered(read, DONE));

        cluster.require("n2 answers DONE to the read, without a further write", cluster.isAnswered(read, DONE));
        cluster.play("calm");
    }

    @Test
    void deposedLeaderServesNoStaleRead() {
        Scenario cluster = cluster();
        cluster.elect("n1", "n2");
        Request write = cluster.request("c1 put x=1", "n1");
        cluster.steer("n1", List.of("n2"), () -> cluster.isAnswered(write, DONE));
        cluster.play("n1 tick 3");
        cluster.deliver("n1", "n2", Fate.ARRIVES); // the response to this heartbeat is delayed
        cluster.deliver("n1", "n3", Fate.ARRIVES);
        cluster.elect("n2", "n3");
        Request newer = cluster.request("c1 put x=2", "n2");
        cluster.steer("n2", List.of("n3"), () -> cluster.isAnswered(newer, DONE));

        Request read = cluster.request("c2 get x", "n1");

        cluster.await("n1 answers the read", () -> cluster.isAnswered(read, DONE, NOT_LEADER, UNKNOWN));
        cluster.play("calm");
    }

    @Test
    @LongTest
    void invariantsHoldInRandomRuns() {
        Scenario.randomRuns(new OwnRaft(), 500);
    }
}
