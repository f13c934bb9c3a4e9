package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests pre-votes, leader stickiness and the leader's quorum check. */
class ImprovementsTest {
    private final NodeHarness bench = NodeHarness.of("n1", "n2", "n3");

    @Test
    @DisplayName("rule 8: a node that gets no pre-votes keeps its term")
    void nodeWithoutPreVotesKeepsItsTerm() {
        bench.ticks(100);

        assertThat(bench.node.status().role()).isEqualTo(Role.PRE_CANDIDATE);
        assertThat(bench.node.status().term()).isZero();
    }

    @Test
    @DisplayName("rule 1: a pre-vote of a newer term is granted, and raises no term")
    void preVoteRaisesNoTerm() {
        bench.receive(new Vote("n2", 5, true, 0, 0));

        assertThat(bench.sent(Voted.class)).containsExactly(new Voted("n1", 5, true, true));
        assertThat(bench.node.status().term()).isZero();
    }

    @Test
    @DisplayName("rule 8: granting a pre-vote does not use up the vote")
    void preVoteIsNotRecorded() {
        bench.receive(new Vote("n2", 0, true, 0, 0));

        assertThat(bench.node.status().vote()).isNull();
    }

    @Test
    @DisplayName("rule 3: a vote in this term does not prevent a pre-vote for the next term")
    void voterOfThisTermMayGrantAPreVote() {
        bench.receive(new Vote("n2", 1, false, 0, 0));

        bench.receive(new Vote("n3", 1, true, 0, 0));

        assertThat(bench.sent(Voted.class)).containsExactly(new Voted("n1", 1, true, true));
    }

    @Test
    @DisplayName("rule 4: a pre-vote is denied to an older log, too")
    void olderLogGetsNoPreVote() {
        NodeHarness voter = NodeHarness.withLog(2, 1, 2);

        voter.receive(new Vote("n2", 2, true, 1, 1));

        assertThat(voter.sent(Voted.class)).containsExactly(new Voted("n1", 2, true, false));
    }

    @Test
    @DisplayName("rule 2: a pre-vote of an older term is refused with the newer one")
    void preVoteOfAnOlderTermIsRefused() {
        NodeHarness follower = NodeHarness.withLog(3, 1, 2);

        follower.receive(new Vote("n2", 2, true, 9, 2));

        assertThat(follower.sent(Voted.class)).containsExactly(new Voted("n1", 3, false, false));
    }

    @Test
    @DisplayName("rule 8: an election begins with a pre-vote, and a majority starts the next term")
    void majorityOfPreVotesStartsTheElection() {
        bench.timeout();
        assertThat(bench.sent(Vote.class)).hasSize(2).containsOnly(new Vote("n1", 0, true, 0, 0));

        bench.receive(new Voted("n2", 0, true, true));

        assertThat(bench.sent(Vote.class)).hasSize(2).containsOnly(new Vote("n1", 1, false, 0, 0));
    }

    @Test
    @DisplayName("rule 8: neither a refusal nor a late vote is a pre-vote")
    void refusalsAndLateVotesAreNotPreVotes() {
        bench.timeout();

        bench.receive(new Voted("n2", 0, true, false));
        bench.receive(new Voted("n3", 0, false, true));

        assertThat(bench.node.status().role()).isEqualTo(Role.PRE_CANDIDATE);
    }

    @Test
    @DisplayName("rule 6: a candidate ignores a late pre-vote")
    void latePreVoteIsNotCounted() {
        bench.campaign("n2");

        assertThat(bench.receive(new Voted("n3", 1, true, true))).isEmpty();
        assertThat(bench.node.status().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 9: a node that has a live leader ignores candidates")
    void nodeThatHearsItsLeaderDoesNotVote() {
        bench.receive(NodeHarness.append("n2", 1, 0, 0, 0));
        bench.ticks(9);

        assertThat(bench.receive(new Vote("n3", 2, false, 9, 1))).isEmpty();
        assertThat(bench.node.status().term()).isEqualTo(1);
    }

    @Test
    @DisplayName("rule 9: a vote request does not change the term of a node with a live leader")
    void candidateDoesNotDeposeALiveLeader() {
        bench.hearFrom("n2", 1);

        assertThat(bench.receive(new Vote("n3", 2, false, 9, 1))).isEmpty();
    }

    @Test
    @DisplayName("rule 10: a leader without responses from a quorum steps down")
    void isolatedLeaderStepsDown() {
        NodeHarness leader = NodeHarness.leader();

        leader.ticks(10);
        assertThat(leader.node.status().role()).isEqualTo(Role.LEADER);

        leader.ticks(1);
        assertThat(leader.node.status().role()).isEqualTo(Role.FOLLOWER);
        assertThat(leader.node.status().leader()).isNull();
    }

    @Test
    @DisplayName("rule 10: a leader stays while it and one follower are a majority")
    void leaderWithOneRespondingFollowerStays() {
        NodeHarness leader = NodeHarness.leader();
        leader.ticks(8);
        leader.receive(new Appended("n2", 1, 1, true, 0));

        leader.ticks(8);

        assertThat(leader.node.status().role()).isEqualTo(Role.LEADER);
    }

    @Test
    @DisplayName("rule 9: a node that knows no leader votes at once")
    void nodeWithoutALeaderVotes() {
        bench.receive(new Vote("n2", 1, false, 0, 0));

        assertThat(bench.sent(Voted.class)).containsExactly(new Voted("n1", 1, false, true));
    }

    @Test
    @DisplayName("rule 9: a leader ignores candidates")
    void leaderIgnoresCandidates() {
        NodeHarness leader = NodeHarness.leader();

        assertThat(leader.receive(new Vote("n3", 2, false, 9, 1))).isEmpty();
    }

    @Test
    @DisplayName("rule 9: after the minimum election timeout, a node votes although its own timer has not expired")
    void stickinessEndsAfterTheMinimumTimeout() {
        State state = new State("n1", NodeHarness.stored(1), NodeHarness.SETTINGS);
        Elections elections = new Elections(state, (term, attempt) -> 2 * NodeHarness.SETTINGS.electionTicks());
        state.leader = "n2";

        for (int tick = 0; tick < NodeHarness.SETTINGS.electionTicks(); tick++) {
            elections.tick();
        }

        assertThat(elections.hearsLeader()).isFalse();
    }
}
