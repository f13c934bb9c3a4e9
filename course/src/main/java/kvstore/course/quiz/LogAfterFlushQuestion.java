package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;

/** Asks how much of the log recovery replays after a flush. */
final class LogAfterFlushQuestion implements QuestionKind {
    @Override
    public String title() {
        return "the log after a flush";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        int before = 5 + random.nextInt(20);
        int laterKeys = 1 + random.nextInt(4);
        return Question.number(
                List.of("Engine: week2. The store is new. " + before
                        + " different keys are put, the store is flushed, and "
                        + (laterKeys == 1 ? "1 more key is" : laterKeys + " more keys are")
                        + " put. Then the process is killed."),
                "How many puts does recovery find in the logs?",
                List.of(
                        new CandidateAnswer(
                                String.valueOf(laterKeys),
                                "A flush writes a durable table, and then replaces the log that has the same entries. So recovery"
                                        + " replays only the writes since the last flush, however large the store is."),
                        new CandidateAnswer(
                                String.valueOf(before + laterKeys),
                                "That would be all puts since the beginning. With the engine week1, the log has all"
                                        + " data. With this engine, the tables have it."),
                        new CandidateAnswer(
                                String.valueOf(before),
                                "These puts are in sstable_0.db. The file and its name were fsynced before the log"
                                        + " was replaced."),
                        new CandidateAnswer(
                                "0",
                                "The puts after the flush are only in the memtable. They would be lost with the"
                                        + " process if no log had them.")),
                () -> killed(before, laterKeys),
                new AnswerExplanation(Promise.P8, "P8.1", Chapters.FLUSH));
    }

    private static Observation killed(int before, int laterKeys) throws IOException {
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK2, Durability.OS);
        EngineFixture killed;
        try (KeyValueStore store = trial.open()) {
            put(store, 1, before);
            store.flush();
            put(store, before + 1, before + laterKeys);
            killed = trial.fresh();
        }
        List<String> description = new ArrayList<>();
        description.add("files: " + String.join(" ", killed.disk().list(EngineFixture.DIRECTORY)));
        List<Records.Entry> records = Records.of(killed);
        records.forEach(record -> description.add(record.toString()));
        try (KeyValueStore store = killed.open()) {
            description.add(
                    "opened again; a scan shows " + EngineFixture.all(store).split(" ", -1).length + " entries");
        }
        return new Observation(String.valueOf(records.size()), description);
    }

    private static void put(KeyValueStore store, int from, int to) throws IOException {
        for (int i = from; i <= to; i++) {
            store.put(EngineFixture.bytes("key-" + i), EngineFixture.bytes("value-" + i));
        }
    }
}
