package kvstore.course.quiz;

import static kvstore.course.quiz.EngineFixture.bytes;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.lab.Promise;
import kvstore.optimistic.Isolation;

/** Asks for the value of a counter after two concurrent read-modify-write transactions. */
final class LostUpdateQuestion implements QuestionKind {

    @Override
    public String title() {
        return "two transactions add to a counter";
    }

    @Override
    public Question draw(SplittableRandom random) {
        Isolation isolation = RandomChoices.one(List.of(Isolation.READ_COMMITTED, Isolation.SNAPSHOT), random);
        int first = 1 + random.nextInt(4);
        int second = 5 + random.nextInt(4);
        return Question.number(
                List.of(
                        TransactionFixture.describe(isolation),
                        "A counter is 0. A and B both read it. A puts what it read plus " + first
                                + ", and B what it read plus " + second + ".",
                        "A tries to commit, and then B. Neither retries."),
                "What is the counter's value?",
                List.of(
                        new CandidateAnswer(
                                Integer.toString(first),
                                "If written keys are validated, the first committer wins, and B is aborted."),
                        new CandidateAnswer(
                                Integer.toString(second),
                                "Without validation both commit, and B overwrites A's result: a lost update."),
                        new CandidateAnswer(
                                Integer.toString(first + second),
                                "B read 0. The sum would need B to be aborted and to run again.")),
                () -> run(isolation, first, second),
                AnswerExplanation.of(Promise.P23, Chapters.ANOMALIES));
    }

    private static Observation run(Isolation isolation, int first, int second) throws IOException {
        try (KeyValueStore store = TransactionFixture.open(isolation)) {
            store.put(bytes("n"), bytes("0"));
            try (StoreTransaction a = store.beginTransaction();
                    StoreTransaction b = store.beginTransaction()) {
                add(a, first);
                add(b, second);
                List<String> outcomes = List.of(
                        "A: " + TransactionFixture.commit(a).answer(),
                        "B: " + TransactionFixture.commit(b).answer());
                return new Observation(EngineFixture.get(store, "n"), outcomes);
            }
        }
    }

    private static void add(StoreTransaction transaction, int amount) throws IOException {
        int value = Integer.parseInt(EngineFixture.get(transaction, "n"));
        transaction.put(bytes("n"), bytes(Integer.toString(value + amount)));
    }
}
