package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.simple.operations.Metrics;
import kvstore.simple.server.Commands;

/** Asks which commands the metrics count as errors. */
final class ErrorCountQuestion implements QuestionKind {
    @Override
    public String title() {
        return "what counts as an error";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> failing =
                RandomChoices.some(List.of("INCR fruit", "GET", "FETCH fruit"), random, 1 + random.nextInt(3));
        List<String> all = new ArrayList<>(List.of("GET cheese", "DEL cheese", "INCR visits"));
        all.addAll(failing);
        List<String> commands = RandomChoices.some(all, random, all.size());
        return Question.number(
                List.of("Your server has only the entry fruit=fig. It executes:", "  " + String.join(", ", commands)),
                "How many errors does INFO report?",
                List.of(
                        new CandidateAnswer(
                                Integer.toString(failing.size()),
                                "A failure reply and an exception are both errors. An absent key is a normal result, and INCR counts it as 0."),
                        new CandidateAnswer(
                                Integer.toString(failing.size() + 2),
                                "GET and DEL of an absent key succeed, with nil and 0."),
                        new CandidateAnswer("0", "An invalid command throws, and the finally block still counts it.")),
                () -> run(commands),
                AnswerExplanation.of(Promise.P18, Chapters.METRICS));
    }

    private static Observation run(List<String> commands) throws IOException {
        Metrics metrics = new Metrics(new Commands(EngineFixture.emptyStore()), () -> 0);
        Observation seen = Replies.observe(metrics, "SET fruit fig");
        for (String command : commands) {
            seen = seen.followedBy(Replies.observe(metrics, command));
        }
        String errors = Replies.observe(metrics, "INFO").answer().replaceFirst("(?s).*errors:(\\d+).*", "$1");
        return seen.followedBy(new Observation(errors, List.of("INFO: errors:" + errors)));
    }
}
