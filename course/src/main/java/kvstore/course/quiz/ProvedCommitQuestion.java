package kvstore.course.quiz;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.raft.Message.Append;
import kvstore.raft.RaftNode;

/** Asks how far a follower may advance its commit index on a message from the leader. */
final class ProvedCommitQuestion implements QuestionKind {
    private static final List<Long> LOG = List.of(1L, 1L, 1L, 1L, 1L, 1L);

    @Override
    public String title() {
        return "what a follower may apply";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int previous = 1 + random.nextInt(3);
        int sent = random.nextInt(3);
        int commit = previous + random.nextInt(5);
        int proved = previous + sent;
        return Question.number(
                List.of(
                        "A follower has six entries of term 1, and has applied none of them.",
                        "The new leader of term 2 sends "
                                + (sent == 0 ? "a heartbeat" : sent == 1 ? "one entry" : sent + " entries")
                                + ". It names entry " + previous + ", of term 1, as the one before, and has committed "
                                + commit + (commit == 1 ? " entry." : " entries.")),
                "How many entries does the follower apply?",
                List.of(
                        new CandidateAnswer(
                                String.valueOf(Math.min(commit, proved)),
                                "The message proves that both logs are the same up to entry " + proved
                                        + ". What the follower has after it may be the entries of another leader. Of what"
                                        + " is proved, it applies what the leader has committed."),
                        new CandidateAnswer(
                                String.valueOf(Math.min(commit, LOG.size())),
                                "The follower has that many entries, but they may be others than those of the leader."),
                        new CandidateAnswer(String.valueOf(proved), "The leader has not committed all of these yet."),
                        new CandidateAnswer(
                                "0", "What the leader has committed, and the message proves, can be applied.")),
                () -> run(new Append(
                        "n2",
                        2,
                        1,
                        previous,
                        1,
                        RaftFixture.entries(previous + 1L, Collections.nCopies(sent, 2L)),
                        commit)),
                AnswerExplanation.of(Promise.P20, Chapters.LOG));
    }

    private static Observation run(Append request) {
        RaftNode follower = RaftFixture.alone(RaftFixture.stored(3, 1, LOG));
        RaftFixture.receive(follower, request);
        String commit = String.valueOf(follower.status().commit());
        return new Observation(commit, List.of("entries that were applied: " + commit));
    }
}
