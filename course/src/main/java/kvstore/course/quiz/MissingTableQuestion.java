package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.directory.FileNames;
import kvstore.lab.Promise;

/** Asks whether week 2's engine notices that one of its tables is missing. */
final class MissingTableQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a table that is missing";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        String key = RandomChoices.keys(random, 1).get(0);
        List<String> values = RandomChoices.values(random, 3);
        String missing = FileNames.table(RandomChoices.one(List.of(0, 1, 2, 2), random));
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK2, Durability.OS);
        try (KeyValueStore store = trial.open()) {
            for (String value : values) {
                store.put(EngineFixture.bytes(key), EngineFixture.bytes(value));
                store.flush();
            }
        }
        String why =
                "The tables are numbered from 0, so a gap shows that one is missing. Nothing records how many there are, so the loss of the newest table goes unnoticed. Week 3's manifest closes that hole.";
        return Question.choice(
                List.of(
                        "Engine: week2. The key " + key + " is set to " + String.join(", then ", values)
                                + ", with a flush after each put.",
                        "The store is closed, and " + missing + " is deleted by mistake."),
                "The store is opened. What happens?",
                List.of(
                        new CandidateAnswer(EngineFixture.REFUSED, why),
                        new CandidateAnswer("it holds " + key + "=" + values.get(1), why),
                        new CandidateAnswer(
                                "it holds " + key + "=" + values.get(2),
                                "Only sstable_2.db has that value, and the store opens only if no older table is missing.")),
                random,
                trial.without(missing)::opened,
                AnswerExplanation.of(Promise.P5, Chapters.FLUSH));
    }
}
