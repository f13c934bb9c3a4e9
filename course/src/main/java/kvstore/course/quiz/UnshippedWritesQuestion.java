package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks which acknowledged writes survive a failover of the primary. */
final class UnshippedWritesQuestion implements QuestionKind {
    @Override
    public String title() {
        return "acknowledged writes after a failover";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int waiting = 2 + random.nextInt(7);
        int unshipped = 1 + random.nextInt(5);
        return Question.number(
                List.of(
                        "Your primary acknowledges INCR visits " + waiting + " times with ACKS 1. Then its standby"
                                + " becomes unreachable.",
                        "After ACKS 0, it acknowledges " + unshipped + " more. Then its disk fails, and the standby is"
                                + " promoted."),
                "What is the value of visits?",
                List.of(
                        new CandidateAnswer(
                                Integer.toString(waiting), "Only the writes that waited for the standby are on it."),
                        new CandidateAnswer(
                                Integer.toString(waiting + unshipped),
                                "With ACKS 0, a reply means only that the write is on the primary's disk.")),
                () -> run(waiting, unshipped),
                AnswerExplanation.of(Promise.P1, Chapters.ACKNOWLEDGEMENTS));
    }

    private static Observation run(int waiting, int unshipped) throws IOException {
        SimpleServers servers = SimpleServers.replicated();
        for (int i = 0; i < waiting + unshipped; i++) {
            servers.run(SimpleServers.PRIMARY, i < waiting ? "ACKS 1" : "ACKS 0");
            servers.run(SimpleServers.PRIMARY, "INCR visits");
        }
        servers.run(SimpleServers.STANDBY, "PROMOTE");
        return servers.observe(SimpleServers.STANDBY, "GET visits");
    }
}
