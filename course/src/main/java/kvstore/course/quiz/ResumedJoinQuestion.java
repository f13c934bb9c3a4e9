package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks what becomes of a copy that an interrupted join left behind. */
final class ResumedJoinQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a write between two attempts of a join";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String key = ClusterFixture.keyOf(2, 2, random);
        List<String> values = RandomChoices.values(random, 2);
        boolean deletes = random.nextBoolean();
        String write = deletes ? "DEL " + key : "SET " + key + " " + values.get(1);
        return Question.choice(
                List.of(
                        "JOIN 2 copies " + key + "=" + values.get(0)
                                + " to group 2, and fails before it commits the new ring.",
                        "A client sends " + write + ", which goes to group 1. Then a second JOIN 2 succeeds."),
                "What does GET " + key + " return?",
                List.of(
                        new CandidateAnswer(
                                deletes ? EngineFixture.NOTHING : values.get(1),
                                "The second join compares group 2 with the current owners. It replaces a copy whose key has changed, and deletes one whose key is gone."),
                        new CandidateAnswer(
                                values.get(0),
                                "That would happen if the join trusted the copies that it found, or only added the missing ones."),
                        new CandidateAnswer(Replies.ERROR, "Unlike in week 5, a group with leftover copies can join.")),
                random,
                () -> run(key, values.get(0), write),
                AnswerExplanation.of(Promise.P20, Chapters.PROJECT));
    }

    private static Observation run(String key, String value, String write) throws IOException {
        ClusterFixture cluster = new ClusterFixture(1);
        cluster.run("SET " + key + " " + value);
        return cluster.joinWithFailedCommit(ClusterFixture.Fate.LOST)
                .followedBy(cluster.observe(write))
                .followedBy(cluster.observe("JOIN 2"))
                .followedBy(cluster.observe("GET " + key));
    }
}
