package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks for the responses to a pipeline in which one command fails. */
final class PipelineQuestion implements QuestionKind {
    private static final String ERROR = "error";

    @Override
    public String title() {
        return "the answers to commands that are sent together";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> keys = RandomChoices.keys(random, 2);
        String number = keys.get(0);
        String text = keys.get(1);
        int begin = 1 + random.nextInt(50);
        List<String> commands = new ArrayList<>(List.of("INCR " + number, "INCR " + number, "GET " + number));
        List<String> results = new ArrayList<>(List.of("" + (begin + 1), "" + (begin + 2), "" + (begin + 2)));
        int wrong = random.nextInt(2);
        commands.add(wrong, "INCR " + text);
        List<String> all = new ArrayList<>(results);
        all.add(wrong, ERROR);
        List<String> last = new ArrayList<>(results);
        last.add(ERROR);
        return Question.choice(
                List.of(
                        "A server has these entries: " + number + "=" + begin + " " + text + "=red",
                        "A client sends four commands with one write, and then reads the answers:",
                        "  " + String.join(", ", commands)),
                "What are the answers?",
                List.of(
                        new CandidateAnswer(
                                shown(all),
                                "Each command gets its own answer, in the order of the commands. So the client knows"
                                        + " which answer belongs to which command. An error affects only its own"
                                        + " command."),
                        new CandidateAnswer(
                                shown(all.subList(0, wrong + 1)),
                                "Commands that are sent together are not a transaction. The server does not even know"
                                        + " that they were sent together."),
                        new CandidateAnswer(
                                shown(last),
                                "Then the client could not know which command has failed. In this protocol, answers"
                                        + " have no numbers, only an order."),
                        new CandidateAnswer(
                                ERROR,
                                "That would be one answer to four commands. The client would wait for the other three.")),
                random,
                () -> run(commands, List.of("SET " + number + " " + begin, "SET " + text + " red")),
                AnswerExplanation.of(Promise.P13, Chapters.COMMANDS));
    }

    private static String shown(List<String> answers) {
        return String.join(", ", answers);
    }

    private static String encode(List<String> commands) {
        return String.join(
                "",
                commands.stream()
                        .map(command -> ServerFixture.bytes(command.split(" ", -1)))
                        .toList());
    }

    private static Observation run(List<String> commands, List<String> setup) throws IOException {
        try (ServerFixture trial = new ServerFixture()) {
            trial.exchange(encode(setup), setup.size());
            List<String> answers = trial.exchange(encode(commands), commands.size());
            List<String> description = new ArrayList<>();
            for (int i = 0; i < answers.size(); i++) {
                description.add(commands.get(i) + ": " + answers.get(i));
            }
            return new Observation(shown(answers), description);
        }
    }
}
