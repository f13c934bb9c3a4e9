package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Apply;
import kvstore.raft.Effect.Result;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests log replication and the commit rules. */
class LogTest {
    @Test
    @DisplayName("rule 11: a write is appended in the leader's term")
    void writeIsAppendedInTheLeadersTerm() {
        NodeHarness leader = NodeHarness.leader();

        leader.step(new Event.Write(NodeHarness.command("c1", 1)));

        assertThat(leader.terms()).containsExactly(1L, 1L);
        assertThat(leader.node.status().log().get(2).command()).isEqualTo(NodeHarness.command("c1", 1));
    }

    @Test
    @DisplayName("rule 12: entries after a gap are rejected")
    void entriesAfterAGapAreRefused() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1);

        follower.receive(NodeHarness.append("n2", 1, 5, 1, 0, 1));

        assertRejectedBelow(5, follower);
        assertThat(follower.terms()).containsExactly(1L, 1L);
    }

    @Test
    @DisplayName("rule 12: a heartbeat is refused, too, if the entry before it has another term")
    void heartbeatWithWrongPrevTermIsRefused() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2, 2, 2);

        follower.receive(NodeHarness.append("n2", 3, 4, 3, 0));

        assertRejectedBelow(4, follower);
    }

    @Test
    @DisplayName("rule 18: a rejected request commits nothing")
    void rejectedRequestCommitsNothing() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2);

        follower.receive(NodeHarness.append("n2", 3, 5, 3, 5));

        assertThat(follower.node.status().commit()).as("the commit index").isZero();
    }

    @Test
    @DisplayName("rule 12: the entry before the new ones may be in the snapshot")
    void previousEntryMayBeInTheSnapshot() {
        NodeHarness follower = NodeHarness.withSnapshot(3, 1);

        follower.receive(NodeHarness.append("n2", 1, 1, 1, 0, 1, 1, 1));

        assertThat(follower.sent(Appended.class)).containsExactly(new Appended("n1", 1, 1, true, 4));
        assertThat(follower.node.status().log().lastIndex()).isEqualTo(4);
    }

    @Test
    @DisplayName("rule 13: a conflicting entry is deleted with all later entries")
    void conflictingEntryIsDeletedWithAllLaterEntries() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2, 2, 2);

        follower.receive(NodeHarness.append("n2", 3, 1, 1, 0, 3));

        assertThat(follower.terms()).containsExactly(1L, 3L);
        assertThat(follower.last(Effect.Save.class))
                .containsExactly(new Effect.Save(3, null, 2, NodeHarness.entries(2, 3), null));
    }

    @Test
    @DisplayName("rule 13: the leader's entry replaces a conflicting one of a newer term, too")
    void entryOfAnOlderTermReplacesAConflictingOne() {
        NodeHarness follower = NodeHarness.withLog(3, 1, 3);

        follower.receive(NodeHarness.append("n2", 4, 1, 1, 0, 2));

        assertThat(follower.terms()).as("the terms in the follower's log").containsExactly(1L, 2L);
    }

    @Test
    @DisplayName("rule 13: entries that the log has are skipped, and the rest of the request is appended")
    void newEntriesAfterKnownOnesAreAppended() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1);

        follower.receive(NodeHarness.append("n2", 2, 0, 0, 0, 1, 1, 2, 2));

        assertThat(follower.terms()).as("the terms in the follower's log").containsExactly(1L, 1L, 2L, 2L);
    }

    @Test
    @DisplayName("rule 13: an old request that arrives late deletes nothing")
    void oldRequestDeletesNothing() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1, 1);

        follower.receive(NodeHarness.append("n2", 1, 0, 0, 0, 1));

        assertThat(follower.terms()).containsExactly(1L, 1L, 1L);
    }

    @Test
    @DisplayName("rule 14: entries are saved before they are acknowledged")
    void entriesAreSavedBeforeTheyAreAcknowledged() {
        NodeHarness follower = NodeHarness.withLog(1, 1);

        List<Effect> effects = follower.receive(NodeHarness.append("n2", 1, 1, 1, 0, 1));

        assertThat(effects)
                .containsExactly(
                        new Effect.Save(1, null, 2, NodeHarness.entries(2, 1), null),
                        new Effect.Send("n2", new Appended("n1", 1, 1, true, 2)));
    }

    @Test
    @DisplayName("rule 14: a single node persists a write before it responds")
    void nodeAloneSavesBeforeItAnswers() {
        NodeHarness alone = NodeHarness.of("n1");
        alone.timeout();

        List<Effect> effects = alone.step(new Event.Write(NodeHarness.command("c1", 1)));

        assertThat(effects).hasExactlyElementsOfTypes(Effect.Save.class, Apply.class, Answer.class);
    }

    @Test
    @DisplayName("rule 15: a response names the last entry of its request, not the end of the log")
    void answerNamesWhatItsRequestContained() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2, 2);

        follower.receive(NodeHarness.append("n2", 3, 1, 1, 0));

        assertThat(follower.sent(Appended.class)).containsExactly(new Appended("n1", 3, 1, true, 1));
    }

    @Test
    @DisplayName("rule 15: a request with known entries confirms none of the entries after them")
    void delayedRequestIsAcknowledgedOnlyUpToItsLastEntry() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 1, 2);

        follower.receive(NodeHarness.append("n2", 3, 1, 1, 0, 1));

        assertThat(follower.sent(Appended.class)).containsExactly(new Appended("n1", 3, 1, true, 2));
    }

    @Test
    @DisplayName("rule 16: after a rejection the leader sends earlier entries, but none up to the match index")
    void leaderGoesBackButNotBelowWhatIsProved() {
        NodeHarness leader = NodeHarness.leader();
        leader.step(new Event.Write(NodeHarness.command("c1", 1)));
        leader.receive(NodeHarness.accepted("n2", 1, 1));

        leader.receive(new Appended("n2", 1, 1, false, 0));

        assertThat(leader.sent(Append.class)).singleElement().satisfies(append -> {
            assertThat(append.previousIndex()).isEqualTo(1);
            assertThat(append.entries()).hasSize(1);
        });
    }

    @Test
    @DisplayName("rule 17: an older entry on a majority is committed with the first one of the leader's own term")
    void olderEntryIsCommittedWithAnOwnOne() {
        NodeHarness leader = NodeHarness.withLog(1, 1);
        leader.elect("n2");

        leader.receive(NodeHarness.accepted("n2", 2, 1));
        assertThat(leader.node.status().commit()).isZero();

        leader.receive(NodeHarness.accepted("n2", 2, 2));
        assertThat(leader.node.status().commit()).isEqualTo(2);
    }

    @Test
    @DisplayName("rule 17: a leader commits no entry that is only in its own log")
    void leaderCommitsOnlyWhatAMajorityHas() {
        NodeHarness leader = NodeHarness.leader();
        leader.step(new Event.Write(NodeHarness.command("c1", 1)));

        leader.receive(NodeHarness.accepted("n2", 1, 1));

        assertThat(leader.node.status().commit()).as("the commit index").isEqualTo(1);
    }

    @Test
    @DisplayName("rule 18: a follower commits nothing beyond the entries that it was sent")
    void followerCommitsOnlyWhatIsProved() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2, 2);

        follower.receive(NodeHarness.append("n2", 3, 1, 1, 3));

        assertThat(follower.node.status().commit()).isEqualTo(1);
    }

    @Test
    @DisplayName("rule 18: a follower commits the entries of a request, and not those that they replace")
    void followerAddsEntriesBeforeItCommits() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2);

        follower.receive(NodeHarness.append("n2", 3, 1, 1, 2, 3));

        assertThat(follower.last(Apply.class))
                .as("the terms of the applied entries")
                .extracting(apply -> apply.entry().term())
                .containsExactly(1L, 3L);
    }

    @Test
    @DisplayName("rule 19: the commit index never decreases")
    void commitIndexNeverDecreases() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1, 1);
        follower.receive(NodeHarness.append("n2", 1, 3, 1, 2));

        follower.receive(NodeHarness.append("n2", 1, 1, 1, 3));

        assertThat(follower.node.status().commit()).as("the commit index").isEqualTo(2);
        assertThat(follower.last(Apply.class)).isEmpty();
    }

    @Test
    @DisplayName("rule 19: committed entries are applied once, in order")
    void committedEntriesAreAppliedOnce() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1, 1);

        follower.receive(NodeHarness.append("n2", 1, 3, 1, 2));
        assertThat(follower.last(Apply.class))
                .extracting(apply -> apply.entry().index())
                .containsExactly(1L, 2L);

        follower.receive(NodeHarness.append("n2", 1, 3, 1, 3));
        assertThat(follower.last(Apply.class))
                .extracting(apply -> apply.entry().index())
                .containsExactly(3L);
    }

    @Test
    @DisplayName("rule 20: a new leader begins with an empty entry")
    void newLeaderBeginsWithAnEmptyEntry() {
        NodeHarness leader = NodeHarness.leader();

        assertThat(leader.node.status().log().get(1)).isEqualTo(new Entry(1, 1, null, null));
        assertThat(leader.sent(Append.class))
                .hasSize(2)
                .allMatch(append -> append.entries().size() == 1);
    }

    @Test
    void clientIsAnsweredWhenItsWriteIsCommitted() {
        NodeHarness leader = NodeHarness.leader();
        leader.step(new Event.Write(NodeHarness.command("c1", 1)));
        assertThat(leader.last(Answer.class)).isEmpty();

        leader.receive(NodeHarness.accepted("n3", 1, 2));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(new Request("c1", 1), Result.DONE));
    }

    @Test
    void followerRespondsToNoClient() {
        NodeHarness follower = NodeHarness.withLog(1);
        Entry write = new Entry(1, 1, NodeHarness.command("c1", 1), null);

        follower.receive(new Append("n2", 1, 1, 0, 0, List.of(write), 1));

        assertThat(follower.last(Apply.class)).containsExactly(new Apply(write));
        assertThat(follower.last(Answer.class)).as("responses to clients").isEmpty();
    }

    @Test
    void everyClientIsAnsweredWhenSeveralWritesCommitTogether() {
        NodeHarness leader = NodeHarness.leader();
        leader.step(new Event.Write(NodeHarness.command("c1", 1)));
        leader.step(new Event.Write(NodeHarness.command("c2", 1)));
        leader.step(new Event.Write(NodeHarness.command("c3", 1)));

        leader.receive(NodeHarness.accepted("n2", 1, 3));

        assertThat(leader.last(Answer.class))
                .extracting(answer -> answer.request().client())
                .containsExactly("c1", "c2");
    }

    @Test
    void responseWithoutNewEntriesServesAWaitingRead() {
        NodeHarness leader = NodeHarness.leader();
        leader.receive(new Appended("n2", 1, 0, true, 1));
        leader.step(new Event.Read(new Request("c1", 1)));

        leader.receive(new Appended("n2", 1, 1, true, 1));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(new Request("c1", 1), Result.DONE));
    }

    @Test
    void rejectionServesAWaitingRead() {
        NodeHarness leader = NodeHarness.leader();
        leader.receive(new Appended("n2", 1, 0, true, 1));
        leader.step(new Event.Read(new Request("c1", 1)));

        leader.receive(new Appended("n3", 1, 1, false, 0));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(new Request("c1", 1), Result.DONE));
    }

    @Test
    void clientOfALostLeaderHearsThatItsWriteIsUncertain() {
        NodeHarness leader = NodeHarness.leader();
        leader.step(new Event.Write(NodeHarness.command("c1", 1)));

        leader.receive(new Appended("n2", 5, 1, false, 0));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(new Request("c1", 1), Result.UNKNOWN));
    }

    @Test
    void followerRefusesWritesAndReads() {
        NodeHarness follower = NodeHarness.of("n1", "n2", "n3");

        assertThat(follower.step(new Event.Write(NodeHarness.command("c1", 1))))
                .containsExactly(new Answer(new Request("c1", 1), Result.NOT_LEADER));
        assertThat(follower.step(new Event.Read(new Request("c1", 2))))
                .containsExactly(new Answer(new Request("c1", 2), Result.NOT_LEADER));
    }

    /** Accepts every back-off: by one entry as in the paper, by one term, or to the commit index. */
    private static void assertRejectedBelow(long previousIndex, NodeHarness follower) {
        assertThat(follower.sent(Appended.class)).as("responses").hasSize(1);
        Appended response = follower.sent(Appended.class).get(0);
        assertThat(response.accepted()).as("accepted").isFalse();
        assertThat(response.index())
                .as("the index after which the leader should retry")
                .isBetween(0L, previousIndex - 1);
    }
}
