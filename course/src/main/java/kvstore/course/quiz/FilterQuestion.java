package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.WriteBatch;
import kvstore.files.ObservedDisk;
import kvstore.lab.Promise;

/** Asks how many gets of absent keys a Bloom filter lets through to the disk. */
final class FilterQuestion implements QuestionKind {
    private static final int KEYS = 2000;
    private static final int VALUE_BYTES = 100;

    /** Spreads consecutive gets over the blocks. */
    private static final int STRIDE = 617;

    private static final Buckets COUNTS =
            new Buckets(List.of(0.5, 50.5, 500.5), List.of("none", "1 to 50", "51 to 500", "almost all"));

    @Override
    public String title() {
        return "what a filter lets through";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int bits = RandomChoices.one(List.of(0, 6, 10), random);
        String run = Integer.toString(random.nextInt(1000));
        return Question.choice(
                List.of("Engine: week3, without a block cache. Its only table has " + KEYS + " keys, and "
                        + (bits == 0
                                ? "no filter."
                                : "a Bloom filter with " + bits + " bits for each key and 7 probes.")
                        + " A program gets " + KEYS + " absent keys, which lie between the table's keys."),
                "How many of these gets read a block from the disk?",
                COUNTS.theories(
                        "A filter lets an absent key through if all its 7 bits happen to be set. That share is (1 - e^(-7/b))^7 for b bits per key: 0.8 % for 10, and 7 % for 6. Without a filter, the index names a block for every key, and only the block shows that the key is absent."),
                random,
                () -> run(bits, run),
                AnswerExplanation.of(Promise.P13, Chapters.FILTERS));
    }

    private static Observation run(int bits, String run) throws IOException {
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK3, Durability.OS);
        ObservedDisk disk = new ObservedDisk(trial.disk());
        StoreOptions options = trial.options()
                .withDisk(disk)
                .withBlockCacheBytes(0)
                .withTables(TableOptions.DEFAULTS.withFilterBitsPerKey(bits));
        try (KeyValueStore store = trial.engine().open(EngineFixture.DIRECTORY, options)) {
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < KEYS; i++) {
                batch.put(EngineFixture.bytes(i + "-" + run), new byte[VALUE_BYTES]);
            }
            store.write(batch);
            store.flush();
            int through = 0;
            for (int i = 0; i < KEYS; i++) {
                long before = disk.counts().reads();
                store.get(EngineFixture.bytes(i * STRIDE % KEYS + "-" + run + "-absent"));
                through += disk.counts().reads() > before ? 1 : 0;
            }
            return new Observation(
                    COUNTS.of(through), List.of(through + " of " + KEYS + " gets have read from the disk"));
        }
    }
}
