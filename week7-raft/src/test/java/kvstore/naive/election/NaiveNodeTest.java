package kvstore.naive.election;

import static kvstore.naive.election.NaiveNode.Kind.HEARTBEAT;
import static kvstore.naive.election.NaiveNode.Kind.REQUEST_VOTE;
import static kvstore.naive.election.NaiveNode.Kind.VOTE;
import static kvstore.naive.election.NaiveNode.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kvstore.naive.election.NaiveNode.Kind;
import kvstore.naive.election.NaiveNode.Message;
import kvstore.naive.election.NaiveNode.Role;
import org.junit.jupiter.api.Test;

/** Tests the node n1 of chapter 7.0. Each test still passes after the later repairs. */
class NaiveNodeTest {
    private final NaiveNode.Disk disk = new NaiveNode.Disk();
    private final Random random = new Random(1);
    private final List<String> sent = new ArrayList<>();
    private final NaiveNode node = start();

    @Test
    void followerTimesOutAfterItsTimeout() {
        assertThat(ticksUntilTimeout(node)).isBetween(TIMEOUT, 2 * TIMEOUT);
    }

    @Test
    void heartbeatRestartsTheTimer() {
        for (int i = 0; i < 3 * TIMEOUT; i++) {
            receive(HEARTBEAT, "n2");
            node.tick();

            assertThat(node.role).as("the role after %d heartbeats", i + 1).isEqualTo(Role.FOLLOWER);
        }
    }

    @Test
    void heartbeatMakesTheNodeAFollower() {
        ticksUntilTimeout(node);

        receive(HEARTBEAT, "n2");

        assertThat(node.role).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void leaderSendsAHeartbeatOnEveryTick() {
        node.role = Role.LEADER;

        IntStream.range(0, 3 * TIMEOUT).forEach(i -> node.tick());

        assertThat(sent).hasSize(3 * TIMEOUT).containsOnly("HEARTBEAT to others");
    }

    @Test
    void candidateVotesForItselfAndRequestsVotes() {
        ticksUntilTimeout(node);

        assertThat(node.role).isEqualTo(Role.CANDIDATE);
        assertThat(node.vote).isEqualTo("n1");
        assertThat(sent).containsExactly("REQUEST_VOTE to others");
    }

    @Test
    void twoTimeoutsElectOneLeader() {
        assertThat(Failures.run("two-timeouts")).endsWith("leaders: n1");
    }

    @Test
    void grantedVoteRestartsTheTimer() {
        IntStream.range(1, TIMEOUT).forEach(i -> node.tick());

        receive(REQUEST_VOTE, "n2");

        assertThat(sent).containsExactly("VOTE to n2");
        assertThat(ticksUntilTimeout(node)).isGreaterThanOrEqualTo(TIMEOUT);
    }

    @Test
    void formerCandidateIgnoresALateVote() {
        ticksUntilTimeout(node);
        receive(HEARTBEAT, "n2");

        receive(VOTE, "n3");

        assertThat(node.role).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void stoppedLeaderIsReplaced() {
        assertThat(Failures.run("failover")).endsWith("leaders: n2");
    }

    @Test
    void onlyANewerTermFreesTheVote() {
        node.receive(new Message(REQUEST_VOTE, "n2", 1));
        node.receive(new Message(REQUEST_VOTE, "n3", 1));
        node.receive(new Message(REQUEST_VOTE, "n3", 2));

        assertThat(sent).containsExactly("VOTE to n2", "VOTE to n3");
        assertThat(node.term).isEqualTo(2);
    }

    @Test
    void newerTermDeposesTheLeader() {
        node.role = Role.LEADER;

        node.receive(new Message(REQUEST_VOTE, "n2", 1));

        assertThat(node.role).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void oldLeaderFollowsTheNewOne() {
        assertThat(Failures.run("old-leader")).endsWith("leaders: n2");
    }

    @Test
    void voteOfAnOlderTermDoesNotCount() {
        node.term = 4;
        ticksUntilTimeout(node);

        node.receive(new Message(VOTE, "n2", 4));

        assertThat(node.role).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void nodesThatStartTogetherElectALeader() {
        assertThat(Failures.run("split-vote")).doesNotEndWith("leaders: none");
    }

    @Test
    void timeoutsVaryBetweenOneAndTwoTimesTheShortest() {
        List<Integer> timeouts = IntStream.range(0, 100)
                .mapToObj(i -> ticksUntilTimeout(start()))
                .distinct()
                .toList();

        assertThat(timeouts).hasSizeGreaterThan(5).allMatch(ticks -> ticks >= TIMEOUT && ticks <= 2 * TIMEOUT);
    }

    @Test
    void restartedNodeDoesNotVoteTwice() {
        assertThat(Failures.run("restart")).endsWith("leaders: n1");
    }

    @Test
    void termAndVoteAreOnDiskWhenTheVoteIsSent() {
        NaiveNode voter = new NaiveNode("n1", disk, random, (to, message) -> sent.add(disk.term + " " + disk.vote));

        voter.receive(new Message(REQUEST_VOTE, "n2", 3));

        assertThat(sent).as("the disk during each send").containsExactly("3 n2");
    }

    private NaiveNode start() {
        return new NaiveNode("n1", disk, random, (to, message) -> sent.add(message.kind() + " to " + to));
    }

    private void receive(Kind kind, String from) {
        node.receive(new Message(kind, from, node.term));
    }

    private static int ticksUntilTimeout(NaiveNode follower) {
        int ticks = 0;
        for (; follower.role == Role.FOLLOWER && ticks < 100; ticks++) {
            follower.tick();
        }
        return ticks;
    }
}
