package kvstore.course.quiz;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import kvstore.CompactionStrategy;
import kvstore.compaction.CompactionPicker;
import kvstore.compaction.LeveledPicker;
import kvstore.compaction.Settings;
import kvstore.compaction.TieredPicker;
import kvstore.lab.Promise;
import kvstore.simulate.Amplification;
import kvstore.simulate.Distribution;
import kvstore.simulate.History;
import kvstore.simulate.Load;
import kvstore.simulate.Simulation;

/** Asks for the write amplification of a compaction strategy. */
final class AmplificationQuestion implements QuestionKind {
    private static final long MEMTABLE_BYTES = 64L << 10;
    private static final int VALUE_BYTES = 84;
    private static final int KEPT = 2;
    private static final Buckets FACTORS = new Buckets(
            List.of(1.005, 2.5, 4.5),
            List.of("once", "more than once, but less than 2.5 times", "2.5 to 4.5 times", "4.5 times or more"));

    @Override
    public String title() {
        return "how many times a byte is written";
    }

    @Override
    public Question draw(SplittableRandom random) {
        CompactionStrategy strategy =
                RandomChoices.one(List.of(CompactionStrategy.LEVELED, CompactionStrategy.TIERED), random);
        Distribution distribution = RandomChoices.one(List.of(Distribution.SEQUENTIAL, Distribution.UNIFORM), random);
        int writes = 10_000 * (2 + random.nextInt(4));
        int keys = distribution == Distribution.SEQUENTIAL
                ? writes
                : writes / RandomChoices.one(List.of(2, 5, 10), random);
        Load load = new Load(writes, keys, distribution, VALUE_BYTES, MEMTABLE_BYTES, random.nextInt(1_000_000));
        String order = distribution == Distribution.SEQUENTIAL
                ? "each key once, in ascending order"
                : keys + " different keys, in random order";
        return Question.choice(
                List.of("Compaction: " + strategy.name().toLowerCase(Locale.ROOT) + ". Memtables: 64 KiB. " + writes
                        + " entries of " + load.entryBytes() + " bytes are put: " + order
                        + ". The engine's own code chooses the compactions. After the last put, the"
                        + " compactions that wait for an idle moment run too."),
                "How many times was each byte written to a table, on average?",
                FACTORS.theories(
                        "A flush writes each byte once. Compaction can write it again. A table that overlaps no other"
                                + " table moves to the next level without being written, so with keys in order, leveled"
                                + " compaction adds nothing. If key ranges overlap, leveled compaction writes the"
                                + " tables that move down and the tables that they overlap, again and again."
                                + " Size-tiered compaction merges neighbouring tables of similar size. So it writes"
                                + " each byte about as often as the sizes can grow by a factor of four."),
                random,
                () -> simulated(load, strategy),
                AnswerExplanation.of(Promise.P13, Chapters.AMPLIFICATION));
    }

    private static Observation simulated(Load load, CompactionStrategy strategy) {
        Settings settings = Settings.forMemtable(load.memtableBytes());
        CompactionPicker picker =
                strategy == CompactionStrategy.LEVELED ? new LeveledPicker(settings) : new TieredPicker(settings);
        History history = new History(KEPT);
        Simulation.run(load, picker, history);
        Amplification stats = history.last().amplification();
        return new Observation(
                FACTORS.of(stats.writeAmplification()),
                List.of(String.format(
                        Locale.ROOT,
                        "at the end: each byte was written %.2f times; the disk has %.2f bytes for each live byte; a"
                                + " get may search %d %s",
                        stats.writeAmplification(),
                        stats.spaceAmplification(),
                        stats.readAmplification(),
                        stats.readAmplification() == 1 ? "table" : "tables")));
    }
}
