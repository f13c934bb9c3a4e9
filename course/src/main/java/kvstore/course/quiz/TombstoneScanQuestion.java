package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;

/** Asks what a scan returns when it merges the memtable and tables that contain tombstones. */
final class TombstoneScanQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a scan over memtable and tables";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        LayeredWrites layers = LayeredWrites.draw(
                random,
                2,
                drawn -> !live(drawn).equals(withoutDeletions(drawn))
                        && !live(drawn).equals(ofMemtable(drawn)));
        List<String> state = new ArrayList<>(
                List.of("Engine: week2. The tables are listed newest first, and their operations oldest first:"));
        state.addAll(layers.state(EngineFixture.WEEK2));
        return Question.choice(
                state,
                "What does a scan of everything show?",
                List.of(
                        new CandidateAnswer(
                                live(layers),
                                "The scan merges the memtable and all tables, like sorted lists. If several of them"
                                        + " have a key, the newest version counts. If this version is a tombstone, the"
                                        + " scan does not show the key."),
                        new CandidateAnswer(
                                withoutDeletions(layers),
                                "That would be the result if the scan ignored tombstones and showed the older"
                                        + " versions. Deleted keys would be visible again."),
                        new CandidateAnswer(
                                ofMemtable(layers),
                                "Only the memtable has these entries. A scan reads the tables too."),
                        new CandidateAnswer(
                                ofTables(layers),
                                "These are only the entries of the tables. The entries in the memtable are committed"
                                        + " too, and newer.")),
                random,
                () -> scanned(layers),
                new AnswerExplanation(Promise.P13, "P13.3", Chapters.READS));
    }

    private static String live(LayeredWrites layers) {
        return LayeredWrites.shown(LayeredWrites.applied(layers.all()));
    }

    private static String withoutDeletions(LayeredWrites layers) {
        return LayeredWrites.shown(LayeredWrites.applied(layers.all().stream()
                .filter(operation -> operation.value() != null)
                .toList()));
    }

    private static String ofMemtable(LayeredWrites layers) {
        return LayeredWrites.shown(
                LayeredWrites.applied(layers.parts().get(layers.parts().size() - 1)));
    }

    private static String ofTables(LayeredWrites layers) {
        return LayeredWrites.shown(
                LayeredWrites.applied(layers.parts().subList(0, layers.parts().size() - 1).stream()
                        .flatMap(List::stream)
                        .toList()));
    }

    private static Observation scanned(LayeredWrites layers) throws IOException {
        try (KeyValueStore store = layers.store(EngineFixture.WEEK2)) {
            String shown = EngineFixture.all(store);
            return new Observation(shown, List.of("scan of everything: " + shown));
        }
    }
}
