package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import kvstore.repeat.Ungraded;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests leader election and stepping down. */
class ElectionTest {
    private final NodeHarness bench = NodeHarness.of("n1", "n2", "n3");

    @Test
    @DisplayName("rule 1: a newer term makes a leader a follower")
    void newerTermMakesALeaderAFollower() {
        NodeHarness leader = NodeHarness.leader();

        leader.receive(new Appended("n2", 5, 1, false, 0));

        assertThat(leader.node.status().role()).isEqualTo(Role.FOLLOWER);
        assertThat(leader.node.status().term()).isEqualTo(5);
    }

    @Test
    @DisplayName("rule 1: a newer term makes a candidate a follower")
    void newerTermMakesACandidateAFollower() {
        bench.campaign("n2");

        bench.receive(new Voted("n3", 5, false, false));

        assertThat(bench.node.status().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    @DisplayName("rule 1: a newer term begins without a leader")
    void newerTermBeginsWithoutALeader() {
        bench.hearFrom("n2", 1);

        bench.receive(new Appended("n3", 2, 1, false, 0));

        assertThat(bench.node.status().leader()).as("the leader of term 2").isNull();
    }

    @Test
    @DisplayName("rule 1: only a newer term clears the vote")
    void messageOfTheCurrentTermKeepsTheVote() {
        NodeHarness voter = new NodeHarness(new Stored(1, "n2", Snapshot.first(List.of("n1", "n2", "n3")), List.of()));

        voter.hearFrom("n2", 1);

        assertThat(voter.node.status().vote()).as("the vote of term 1").isEqualTo("n2");
    }

    @Test
    @DisplayName("rule 1: a newer term is adopted, and begins without a vote")
    void newerTermBeginsWithoutAVote() {
        NodeHarness voter = new NodeHarness(new Stored(1, "n2", Snapshot.first(List.of("n1", "n2", "n3")), List.of()));

        voter.hearFrom("n3", 3);

        assertThat(voter.node.status().term()).isEqualTo(3);
        assertThat(voter.node.status().vote()).as("the vote of term 3").isNull();
        assertThat(voter.node.status().leader()).isEqualTo("n3");
    }

    @Test
    @DisplayName("rule 2: a request of an older term is refused with the newer one")
    void requestOfAnOlderTermIsRefused() {
        NodeHarness follower = NodeHarness.withLog(3, 1, 2);

        follower.receive(NodeHarness.append("n2", 2, 2, 2, 2, 2));

        assertThat(follower.sent(Voted.class)).containsExactly(new Voted("n1", 3, false, false));
        assertThat(follower.terms()).containsExactly(1L, 2L);
        assertThat(follower.node.status().leader()).isNull();
    }

    @Test
    @DisplayName("rule 3: the second candidate of a term gets no vote")
    void secondCandidateGetsNoVote() {
        bench.receive(new Vote("n2", 1, false, 0, 0));

        bench.receive(new Vote("n3", 1, false, 0, 0));

        assertThat(bench.sent(Voted.class)).containsExactly(new Voted("n1", 1, false, false));
    }

    @Test
    @DisplayName("rule 3: a candidate may repeat its request, because a response may be lost")
    void sameCandidateMayAskAgain() {
        bench.receive(new Vote("n2", 1, false, 0, 0));

        bench.receive(new Vote("n2", 1, false, 0, 0));

        assertThat(bench.sent(Voted.class)).containsExactly(new Voted("n1", 1, false, true));
    }

    @Test
    @DisplayName("rule 3: a node that has voted for itself has no vote for another candidate")
    void voteForItselfIsTheVoteOfTheTerm() {
        NodeHarness voter = new NodeHarness(new Stored(1, "n1", Snapshot.first(List.of("n1", "n2", "n3")), List.of()));

        voter.receive(new Vote("n2", 1, false, 0, 0));

        assertThat(voter.sent(Voted.class)).containsExactly(new Voted("n1", 1, false, false));
    }

    @Test
    @DisplayName("rule 3: rejecting another candidate leaves the vote unchanged")
    void rejectionKeepsTheVote() {
        bench.receive(new Vote("n2", 1, false, 0, 0));

        bench.receive(new Vote("n3", 1, false, 0, 0));

        assertThat(bench.node.status().vote()).as("the vote of term 1").isEqualTo("n2");
    }

    @Test
    @DisplayName("rule 3: a node can vote again in a new term")
    void newTermHasAVoteOfItsOwn() {
        bench.receive(new Vote("n2", 1, false, 0, 0));

        bench.receive(new Vote("n3", 2, false, 0, 0));

        assertThat(bench.sent(Voted.class)).containsExactly(new Voted("n1", 2, false, true));
    }

    @Test
    @DisplayName("rule 4: a longer log of an older term gets no vote")
    void longerLogOfAnOlderTermGetsNoVote() {
        NodeHarness voter = NodeHarness.withLog(2, 1, 2);

        voter.receive(new Vote("n2", 3, false, 9, 1));

        assertThat(voter.sent(Voted.class)).containsExactly(new Voted("n1", 3, false, false));
    }

    @Test
    @DisplayName("rule 4: a shorter log of a newer term gets the vote")
    void shorterLogOfANewerTermGetsTheVote() {
        NodeHarness voter = NodeHarness.withLog(2, 1, 1, 1);

        voter.receive(new Vote("n2", 3, false, 2, 2));

        assertThat(voter.sent(Voted.class)).containsExactly(new Voted("n1", 3, false, true));
    }

    @Test
    @DisplayName("rule 4: of two logs with the same last term, the longer one gets the vote")
    void shorterLogOfTheSameTermGetsNoVote() {
        NodeHarness voter = NodeHarness.withLog(2, 1, 2);

        voter.receive(new Vote("n2", 3, false, 1, 2));
        assertThat(voter.sent(Voted.class)).containsExactly(new Voted("n1", 3, false, false));

        voter.receive(new Vote("n3", 3, false, 2, 2));
        assertThat(voter.sent(Voted.class)).containsExactly(new Voted("n1", 3, false, true));
    }

    @Test
    @DisplayName("rule 4: a longer log with the same last term gets the vote")
    void longerLogOfTheSameTermGetsTheVote() {
        NodeHarness voter = NodeHarness.withLog(2, 1, 2);

        voter.receive(new Vote("n2", 3, false, 3, 2));

        assertThat(voter.sent(Voted.class)).containsExactly(new Voted("n1", 3, false, true));
    }

    @Test
    @DisplayName("rule 5: a vote is saved before it is sent")
    void voteIsSavedBeforeItIsSent() {
        List<Effect> effects = bench.receive(new Vote("n2", 1, false, 0, 0));

        assertThat(effects)
                .containsExactly(
                        new Effect.Save(1, "n2", 1, List.of(), null),
                        new Effect.Send("n2", new Voted("n1", 1, false, true)));
    }

    @Test
    @DisplayName("rule 6: a refusal is not a vote")
    void refusalIsNotAVote() {
        bench.campaign("n2");

        bench.receive(new Voted("n2", 1, false, false));

        assertThat(bench.node.status().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 7: a granted vote restarts the timer, and a refused one does not")
    void onlyAGrantedVoteRestartsTheTimer() {
        Effect restarted = new Effect.Because(Rule.TIMER);

        assertThat(bench.node.step(new Event.Received(new Vote("n2", 1, false, 0, 0))))
                .contains(restarted);
        assertThat(bench.node.step(new Event.Received(new Vote("n3", 1, false, 0, 0))))
                .doesNotContain(restarted);
    }

    @Test
    @DisplayName("rule 7: a vote that is granted again restarts the timer, too")
    void voteThatIsGrantedAgainRestartsTheTimer() {
        Vote request = new Vote("n2", 1, false, 0, 0);
        bench.receive(request);

        assertThat(bench.node.step(new Event.Received(request))).contains(new Effect.Because(Rule.TIMER));
    }

    @Test
    @DisplayName("rule 7: a newer term alone does not restart the timer")
    void newerTermDoesNotRestartTheTimer() {
        List<Effect> effects = bench.node.step(new Event.Received(new Appended("n2", 3, 1, false, 0)));

        assertThat(effects).doesNotContain(new Effect.Because(Rule.TIMER));
    }

    @Test
    @DisplayName("rule 2: a request of an older term does not restart the timer")
    void requestOfAnOlderTermDoesNotRestartTheTimer() {
        NodeHarness follower = NodeHarness.withLog(3, 1, 2);
        List<Message> requests = List.of(
                NodeHarness.append("n2", 2, 2, 2, 0),
                new Install("n2", 2, 1, Snapshot.first(List.of("n1", "n2", "n3"))),
                new Vote("n2", 2, false, 2, 2));

        for (Message request : requests) {
            assertThat(follower.node.step(new Event.Received(request)))
                    .as("effects of %s", request)
                    .doesNotContain(new Effect.Because(Rule.TIMER));
        }
    }

    @Test
    @DisplayName("rule 7: a refused candidate does not restart the timer")
    void refusedCandidateDoesNotRestartTheTimer() {
        NodeHarness voter = NodeHarness.withLog(2, 1, 2);
        voter.ticks(9);

        voter.receive(new Vote("n2", 3, false, 1, 1));

        voter.ticks(1);
        assertThat(voter.sent(Vote.class)).hasSize(2);
    }

    @Test
    @DisplayName("rule 7: a response to a vote request does not restart the timer")
    void responseDoesNotRestartTheTimer() {
        bench.campaign("n2");
        bench.ticks(9);

        bench.receive(new Voted("n2", 1, false, false));

        bench.ticks(1);
        assertThat(bench.sent(Vote.class)).as("requests of the next election").hasSize(2);
    }

    @Test
    @DisplayName("rule 7: a leader's message restarts the timer")
    void leadersMessageRestartsTheTimer() {
        bench.ticks(9);

        bench.receive(NodeHarness.append("n2", 1, 0, 0, 0));

        assertThat(bench.ticks(9)).isEmpty();
    }

    @Test
    void nodeAloneElectsItselfAtOnce() {
        NodeHarness alone = NodeHarness.of("n1");

        alone.timeout();

        assertThat(alone.node.status().role()).isEqualTo(Role.LEADER);
        assertThat(alone.node.status().commit()).isEqualTo(1);
    }

    @Test
    void nodeThatIsNoMemberWaits() {
        NodeHarness newcomer = NodeHarness.of();

        assertThat(newcomer.ticks(100)).isEmpty();
    }

    @Test
    void leaderIsHeardRegularly() {
        NodeHarness leader = NodeHarness.leader();

        leader.ticks(3);

        assertThat(leader.last(Effect.Send.class))
                .allMatch(send -> send.message() instanceof Append)
                .extracting(Effect.Send::to)
                .containsOnly("n2", "n3");
        // Another correct solution may also resend entries here.
        Ungraded.check(() -> assertThat(leader.sent(Append.class))
                .hasSize(2)
                .allMatch(append -> append.entries().isEmpty()));
    }
}
