package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;

/** Asks how many entries the tables of week 2 hold after deletes and overwrites. */
final class DeletedSpaceQuestion implements QuestionKind {
    @Override
    public String title() {
        return "the space of deleted keys";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int keys = 10 + random.nextInt(20);
        int deleted = 2 + random.nextInt(7);
        return Question.number(
                List.of("Engine: week2. " + keys + " keys are put, and the store is flushed. Then " + deleted
                        + " of them are deleted, and it is flushed again."),
                "How many entries do all tables have together?",
                List.of(
                        new CandidateAnswer(
                                String.valueOf(keys + deleted),
                                "A delete adds a tombstone, and the old value stays in its table. So this store only grows, until week 3 merges its tables."),
                        new CandidateAnswer(
                                String.valueOf(keys - deleted),
                                "That is what a scan shows. But a table never changes, so nothing is removed from it."),
                        new CandidateAnswer(
                                String.valueOf(keys),
                                "A tombstone does not replace the value in the older table. It is an entry of a new table.")),
                () -> run(keys, deleted),
                AnswerExplanation.of(Promise.P13, Chapters.READS));
    }

    private static Observation run(int keys, int deleted) throws IOException {
        try (KeyValueStore store =
                EngineFixture.of(EngineFixture.WEEK2, Durability.OS).open()) {
            for (int i = 0; i < keys; i++) {
                store.put(EngineFixture.bytes("key-" + i), EngineFixture.bytes("value"));
            }
            store.flush();
            for (int i = 0; i < deleted; i++) {
                store.delete(EngineFixture.bytes("key-" + i));
            }
            store.flush();
            return EngineFixture.entriesInTables(store);
        }
    }
}
