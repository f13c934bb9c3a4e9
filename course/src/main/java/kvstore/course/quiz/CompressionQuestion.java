package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;

/** Asks how much compression shrinks a table. */
final class CompressionQuestion implements QuestionKind {
    private static final int ENTRIES = 200;
    private static final int VALUE_BYTES = 200;
    private static final Buckets SIZES = new Buckets(
            List.of(0.25, 0.9),
            List.of("less than a quarter", "between a quarter and nine tenths", "about as large, or a little larger"));

    private enum Values {
        SAME("one letter, repeated"),
        DIGITS("random digits"),
        ANY("random bytes");

        private final String words;

        Values(String words) {
            this.words = words;
        }

        byte[] next(SplittableRandom random) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            for (int i = 0; i < value.length; i++) {
                value[i] = switch (this) {
                    case SAME -> 'x';
                    case DIGITS -> (byte) ('0' + Math.floorMod(value[i], 10));
                    case ANY -> value[i];
                };
            }
            return value;
        }
    }

    @Override
    public String title() {
        return "what compression saves";
    }

    @Override
    public Question draw(SplittableRandom random) {
        Values values = RandomChoices.one(List.of(Values.values()), random);
        long seed = random.nextLong();
        return Question.choice(
                List.of("Engine: week3. "
                        + ENTRIES
                        + " values of " + VALUE_BYTES + " bytes (" + values.words
                        + ") are put and compacted. With their keys, they have "
                        + bytesPut() + " bytes."),
                "How large is the table, compared with these bytes?",
                SIZES.theories(
                        "Deflate replaces bytes that occurred before with references, and stores frequent bytes with fewer bits: a random digit, one of ten, needs about half a byte. Nothing compresses random bytes. The table also has an index and checksums."),
                random,
                () -> compacted(values, seed),
                AnswerExplanation.of(Promise.P13, Chapters.BLOCKS));
    }

    private static long bytesPut() {
        return (long) ENTRIES * (VALUE_BYTES + key(0).length);
    }

    private static byte[] key(int number) {
        return EngineFixture.bytes(String.format(Locale.ROOT, "key-%06d", number));
    }

    private static Observation compacted(Values values, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        try (KeyValueStore store =
                EngineFixture.of(EngineFixture.WEEK3, Durability.OS).open()) {
            for (int i = 0; i < ENTRIES; i++) {
                store.put(key(i), values.next(random));
            }
            store.compact(KeyRange.all());
            long bytes = store.stats().value("table_size").orElseThrow();
            double share = (double) bytes / bytesPut();
            return new Observation(
                    SIZES.of(share),
                    List.of(String.format(
                            Locale.ROOT, "compacted; table_size: %d bytes, %.0f percent", bytes, 100 * share)));
        }
    }
}
