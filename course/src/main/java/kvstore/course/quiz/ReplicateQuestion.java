package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks how the standby answers a duplicate, the next change or a gap. */
final class ReplicateQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a change that arrives out of order";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int position = 2 + random.nextInt(7);
        int change = position - 1 + random.nextInt(5);
        String message = "REPLICATE 1 " + change + " fig ripe";
        String why = "The standby appends a change only if it is the next one, and always replies with its position.";
        return Question.number(
                List.of("Your standby is at position " + position + " in epoch 1. It receives " + message + "."),
                "Which number does it reply?",
                List.of(
                        new CandidateAnswer(Integer.toString(position), why),
                        new CandidateAnswer(Integer.toString(position + 1), why),
                        new CandidateAnswer(Integer.toString(change), why)),
                () -> run(position, message),
                AnswerExplanation.of(Promise.P2, Chapters.LOG_SHIPPING));
    }

    private static Observation run(int position, String message) throws IOException {
        SimpleServers servers = SimpleServers.replicated();
        for (int i = 0; i < position; i++) {
            servers.run(SimpleServers.PRIMARY, "INCR visits");
        }
        return servers.observe(SimpleServers.STANDBY, message);
    }
}
