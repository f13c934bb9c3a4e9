package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;
import kvstore.watch.StorePicture.TablePart;

/** Asks how many entries a flush writes to the table. */
final class TableEntriesQuestion implements QuestionKind {
    @Override
    public String title() {
        return "what a flush writes";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        LayeredWrites layers = LayeredWrites.draw(
                random, 1, drawn -> distinct(drawn) < drawn.all().size());
        List<LayeredWrites.Operation> operations = layers.all();
        int live = LayeredWrites.applied(operations).size();
        return Question.number(
                List.of(
                        "Engine: week2. The store is new. It executes these operations:",
                        "  "
                                + String.join(
                                        ", ",
                                        operations.stream()
                                                .map(LayeredWrites.Operation::toString)
                                                .toList()),
                        "Then the memtable is flushed."),
                "How many entries does sstable_0.db have?",
                List.of(
                        new CandidateAnswer(
                                String.valueOf(distinct(layers)),
                                "The table has one entry for each key that was put or deleted: its newest version."
                                        + " If that is a deletion, the entry is a tombstone."),
                        new CandidateAnswer(
                                String.valueOf(operations.size()),
                                "That is the number of operations in the log. The memtable keeps one entry for each key."),
                        new CandidateAnswer(
                                String.valueOf(live),
                                "That is the number of keys with a value. But a deleted key needs a tombstone,"
                                        + " because an older table may have the key. Here there is no older table, but"
                                        + " a flush does not check that.")),
                () -> flushed(operations),
                AnswerExplanation.of(Promise.P13, Chapters.TABLE));
    }

    private static long distinct(LayeredWrites layers) {
        return layers.all().stream()
                .map(LayeredWrites.Operation::key)
                .distinct()
                .count();
    }

    private static Observation flushed(List<LayeredWrites.Operation> operations) throws IOException {
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK2, Durability.OS);
        try (KeyValueStore store = trial.open()) {
            LayeredWrites.write(operations, store);
            store.flush();
            TablePart table = store.picture().tables().get(0);
            return new Observation(
                    String.valueOf(table.entries()),
                    List.of(table.name() + " has " + table.entries() + " entries, " + table.firstKey() + " to "
                            + table.lastKey()));
        }
    }
}
