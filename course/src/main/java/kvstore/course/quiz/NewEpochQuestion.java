package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks whether a standby follows the primary of a newer epoch. */
final class NewEpochQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a standby that meets a new primary";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int position = RandomChoices.one(List.of(0, 3, 5), random);
        String message = "REPLICATE " + RandomChoices.one(List.of(1, 2, 2), random);
        String why =
                "A standby replies to its own primary with its position. It follows a newer epoch only if it is empty, because its log may have changes that the new primary lacks.";
        return Question.choice(
                List.of("Your standby is at position " + position + " in epoch 1. A primary asks for its position with "
                        + message + "."),
                "What does the standby reply?",
                List.of(
                        new CandidateAnswer(Integer.toString(position), why),
                        new CandidateAnswer(Replies.ERROR, why),
                        new CandidateAnswer("0", "A standby never discards its log by itself.")),
                random,
                () -> run(position, message),
                AnswerExplanation.of(Promise.P2, Chapters.FENCING));
    }

    private static Observation run(int position, String message) throws IOException {
        SimpleServers servers = SimpleServers.replicated();
        for (int i = 0; i < position; i++) {
            servers.run(SimpleServers.PRIMARY, "INCR visits");
        }
        return servers.observe(SimpleServers.STANDBY, message);
    }
}
