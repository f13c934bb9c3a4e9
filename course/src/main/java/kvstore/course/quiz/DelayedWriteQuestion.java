package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks whether a failed write takes effect when it arrives late. */
final class DelayedWriteQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a failed write that arrives late";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> values = RandomChoices.values(random, 3);
        boolean writesAgain = random.nextBoolean();
        String why =
                "A failed write is in doubt: it may take effect later, but not after a newer write. The shard rejects a request whose number is below the latest one.";
        return Question.choice(
                List.of(
                        "Your cluster has colour=" + values.get(0) + ". The network delays every copy of SET colour "
                                + values.get(1) + ", so the client gets an error.",
                        (writesAgain
                                        ? "SET colour " + values.get(2) + " succeeds"
                                        : "GET colour returns " + values.get(0))
                                + ". Then the delayed copies reach the group."),
                "With our solution, what does GET colour return now?",
                List.of(
                        new CandidateAnswer(values.get(1), why),
                        new CandidateAnswer(values.get(writesAgain ? 2 : 0), why),
                        new CandidateAnswer(Replies.ERROR, "An earlier failure does not affect a read.")),
                random,
                () -> run(values, writesAgain),
                AnswerExplanation.of(Promise.P20, Chapters.PROJECT));
    }

    private static Observation run(List<String> values, boolean writesAgain) throws IOException {
        ClusterFixture cluster = new ClusterFixture(1);
        cluster.run("SET colour " + values.get(0));
        cluster.use((_, _) -> ClusterFixture.Fate.DELAYED);
        Observation seen = cluster.observe("SET colour " + values.get(1));
        cluster.use(ClusterFixture.RELIABLE);
        seen = seen.followedBy(cluster.observe(writesAgain ? "SET colour " + values.get(2) : "GET colour"));
        cluster.deliverDelayed();
        return seen.followedBy(cluster.observe("GET colour"));
    }
}
