package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.simple.cluster.Groups;

/** Asks whether a read succeeds while one Raft group has no quorum. */
final class GroupOutageQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a group without a quorum";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int owner = 2 + random.nextInt(2);
        int down = RandomChoices.one(List.of(1, 1, 2, 3), random);
        boolean restarts = random.nextBoolean();
        String key = ClusterFixture.keyOf(owner, Groups.COUNT, random);
        String value = RandomChoices.values(random, 1).get(0);
        String why =
                "A GET needs the key's group. A router that has just started also needs group 1, which stores the ring.";
        return Question.choice(
                List.of(
                        "Your ring has three groups, and " + key + "=" + value + " is in group " + owner + ".",
                        "Group " + down + " loses its quorum. "
                                + (restarts ? "Then the router is restarted." : "The router keeps running.")),
                "With our solution, what does GET " + key + " return?",
                List.of(
                        new CandidateAnswer(value, why),
                        new CandidateAnswer(Replies.ERROR, why),
                        new CandidateAnswer(
                                EngineFixture.NOTHING, "A router never reports an unreachable key as absent.")),
                random,
                () -> run(key, value, down, restarts),
                AnswerExplanation.of(Promise.P17, Chapters.PROJECT));
    }

    private static Observation run(String key, String value, int down, boolean restarts) throws IOException {
        ClusterFixture cluster = new ClusterFixture(Groups.COUNT);
        cluster.run("SET " + key + " " + value);
        cluster.use(ClusterFixture.without(down));
        if (restarts) {
            cluster.restartRouter();
        }
        return cluster.observe("GET " + key);
    }
}
