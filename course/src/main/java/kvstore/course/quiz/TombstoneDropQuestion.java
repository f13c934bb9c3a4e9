package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;

/** Asks which entries survive the compaction of all tables. */
final class TombstoneDropQuestion implements QuestionKind {
    @Override
    public String title() {
        return "what a merge keeps";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        LayeredWrites layers = LayeredWrites.draw(random, 2, drawn -> live(drawn) < distinct(drawn));
        List<String> state = new ArrayList<>(
                List.of("Engine: week3. The tables are listed newest first, and their operations oldest first:"));
        state.addAll(layers.state(EngineFixture.WEEK3));
        return Question.number(
                state,
                "COMPACT flushes, and merges all tables. How many entries does the output have?",
                List.of(
                        new CandidateAnswer(
                                Integer.toString(live(layers)),
                                "A merge keeps only the newest entry of each key. No table lies below this one's output, so a tombstone has nothing left to hide, and is dropped."),
                        new CandidateAnswer(
                                Long.toString(distinct(layers)),
                                "That would include the tombstones. A merge keeps them only if a deeper table overlaps its inputs."),
                        new CandidateAnswer(
                                Integer.toString(layers.all().size()), "A table has at most one entry for each key.")),
                () -> run(layers),
                AnswerExplanation.of(Promise.P13, Chapters.COMPACTION));
    }

    private static int live(LayeredWrites layers) {
        return LayeredWrites.applied(layers.all()).size();
    }

    private static long distinct(LayeredWrites layers) {
        return layers.all().stream()
                .map(LayeredWrites.Operation::key)
                .distinct()
                .count();
    }

    private static Observation run(LayeredWrites layers) throws IOException {
        try (KeyValueStore store = layers.store(EngineFixture.WEEK3)) {
            store.compact(KeyRange.all());
            return EngineFixture.entriesInTables(store);
        }
    }
}
