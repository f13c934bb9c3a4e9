package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;
import kvstore.watch.StorePicture.TablePart;

/** Asks which tables of level 1 the compaction of level 0 rewrites. */
final class NextCompactionQuestion implements QuestionKind {
    private static final int LEVEL_0_TABLES = 4;
    private static final List<String> LEVEL_1 = List.of("a b c e", "h i j l", "p q r t");

    @Override
    public String title() {
        return "which tables a compaction rewrites";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        List<String> keys = Stream.generate(() -> RandomChoices.one(List.of("b", "d", "f", "k", "n"), random))
                .limit(LEVEL_0_TABLES - 1)
                .collect(Collectors.toCollection(ArrayList::new));
        keys.add(RandomChoices.one(List.of("b", "f", "k", "s", "w"), random));
        List<String> state =
                new ArrayList<>(List.of("Engine: week3, with leveled compaction. Level 0 is empty, and level 1 has:"));
        try (KeyValueStore store = store()) {
            store.picture()
                    .tables()
                    .forEach(table ->
                            state.add("  " + table.name() + ", " + table.firstKey() + " to " + table.lastKey()));
        }
        state.add("Four flushes follow, with one key each: " + String.join(", ", keys) + ". So level 0 is full.");
        String why =
                "Level 0 is merged with every table of level 1 that overlaps the range from its least to its greatest key, even one that contains none of its keys. The others stay as they are.";
        return Question.number(
                state,
                "How many of the three tables does the compaction rewrite?",
                IntStream.rangeClosed(0, LEVEL_1.size())
                        .mapToObj(count -> new CandidateAnswer(Integer.toString(count), why))
                        .toList(),
                () -> run(keys),
                AnswerExplanation.of(Promise.P13, Chapters.COMPACTION));
    }

    /** Builds level 1 with one compaction for each of its tables. */
    private static KeyValueStore store() throws IOException {
        KeyValueStore store =
                EngineFixture.of(EngineFixture.WEEK3, Durability.OS).open();
        try {
            for (String keys : LEVEL_1) {
                flushEach(List.of(keys.split(" ", -1)), store);
            }
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private static void flushEach(List<String> keys, KeyValueStore store) throws IOException {
        for (String key : keys) {
            store.put(EngineFixture.bytes(key), EngineFixture.bytes("value"));
            store.flush();
        }
    }

    private static Observation run(List<String> keys) throws IOException {
        try (KeyValueStore store = store()) {
            List<TablePart> rewritten = new ArrayList<>(store.picture().tables());
            flushEach(keys, store);
            List<TablePart> after = store.picture().tables();
            rewritten.removeAll(after);
            return new Observation(
                    Integer.toString(rewritten.size()),
                    after.stream()
                            .map(table -> "level " + table.level() + ": " + table.name() + ", " + table.firstKey()
                                    + " to " + table.lastKey())
                            .toList());
        }
    }
}
