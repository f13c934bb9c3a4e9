package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks which ring a router finds after a join whose commit was in doubt. */
final class RestartedRouterQuestion implements QuestionKind {
    @Override
    public String title() {
        return "the ring after a failed join";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String key = ClusterFixture.keyOf(2, 2, random);
        boolean arrives = random.nextBoolean();
        String why =
                "The write of the ring in group 1 is the commit point of a join. If it was executed, the new ring holds, whatever the client was told.";
        return Question.number(
                List.of(
                        "Your ring has only group 1. JOIN 2 copies the key " + key
                                + " to group 2, and sends the new ring to group 1.",
                        (arrives ? "All replies to that write" : "All copies of that write")
                                + " are lost, so the join fails. Then the router is restarted."),
                "What does OWNER " + key + " return?",
                List.of(new CandidateAnswer("1", why), new CandidateAnswer("2", why)),
                () -> run(key, arrives ? ClusterFixture.Fate.REPLY_LOST : ClusterFixture.Fate.LOST),
                AnswerExplanation.of(Promise.P20, Chapters.PROJECT));
    }

    private static Observation run(String key, ClusterFixture.Fate fate) throws IOException {
        ClusterFixture cluster = new ClusterFixture(1);
        cluster.run("SET " + key + " value");
        Observation join = cluster.joinWithFailedCommit(fate);
        cluster.restartRouter();
        return join.followedBy(cluster.observe("OWNER " + key));
    }
}
