package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.directory.FileNames;
import kvstore.lab.Promise;

/** Asks whether recovery treats a flipped bit in a log record as a torn tail or as corruption. */
final class DamagedRecordQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a record with a wrong byte";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        int count = 4;
        Durability durability = RandomChoices.one(List.of(Durability.SYNC, Durability.SYNC, Durability.OS), random);
        MapWrites writes = MapWrites.draw(random, durability, count);
        List<Records.Entry> records = Records.of(writes.killed());
        int bad = 1 + random.nextInt(count - 1);
        int at = records.get(bad).end() - 1;
        EngineFixture damaged = writes.killed().changed(FileNames.LOG, bytes -> {
            bytes[at] = (byte) (bytes[at] ^ 1);
            return bytes;
        });

        List<String> state = new ArrayList<>();
        state.add(writes.description() + " Then the process was killed.");
        records.forEach(record -> state.add("  " + record));
        byte[] bytes = damaged.bytesOf(FileNames.LOG);
        state.add(String.format(
                Locale.ROOT, "Then one bit was flipped at offset %d, in the last byte of record %d:", at, bad + 1));
        Records.hex(bytes, records.get(bad).begin(), records.get(bad).end()).forEach(row -> state.add("  " + row));
        return Question.choice(
                state,
                "The store is opened. What happens?",
                theories(writes, bad, (char) bytes[at]),
                random,
                damaged::opened,
                AnswerExplanation.of(Promise.P5, Chapters.TORN_TAIL));
    }

    private static List<CandidateAnswer> theories(MapWrites writes, int bad, char wrong) {
        String value = writes.values().get(bad);
        List<String> believed = new ArrayList<>(writes.values());
        believed.set(bad, value.substring(0, value.length() - 1) + wrong);
        List<String> keys = new ArrayList<>(writes.keys());
        List<String> values = new ArrayList<>(writes.values());
        keys.remove(bad);
        values.remove(bad);
        return List.of(
                new CandidateAnswer(
                        writes.first(bad),
                        "Recovery ends at a bad record if no later record says that the bad one was"
                                + " durable (each later synced_to is below its number). A power failure can leave such"
                                + " a log. If a later record does say so, ending there would silently lose acknowledged"
                                + " writes."),
                new CandidateAnswer(
                        EngineFixture.REFUSED,
                        "The file is damaged if a later record has a synced_to that is not below the number of the"
                                + " bad record: the bad record was on the disk before. Otherwise the store opens,"
                                + " because a power failure can leave the same bytes if a write was not fsynced. (For"
                                + " the very last record, the store cannot decide this. That is a known limit.)"),
                new CandidateAnswer(
                        MapWrites.holding(keys, values),
                        "If the store skipped a record, it would have later writes without an earlier one. P2 forbids"
                                + " that."),
                new CandidateAnswer(
                        MapWrites.holding(writes.keys(), believed),
                        "The payload has its own checksum. The store never returns a value whose checksum does not"
                                + " match."));
    }
}
