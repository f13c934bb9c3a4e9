package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;

/** Asks what the log contains after recovery has rewritten it. */
final class FreshLogQuestion implements QuestionKind {
    @Override
    public String title() {
        return "the log that recovery writes";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        List<String> keys = RandomChoices.keys(random, 3 + random.nextInt(3));
        int operations = keys.size() + 3 + random.nextInt(5);
        Map<String, String> live = new TreeMap<>();
        List<String> words = new ArrayList<>();
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK1, Durability.OS);
        EngineFixture killed;
        try (KeyValueStore store = trial.open()) {
            for (int i = 0; i < operations; i++) {
                String key = i < keys.size() ? keys.get(i) : RandomChoices.one(keys, random);
                if (i >= keys.size() && random.nextInt(3) == 0) {
                    store.delete(EngineFixture.bytes(key));
                    live.remove(key);
                    words.add("delete " + key);
                } else {
                    String value = RandomChoices.values(random, 1).get(0);
                    store.put(EngineFixture.bytes(key), EngineFixture.bytes(value));
                    live.put(key, value);
                    words.add("put " + key + "=" + value);
                }
            }
            killed = trial.on(trial.disk().killed());
        }
        return Question.number(
                List.of(
                        "Engine: week1. Durability: os. The log has these operations, each in its own record:",
                        "  " + String.join(", ", words) + ".",
                        "Then the process was killed."),
                "The store is opened, and closed again. How many operations does wal.log have then?",
                List.of(
                        new CandidateAnswer(
                                String.valueOf(live.size()),
                                "Recovery builds the"
                                        + " map from the log, and writes the live entries to a new log. It fsyncs the"
                                        + " new log before the first read, because the old records may never have"
                                        + " reached the disk."),
                        new CandidateAnswer(
                                String.valueOf(operations),
                                "Recovery does not continue the old log. The next process could read it, but a power"
                                        + " failure might remove writes that readers have already seen."),
                        new CandidateAnswer(
                                String.valueOf(keys.size()),
                                "A deleted key needs no entry, not even a tombstone: there is no older entry that it"
                                        + " would have to hide."),
                        new CandidateAnswer(
                                "0", "With this engine, the log is the store. No other file has the data.")),
                () -> reopened(killed),
                AnswerExplanation.of(Promise.P4, Chapters.DURABILITY));
    }

    private static Observation reopened(EngineFixture killed) throws IOException {
        EngineFixture again = killed.fresh();
        again.open().close();
        List<Records.Entry> records = Records.of(again);
        int operations =
                records.stream().mapToInt(record -> record.operations().size()).sum();
        List<String> description = new ArrayList<>();
        description.add(
                "opened and closed; wal.log has " + records.size() + (records.size() == 1 ? " record:" : " records:"));
        records.forEach(record -> description.add("  " + record));
        return new Observation(String.valueOf(operations), description);
    }
}
