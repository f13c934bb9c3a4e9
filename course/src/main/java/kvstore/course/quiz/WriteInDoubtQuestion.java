package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import kvstore.lab.Promise;
import kvstore.simple.server.Command;

/** Asks whether a write that failed on the primary survives a failover. */
final class WriteInDoubtQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a failed write after a failover";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> values = RandomChoices.values(random, 2);
        boolean arrives = random.nextBoolean();
        String why = "The promoted standby has exactly the changes that reached it. The client got the same error"
                + " whether the change or its reply was lost, so the write was in doubt.";
        return Question.choice(
                List.of(
                        "Both of your replicas have colour=" + values.get(0)
                                + ". With ACKS 1, a client sends SET colour " + values.get(1) + ".",
                        (arrives ? "The standby's reply to that change" : "The message with that change")
                                + " is lost, and the client gets an error. The primary dies, and the standby is"
                                + " promoted."),
                "What does GET colour return?",
                List.of(
                        new CandidateAnswer(values.get(0), why),
                        new CandidateAnswer(values.get(1), why),
                        new CandidateAnswer(Replies.ERROR, "The new primary knows nothing of the failure.")),
                random,
                () -> run(values, arrives),
                AnswerExplanation.of(Promise.P11, Chapters.ACKNOWLEDGEMENTS));
    }

    private static Observation run(List<String> values, boolean arrives) throws IOException {
        SimpleServers servers = SimpleServers.replicated();
        servers.run(SimpleServers.PRIMARY, "SET colour " + values.get(0));
        Predicate<Command> hasChange = command -> command.arguments() > 1;
        if (arrives) {
            servers.loseReplies(hasChange);
        } else {
            servers.loseRequests(hasChange);
        }
        return servers.observe(SimpleServers.PRIMARY, "SET colour " + values.get(1))
                .followedBy(servers.observe(SimpleServers.STANDBY, "PROMOTE"))
                .followedBy(servers.observe(SimpleServers.STANDBY, "GET colour"));
    }
}
