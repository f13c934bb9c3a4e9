package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.directory.FileNames;
import kvstore.lab.Promise;

/** Asks what recovery does with a log that ends in the middle of a record. */
final class TornTailQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a log that ends in the middle of a record";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        int count = 3 + random.nextInt(3);
        MapWrites writes = MapWrites.draw(random, Durability.OS, count);
        List<Records.Entry> records = Records.of(writes.killed());
        Records.Entry last = records.get(count - 1);
        int kept = 1 + random.nextInt(last.length() - 1);
        int end = last.begin() + kept;
        EngineFixture torn = writes.killed().changed(FileNames.LOG, bytes -> Arrays.copyOf(bytes, end));

        List<String> state = new ArrayList<>();
        state.add(writes.description() + " Then the power failed. Of the last record, " + kept + " of " + last.length()
                + " bytes have reached the disk.");
        records.forEach(record -> state.add("  " + record));
        state.add("The bytes of wal.log from offset " + last.begin() + " on:");
        Records.hex(writes.killed().bytesOf(FileNames.LOG), last.begin(), end).forEach(row -> state.add("  " + row));
        return Question.choice(
                state,
                "The store is opened. What happens?",
                theories(writes, count, last, end),
                random,
                torn::opened,
                new AnswerExplanation(Promise.P5, "P5.1", Chapters.TORN_TAIL));
    }

    private static List<CandidateAnswer> theories(MapWrites writes, int count, Records.Entry last, int end) {
        String value = writes.values().get(count - 1);
        int valueBegin = last.end() - value.length();
        List<String> cut = new ArrayList<>(writes.values());
        cut.set(count - 1, value.substring(0, Math.max(0, end - valueBegin)));
        return List.of(
                new CandidateAnswer(
                        writes.first(count - 1),
                        "A record is valid only as a whole, because its checksum covers all of it. No later record"
                                + " says that this one was durable, so it is a torn tail. Recovery ignores it, and"
                                + " writes a new log."),
                new CandidateAnswer(
                        MapWrites.holding(writes.keys(), cut),
                        "The store would return a value that was never written."),
                new CandidateAnswer(
                        EngineFixture.REFUSED,
                        "Every power failure can leave a log that ends too early. If the store refused to open, an"
                                + " administrator would have to repair it after each crash. It would be damage if a"
                                + " later record said that this one was durable."),
                new CandidateAnswer(
                        MapWrites.holding(List.of(), List.of()),
                        "The earlier records have their own checksums. One bad record is no reason to drop them."));
    }
}
