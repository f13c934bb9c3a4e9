package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks which pipelined commands can run when only some of their bytes have arrived. */
final class SplitCommandsQuestion implements QuestionKind {
    @Override
    public String title() {
        return "commands that have arrived only in part";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> keys = RandomChoices.keys(random, 3);
        String value = RandomChoices.values(random, 1).get(0);
        List<String> commands = List.of("GET " + keys.get(0), "SET " + keys.get(1) + " " + value, "DEL " + keys.get(2));
        List<String> bytes = commands.stream()
                .map(command -> ServerFixture.bytes(command.split(" ", -1)))
                .toList();
        int whole = random.nextInt(3);
        int begun = String.join("", bytes.subList(0, whole)).length();
        int arrived = begun + 1 + random.nextInt(bytes.get(whole).length() - 1);
        List<String> state = new ArrayList<>(List.of("A client sends three commands with one write:"));
        bytes.forEach(
                command -> state.add("  " + command.replace("\r\n", "\\r\\n") + "  (" + command.length() + " bytes)"));
        state.add("The network delivers the first " + arrived + " bytes, and the rest later.");
        return Question.choice(
                state,
                "Which commands can the server execute before the rest arrives?",
                List.of(
                        new CandidateAnswer(
                                shown(commands.subList(0, whole)),
                                "The lengths say where each command ends. The server executes the complete commands,"
                                        + " and waits for the missing bytes of the others."),
                        new CandidateAnswer(
                                shown(commands.subList(0, whole + 1)),
                                "The last of these commands has begun, but some of its bytes are missing."),
                        new CandidateAnswer(
                                shown(commands),
                                "The network keeps the order of the bytes, but nothing else. The bytes of one write"
                                        + " may arrive in several parts."),
                        new CandidateAnswer(
                                EngineFixture.NOTHING,
                                "The server does not know which bytes were sent together, so it does not wait for all"
                                        + " of them.")),
                random,
                () -> run(String.join("", bytes).substring(0, arrived)),
                AnswerExplanation.of(Promise.P13, Chapters.COMMANDS));
    }

    private static String shown(List<String> commands) {
        return commands.isEmpty() ? EngineFixture.NOTHING : String.join(", ", commands);
    }

    private static Observation run(String arrived) throws IOException {
        String read = shown(ServerFixture.decode(arrived));
        return new Observation(read, List.of("the server's reader has read: " + read));
    }
}
