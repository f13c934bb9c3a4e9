package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.directory.FileNames;
import kvstore.lab.Promise;

/** Asks how much of a batch survives if its log record is torn. */
final class TornBatchQuestion implements QuestionKind {
    /** Overhead per operation: the type byte and two lengths, which take one byte each here. */
    private static final int OPERATION_BYTES = 3;

    @Override
    public String title() {
        return "a batch that is cut in the middle";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        int count = 3 + random.nextInt(3);
        List<String> keys = RandomChoices.keys(random, count);
        List<String> values = RandomChoices.values(random, count);
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK1, Durability.OS);
        EngineFixture killed;
        try (KeyValueStore store = trial.open()) {
            store.put(EngineFixture.bytes("zebra"), EngineFixture.bytes("striped"));
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < count; i++) {
                batch.put(EngineFixture.bytes(keys.get(i)), EngineFixture.bytes(values.get(i)));
            }
            store.write(batch);
            killed = trial.on(trial.disk().killed());
        }
        Records.Entry record = Records.of(killed).get(1);
        boolean power = random.nextInt(3) > 0;
        int whole = power ? random.nextInt(count) : count; // operations that are complete in the file
        int end = power ? record.end() - 1 - lengthOf(keys, values, whole + 1, count) : record.end();
        EngineFixture torn = killed.changed(FileNames.LOG, bytes -> Arrays.copyOf(bytes, end));

        List<String> state = new ArrayList<>();
        state.add("Engine: week1. Durability: os. After a put of zebra, one batch of " + count + " puts was written: "
                + String.join(", ", record.operations()) + ". Then "
                + (power
                        ? "the power failed, and the disk has "
                        : "the process was killed with kill -9, and the file has ")
                + (end - record.begin()) + " of the " + record.length() + " bytes of its record:");
        Records.hex(killed.bytesOf(FileNames.LOG), record.begin(), end).forEach(row -> state.add("  " + row));
        return Question.number(
                state,
                "The store is opened. How many of the batch's " + count + " keys does it have?",
                theories(whole, count),
                () -> keysThere(torn, keys),
                AnswerExplanation.of(Promise.P3, Chapters.TORN_TAIL));
    }

    private static int lengthOf(List<String> keys, List<String> values, int from, int to) {
        int bytes = 0;
        for (int i = from; i < to; i++) {
            bytes += OPERATION_BYTES + keys.get(i).length() + values.get(i).length();
        }
        return bytes;
    }

    private static List<CandidateAnswer> theories(int whole, int count) {
        return List.of(
                new CandidateAnswer(
                        "0",
                        "A batch is one record, with one checksum for its whole payload. If a part of the record is"
                                + " missing, recovery drops the whole batch."),
                new CandidateAnswer(
                        String.valueOf(count),
                        "If the record is complete, all of its operations count. In the mode os, an acknowledged"
                                + " batch has been handed to the operating system. It survives a kill of the process,"
                                + " but perhaps not a power failure."),
                new CandidateAnswer(
                        String.valueOf(whole),
                        "That is the number of operations that are complete in the file. But readers would see a part"
                                + " of a batch, which P3 forbids. And the checksum covers the whole record, so it"
                                + " cannot confirm a part of it."));
    }

    private static Observation keysThere(EngineFixture torn, List<String> keys) throws IOException {
        try (KeyValueStore store = torn.fresh().open()) {
            int there = 0;
            for (String key : keys) {
                there += store.get(EngineFixture.bytes(key)) == null ? 0 : 1;
            }
            return new Observation(
                    String.valueOf(there), List.of("opened; a scan of everything: " + EngineFixture.all(store)));
        }
    }
}
