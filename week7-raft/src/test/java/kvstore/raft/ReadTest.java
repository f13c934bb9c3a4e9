package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Voted;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests linearizable reads, which append nothing to the log. */
class ReadTest {
    private final NodeHarness leader = NodeHarness.leader();
    private final Request first = new Request("c1", 1);
    private final Request second = new Request("c2", 1);

    @Test
    @DisplayName("rule 22: a read waits for the first entry of the leader's term")
    void readWaitsForTheFirstEntryOfTheTerm() {
        leader.step(new Event.Read(first));
        leader.receive(new Appended("n2", 1, 1, true, 0));
        assertThat(leader.last(Answer.class)).isEmpty();

        leader.receive(new Appended("n2", 1, 1, true, 1));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(first, Result.DONE));
    }

    @Test
    @DisplayName("rule 23: a response to a round that began before the read does not count")
    void answerToAnEarlierRoundDoesNotCount() {
        leader.receive(new Appended("n2", 1, 0, true, 1));
        leader.ticks(3);
        leader.step(new Event.Read(first));

        leader.receive(new Appended("n2", 1, 1, true, 1));
        assertThat(leader.last(Answer.class)).isEmpty();

        leader.receive(new Appended("n2", 1, 2, true, 1));
        assertThat(leader.last(Answer.class)).containsExactly(new Answer(first, Result.DONE));
    }

    @Test
    @DisplayName("rule 23: responses to a later round confirm a read, too")
    void laterRoundConfirmsARead() {
        leader.receive(new Appended("n2", 1, 0, true, 1));
        leader.step(new Event.Read(first));
        leader.ticks(3);

        leader.receive(new Appended("n2", 1, 2, true, 1));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(first, Result.DONE));
    }

    @Test
    @DisplayName("rule 23: a read is served although later entries were committed meanwhile")
    void readIsServedAfterLaterCommits() {
        leader.receive(new Appended("n2", 1, 0, true, 1));
        leader.step(new Event.Read(first));
        leader.step(new Event.Write(NodeHarness.command("c2", 1)));

        leader.receive(new Appended("n2", 1, 1, true, 2));

        assertThat(leader.last(Answer.class)).contains(new Answer(first, Result.DONE));
    }

    @Test
    @DisplayName("rule 22: a read does not wait for uncommitted writes")
    void readDoesNotWaitForUncommittedWrites() {
        leader.receive(new Appended("n2", 1, 0, true, 1));
        leader.step(new Event.Write(NodeHarness.command("c2", 1)));
        leader.step(new Event.Read(first));

        leader.receive(new Appended("n2", 1, 1, true, 1));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(first, Result.DONE));
    }

    @Test
    @DisplayName("rule 22: a read at a new leader does not wait for the writes after its first entry")
    void readAtANewLeaderWaitsOnlyForItsFirstEntry() {
        leader.step(new Event.Write(NodeHarness.command("c2", 1)));
        leader.step(new Event.Read(first));

        leader.receive(new Appended("n2", 1, 1, true, 1));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(first, Result.DONE));
    }

    @Test
    @DisplayName("rule 22: commits of earlier terms do not allow a new leader to serve reads")
    void earlierCommitsDoNotAllowANewLeaderToRead() {
        NodeHarness successor = NodeHarness.withSnapshot(3, 1);
        successor.timeout();
        successor.receive(new Voted("n2", 1, true, true));
        successor.receive(new Voted("n2", 2, false, true));
        successor.step(new Event.Read(first));

        successor.receive(new Appended("n2", 2, 1, true, 3));

        assertThat(successor.last(Answer.class)).isEmpty();
    }

    @Test
    void readsThatComeDuringARoundShareTheNext() {
        leader.receive(new Appended("n2", 1, 0, true, 1));
        leader.receive(new Appended("n3", 1, 0, true, 1));
        leader.step(new Event.Read(first));
        assertThat(leader.step(new Event.Read(second))).isEmpty();

        leader.receive(new Appended("n2", 1, 1, true, 1));
        assertThat(leader.last(Answer.class)).containsExactly(new Answer(first, Result.DONE));
        assertThat(leader.sent(Append.class)).hasSize(2).allMatch(append -> append.round() == 2);

        leader.receive(new Appended("n3", 1, 2, true, 1));
        assertThat(leader.last(Answer.class)).containsExactly(new Answer(second, Result.DONE));
    }

    @Test
    void oneRoundServesAllReadsThatWaitForIt() {
        leader.receive(new Appended("n2", 1, 0, true, 1));
        leader.step(new Event.Read(first));
        leader.step(new Event.Read(second));
        leader.ticks(3);

        leader.receive(new Appended("n2", 1, 2, true, 1));

        assertThat(leader.last(Answer.class))
                .containsExactly(new Answer(first, Result.DONE), new Answer(second, Result.DONE));
    }

    @Test
    void singleNodeServesAReadImmediately() {
        NodeHarness alone = NodeHarness.of("n1");
        alone.timeout();

        assertThat(alone.step(new Event.Read(first))).containsExactly(new Answer(first, Result.DONE));
    }

    @Test
    void readsOfALostLeaderAreNotDone() {
        leader.step(new Event.Read(first));

        leader.receive(new Appended("n2", 2, 0, false, 0));

        assertThat(leader.last(Answer.class)).containsExactly(new Answer(first, Result.NOT_LEADER));
    }
}
