package kvstore.course.quiz;

import static kvstore.course.quiz.EngineFixture.bytes;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.lab.Promise;

/** Asks whether a concurrent put aborts a transaction. */
final class ReadSetQuestion implements QuestionKind {

    @Override
    public String title() {
        return "which writes abort a transaction";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> keys = RandomChoices.keys(random, 3);
        String changed = RandomChoices.one(keys, random);
        boolean writes = random.nextInt(4) > 0;
        return Question.choice(
                List.of(
                        "A begins a transaction. It gets " + keys.get(0) + ", which exists, and " + keys.get(1)
                                + ", which does not.",
                        writes ? "A puts " + keys.get(2) + ", without reading it." : "A writes nothing.",
                        "B puts a new value for " + changed + "."),
                "What happens when A tries to commit?",
                List.of(
                        new CandidateAnswer(
                                TransactionFixture.COMMITS,
                                "A write without a read is ordered at its commit, and a read-only transaction at its snapshot. Neither causes a conflict."),
                        new CandidateAnswer(
                                TransactionFixture.CONFLICTS,
                                "A transaction that writes is aborted if a key that it read has changed, even if that key was absent.")),
                random,
                () -> run(keys, changed, writes),
                AnswerExplanation.of(Promise.P23, Chapters.VALIDATION));
    }

    private static Observation run(List<String> keys, String changed, boolean writes) throws IOException {
        try (KeyValueStore store = TransactionFixture.open()) {
            store.put(bytes(keys.get(0)), bytes("old"));
            try (StoreTransaction a = store.beginTransaction()) {
                a.get(bytes(keys.get(0)));
                a.get(bytes(keys.get(1)));
                if (writes) {
                    a.put(bytes(keys.get(2)), bytes("A"));
                }
                store.put(bytes(changed), bytes("B"));
                return TransactionFixture.commit(a);
            }
        }
    }
}
