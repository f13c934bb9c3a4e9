package kvstore.course.quiz;

import static kvstore.course.quiz.EngineFixture.bytes;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.lab.Promise;

/** Asks whether an insert conflicts with a scan that may have stopped early. */
final class PartialScanQuestion implements QuestionKind {

    @Override
    public String title() {
        return "an insert into a scanned range";
    }

    @Override
    public Question draw(SplittableRandom random) {
        boolean complete = random.nextInt(3) == 0;
        String inserted = "job:" + RandomChoices.one(List.of(1, 3, 5), random);
        return Question.choice(
                List.of(
                        "The store has job:2 and job:4. A begins a transaction, and scans the prefix 'job:' "
                                + (complete ? "to its end." : "but stops after the first entry."),
                        "A deletes job:2. B inserts " + inserted + "."),
                "What happens when A tries to commit?",
                List.of(
                        new CandidateAnswer(
                                TransactionFixture.COMMITS,
                                "A scan that stops early does not depend on keys after the last one that it returned."),
                        new CandidateAnswer(
                                TransactionFixture.CONFLICTS,
                                "The insert is a phantom if it falls into the part of the range that A has seen, including its gaps.")),
                random,
                () -> run(complete, inserted),
                AnswerExplanation.of(Promise.P23, Chapters.PHANTOMS));
    }

    private static Observation run(boolean complete, String inserted) throws IOException {
        try (KeyValueStore store = TransactionFixture.open()) {
            store.put(bytes("job:2"), bytes("waiting"));
            store.put(bytes("job:4"), bytes("waiting"));
            try (StoreTransaction a = store.beginTransaction()) {
                try (Cursor jobs = a.scan(KeyRange.prefix(bytes("job:")))) {
                    boolean more = jobs.next();
                    while (more && complete) {
                        more = jobs.next();
                    }
                }
                a.delete(bytes("job:2"));
                store.put(bytes(inserted), bytes("waiting"));
                return TransactionFixture.commit(a);
            }
        }
    }
}
