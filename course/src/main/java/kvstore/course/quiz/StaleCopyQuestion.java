package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks which value the router's scan returns for a key that two servers store. */
final class StaleCopyQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a key on two servers";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String key = RandomChoices.keys(random, 1).get(0);
        List<String> values = RandomChoices.values(random, 2);
        String first = key + " " + values.get(0);
        String second = key + " " + values.get(1);
        String why = "The scan skips every key on a server that does not own it, whichever was written last.";
        return Question.choice(
                List.of(
                        "Your router has the servers " + SimpleServers.SHARDS + ", and " + key + " belongs to "
                                + SimpleServers.ownerOf(key) + ".",
                        "A client bypasses the router. It sends SET " + first + " to " + SimpleServers.SHARDS.get(0)
                                + ", and then SET " + second + " to " + SimpleServers.SHARDS.get(1) + "."),
                "What does the router reply to RANGE a 10?",
                List.of(
                        new CandidateAnswer(first, why),
                        new CandidateAnswer(second, why),
                        new CandidateAnswer(first + " " + second, "A scan returns each key once.")),
                random,
                () -> run(first, second),
                new AnswerExplanation(Promise.P13, "P13.3", Chapters.ONE_STORE));
    }

    private static Observation run(String first, String second) throws IOException {
        SimpleServers servers = SimpleServers.sharded();
        servers.run(SimpleServers.SHARDS.get(0), "SET " + first);
        servers.run(SimpleServers.SHARDS.get(1), "SET " + second);
        return servers.observe(SimpleServers.ROUTER, "RANGE a 10");
    }
}
