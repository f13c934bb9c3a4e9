package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;

/** Asks what a get returns if the memtable and tables hold several versions of a key. */
final class NewestVersionQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a key with several versions";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        LayeredWrites layers = LayeredWrites.draw(
                random, 2, drawn -> drawn.keys().stream().anyMatch(key -> hasVersionsToChooseFrom(drawn.on(key))));
        String key = RandomChoices.one(
                layers.keys().stream()
                        .filter(each -> hasVersionsToChooseFrom(layers.on(each)))
                        .toList(),
                random);
        List<String> state = new ArrayList<>(
                List.of("Engine: week2. The tables are listed newest first, and their operations oldest first:"));
        state.addAll(layers.state(EngineFixture.WEEK2));
        return Question.choice(
                state,
                "What does get " + key + " return?",
                theories(layers.on(key)),
                random,
                () -> got(layers, key),
                AnswerExplanation.of(Promise.P13, Chapters.READS));
    }

    private static boolean hasVersionsToChooseFrom(List<LayeredWrites.Operation> versions) {
        return versions.stream().map(NewestVersionQuestion::value).distinct().count() > 1;
    }

    private static String value(LayeredWrites.Operation version) {
        String value = version.value();
        return value == null ? EngineFixture.NOTHING : value;
    }

    private static List<CandidateAnswer> theories(List<LayeredWrites.Operation> versions) {
        String newest = value(versions.getLast());
        String lastPut = versions.stream()
                .filter(version -> version.value() != null)
                .reduce((one, other) -> other)
                .map(NewestVersionQuestion::value)
                .orElse(EngineFixture.NOTHING);
        return List.of(
                new CandidateAnswer(
                        newest,
                        "The store searches the memtable first, and then the tables, newest first. It stops at the"
                                + " first one that has the key. Each of them keeps only the last operation on a key."
                                + " A tombstone ends the search too."),
                new CandidateAnswer(
                        lastPut,
                        "That is the last put. But the key was deleted later. The tombstone ends the search, so older"
                                + " versions do not matter."),
                new CandidateAnswer(
                        value(versions.get(0)),
                        "That is the oldest version. It still exists, because tables are never changed. But the"
                                + " search ends at a newer version."),
                new CandidateAnswer(
                        EngineFixture.NOTHING,
                        "If the memtable does not have the key, the search continues in the tables. It returns"
                                + " nothing only if it finds a tombstone, or if no table has the key."));
    }

    private static Observation got(LayeredWrites layers, String key) throws IOException {
        try (KeyValueStore store = layers.store(EngineFixture.WEEK2)) {
            String value = EngineFixture.get(store, key);
            return new Observation(value, List.of("get " + key + ": " + value));
        }
    }
}
