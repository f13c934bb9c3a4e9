package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks how often a write takes effect when the router retries it. */
final class RetriedWriteQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a write that the router retries";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int before = 1 + random.nextInt(90);
        int lost = 2 + random.nextInt(3);
        return Question.number(
                List.of(
                        "Your cluster has visits=" + before + ", and a client sends INCR visits.",
                        "The router sends it " + (lost + 1)
                                + " times. Each copy reaches the group's log, but only the reply to the last one arrives."),
                "Which number does the client get?",
                List.of(
                        new CandidateAnswer(
                                Integer.toString(before + 1),
                                "All copies have the same request number. The shard executes the first one, and answers the others with the stored reply."),
                        new CandidateAnswer(
                                Integer.toString(before + lost + 1),
                                "Raft applies each log entry once, but each copy is an entry of its own. Only the shard can recognise a retry.")),
                () -> run(before, lost),
                AnswerExplanation.of(Promise.P20, Chapters.PROJECT));
    }

    private static Observation run(int before, int lost) throws IOException {
        ClusterFixture cluster = new ClusterFixture(1);
        cluster.run("SET visits " + before);
        cluster.use(ClusterFixture.next(lost, ClusterFixture.Fate.REPLY_LOST));
        return cluster.observe("INCR visits");
    }
}
