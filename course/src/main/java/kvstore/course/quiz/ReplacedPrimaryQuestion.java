package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks what a read returns from the primary after it was replaced. */
final class ReplacedPrimaryQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a read from a replaced primary";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> values = RandomChoices.values(random, 2);
        String acks = "ACKS " + random.nextInt(2);
        String why = "With ACKS 1, a read fails unless the standby confirms it. With ACKS 0, the old primary answers"
                + " from its own store, and cannot know that it was replaced.";
        return Question.choice(
                List.of(
                        "Both of your replicas have colour=" + values.get(0) + ", and the primary runs with " + acks
                                + ".",
                        "A partition separates them. The standby is promoted, and executes SET colour " + values.get(1)
                                + "."),
                "What does the old primary reply to GET colour?",
                List.of(
                        new CandidateAnswer(values.get(0), why),
                        new CandidateAnswer(Replies.ERROR, why),
                        new CandidateAnswer(values.get(1), "Changes never travel back to the old primary.")),
                random,
                () -> run(values, acks),
                AnswerExplanation.of(Promise.P11, Chapters.FENCING));
    }

    private static Observation run(List<String> values, String acks) throws IOException {
        SimpleServers servers = SimpleServers.replicated();
        servers.run(SimpleServers.PRIMARY, "SET colour " + values.get(0));
        servers.run(SimpleServers.PRIMARY, acks);
        servers.loseRequests(command -> true);
        servers.run(SimpleServers.STANDBY, "PROMOTE");
        servers.run(SimpleServers.STANDBY, "SET colour " + values.get(1));
        return servers.observe(SimpleServers.PRIMARY, "GET colour");
    }
}
