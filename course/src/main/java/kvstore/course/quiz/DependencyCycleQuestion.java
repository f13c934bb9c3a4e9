package kvstore.course.quiz;

import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.serializable.Operation;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Read;
import kvstore.serializable.Report;
import kvstore.serializable.Serializability;
import kvstore.serializable.Transaction;
import kvstore.serializable.Transaction.Outcome;

/** Asks which cycle the checker finds in a history of two concurrent transactions. */
final class DependencyCycleQuestion implements QuestionKind {
    private static final String NONE = "none";

    @Override
    public String title() {
        return "the cycle in a history";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<Operation> first =
                List.of(new Append("x", 1), new Read("y", random.nextBoolean() ? List.of(2L) : List.of()));
        List<Operation> second =
                List.of(new Append("y", 2), new Read("x", random.nextBoolean() ? List.of(1L) : List.of()));
        List<Transaction> history = List.of(
                new Transaction(1, Outcome.COMMITTED, 0, 1, first),
                new Transaction(2, Outcome.COMMITTED, 0, 1, second));
        return Question.choice(
                List.of(
                        "The lists x and y are empty. Two transactions run concurrently:",
                        history.get(0).toString(),
                        history.get(1).toString()),
                "Which anomaly does the checker report?",
                List.of(
                        new CandidateAnswer(
                                NONE,
                                "If exactly one transaction saw the other's append, both edges point the same way."),
                        new CandidateAnswer(
                                "G1c",
                                "If each transaction saw the other's append, two write-read edges form a cycle."),
                        new CandidateAnswer(
                                "G2",
                                "If each transaction missed the other's append, two read-write edges form a cycle."),
                        new CandidateAnswer("G0", "G0 needs write-write edges, but each list has only one writer.")),
                random,
                () -> run(history),
                AnswerExplanation.of(Promise.P23, Chapters.CHECKER));
    }

    private static Observation run(List<Transaction> history) {
        Report report = Serializability.check(history);
        return new Observation(
                report.isValid() ? NONE : report.anomalies().get(0).name(),
                report.toString().lines().toList());
    }
}
