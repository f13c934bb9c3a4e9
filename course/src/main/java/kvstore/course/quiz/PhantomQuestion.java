package kvstore.course.quiz;

import static kvstore.course.quiz.EngineFixture.bytes;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.lab.Promise;
import kvstore.optimistic.Isolation;

/** Asks whether an insert conflicts with a scan. */
final class PhantomQuestion implements QuestionKind {
    @Override
    public String title() {
        return "an insert into a scanned range";
    }

    @Override
    public Question draw(SplittableRandom random) {
        Isolation isolation = RandomChoices.one(
                List.of(Isolation.KEY_VALIDATION, Isolation.SERIALIZABLE, Isolation.SERIALIZABLE), random);
        String inserted = RandomChoices.one(List.of("job:1", "job:3", "job:5", "log:3"), random);
        String why =
                "An insert into a scanned range, including its gaps and ends, is a phantom. It changes none of the keys that were read, so only the validation of ranges finds it.";
        return Question.choice(
                List.of(
                        TransactionFixture.describe(isolation),
                        "The store has job:2 and job:4. A begins a transaction, scans the prefix 'job:', and deletes job:2. B inserts "
                                + inserted + "."),
                "What happens when A tries to commit?",
                List.of(
                        new CandidateAnswer(TransactionFixture.COMMITS, why),
                        new CandidateAnswer(TransactionFixture.CONFLICTS, why)),
                random,
                () -> run(isolation, inserted),
                AnswerExplanation.of(Promise.P23, Chapters.PHANTOMS));
    }

    private static Observation run(Isolation isolation, String inserted) throws IOException {
        try (KeyValueStore store = TransactionFixture.open(isolation)) {
            store.put(bytes("job:2"), bytes("waiting"));
            store.put(bytes("job:4"), bytes("waiting"));
            try (StoreTransaction a = store.beginTransaction()) {
                Observation scan = new Observation(
                        "", List.of("A scans: " + EngineFixture.some(a, KeyRange.prefix(bytes("job:")))));
                a.delete(bytes("job:2"));
                store.put(bytes(inserted), bytes("waiting"));
                return scan.followedBy(TransactionFixture.commit(a));
            }
        }
    }
}
