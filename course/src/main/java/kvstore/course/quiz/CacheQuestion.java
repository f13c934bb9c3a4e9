package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.explain.Figure;
import kvstore.explain.Trace;
import kvstore.lab.Promise;

/** Asks how many blocks a sequence of gets reads, with or without a block cache. */
final class CacheQuestion implements QuestionKind {
    private static final int ENTRIES = 24;
    private static final int VALUE_BYTES = 900;

    @Override
    public String title() {
        return "blocks and their cache";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        boolean cached = random.nextInt(4) > 0;
        List<String> some = IntStream.range(0, 3)
                .mapToObj(i -> key(random.nextInt(ENTRIES)))
                .toList();
        List<String> gets = IntStream.range(0, 4 + random.nextInt(3))
                .mapToObj(i -> RandomChoices.one(some, random))
                .toList();
        long seed = random.nextLong();
        EngineFixture trial = written(seed, cached);

        List<String> state = new ArrayList<>();
        state.add("Engine: leveled. The store was just opened, "
                + (cached ? "with a cache of 256 MiB" : "without a cache (--cache-size 0)") + ". " + ENTRIES
                + " entries are in one table. The index of the table says where a key can be:");
        List<Long> blocks = new ArrayList<>();
        for (String key : gets.stream().distinct().sorted().toList()) {
            long block = blockOf(trial, key);
            state.add("  " + key + " can be in block " + block);
        }
        for (String key : gets) {
            blocks.add(blockOf(trial, key));
        }
        state.add("The program gets these keys, one after the other: " + String.join(" ", gets) + ".");
        long distinct = blocks.stream().distinct().count();
        long keys = gets.stream().distinct().count();
        return Question.number(
                state,
                "How many blocks are read from the file?",
                List.of(
                        cached
                                ? new CandidateAnswer(
                                        String.valueOf(distinct),
                                        "Each block is read once, when it is first needed. It is checked and"
                                                + " decompressed, and then stays in the cache with all of its keys.")
                                : new CandidateAnswer(
                                        String.valueOf(gets.size()),
                                        "Without a cache, each get reads, checks and decompresses the block that the"
                                                + " index names, and does not keep it. (The operating system may have"
                                                + " the bytes in its page cache, but the store still reads them.)"),
                        new CandidateAnswer(
                                String.valueOf(gets.size()),
                                "One read for each get: that would be right without a" + " cache."),
                        new CandidateAnswer(
                                String.valueOf(distinct),
                                "One read for each block: that would be right with a cache, which keeps the blocks."),
                        new CandidateAnswer(
                                String.valueOf(keys),
                                "One read for each key: but the store reads whole blocks, and neighbouring keys share"
                                        + " a block."),
                        new CandidateAnswer(
                                "0",
                                "A table that was just opened has its index and filter in memory, but none of its"
                                        + " blocks.")),
                () -> got(trial, gets),
                AnswerExplanation.of(Promise.P13, Chapters.BLOCKS));
    }

    private static String key(int number) {
        return String.format(Locale.ROOT, "key-%02d", number);
    }

    /** Writes and closes a store. The values are incompressible, so that the table has several blocks. */
    private static EngineFixture written(long seed, boolean cached) throws IOException {
        EngineFixture trial = EngineFixture.of("leveled", Durability.OS);
        SplittableRandom random = new SplittableRandom(seed);
        try (KeyValueStore store = trial.open()) {
            for (int i = 0; i < ENTRIES; i++) {
                byte[] value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                store.put(EngineFixture.bytes(key(i)), value);
            }
            store.flush();
        }
        StoreOptions options = trial.options();
        return trial.with(cached ? options : options.withBlockCacheBytes(0));
    }

    private static long blockOf(EngineFixture trial, String key) throws IOException {
        try (KeyValueStore store = trial.fresh().open()) {
            Trace trace = new Trace();
            store.get(EngineFixture.bytes(key), trace);
            return trace.explanation().steps().stream()
                    .map(step -> step.count(Figure.BLOCK))
                    .filter(OptionalLong::isPresent)
                    .mapToLong(OptionalLong::getAsLong)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static Observation got(EngineFixture trial, List<String> gets) throws IOException {
        List<String> description = new ArrayList<>();
        long sum = 0;
        try (KeyValueStore store = trial.fresh().open()) {
            for (String key : gets) {
                Trace trace = new Trace();
                store.get(EngineFixture.bytes(key), trace);
                long read = trace.explanation().sum(Figure.BLOCKS_READ);
                description.add("get " + key + ": " + read + " read, "
                        + trace.explanation().sum(Figure.BLOCKS_CACHED) + " from the cache");
                sum += read;
            }
        }
        return new Observation(String.valueOf(sum), description);
    }
}
