package kvstore.course.quiz;

import static kvstore.course.quiz.EngineFixture.bytes;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.lab.Promise;

/** Asks which value a get returns inside a transaction while another client writes the key. */
final class TransactionReadQuestion implements QuestionKind {

    @Override
    public String title() {
        return "a get inside a transaction";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String key = RandomChoices.keys(random, 1).get(0);
        List<String> values = RandomChoices.values(random, 3);
        boolean writes = random.nextBoolean();
        return Question.choice(
                List.of(
                        key + " is " + values.get(0) + ". A begins a transaction, and puts "
                                + (writes ? key : "another key") + " = " + values.get(1) + ".",
                        "B puts " + key + " = " + values.get(2) + ", outside any transaction. Then A gets " + key
                                + "."),
                "What does A's get return?",
                List.of(
                        new CandidateAnswer(
                                values.get(0), "A key that the transaction has not written is read from its snapshot."),
                        new CandidateAnswer(
                                values.get(1), "A key that the transaction has written is read from its write buffer."),
                        new CandidateAnswer(values.get(2), "B's put came after the snapshot, so A never sees it."),
                        new CandidateAnswer(
                                "it throws a ConflictException",
                                "An optimistic transaction validates only at its commit.")),
                random,
                () -> run(key, values, writes),
                AnswerExplanation.of(Promise.P23, Chapters.VALIDATION));
    }

    private static Observation run(String key, List<String> values, boolean writes) throws IOException {
        try (KeyValueStore store = TransactionFixture.open()) {
            store.put(bytes(key), bytes(values.get(0)));
            try (StoreTransaction a = store.beginTransaction()) {
                a.put(bytes(writes ? key : "another key"), bytes(values.get(1)));
                store.put(bytes(key), bytes(values.get(2)));
                String value = EngineFixture.get(a, key);
                return new Observation(value, List.of("get " + key + ": " + value));
            }
        }
    }
}
