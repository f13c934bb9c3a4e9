package kvstore.lab.damage;

import java.io.IOException;
import java.util.stream.Stream;
import kvstore.StorageEngine;

/** Applies every kind of corruption to an engine's sample stores and classifies the result of each. */
public final class CorruptionLaboratory {
    private final StorageEngine engine;
    private final int scale;
    private final long seed;
    private final String only;
    private final int interval;

    /**
     * Creates a laboratory for one engine.
     *
     * @param scale approximate multiplier of file sizes; 1 gives files of a few kilobytes
     * @param seed seeds the random bytes that are appended
     * @param only restricts the run to corruptions whose description contains this text; empty for all
     * @param interval examines every n-th corruption only; the seed determines the first
     */
    public CorruptionLaboratory(StorageEngine engine, int scale, long seed, String only, int interval) {
        this.engine = engine;
        this.scale = scale;
        this.seed = seed;
        this.only = only;
        this.interval = interval;
    }

    public CorruptionReport run() throws IOException {
        CorruptionReport report = new CorruptionReport();
        long[] passed = {seed};
        for (SampleStore sample : new SampleStores(engine, scale).all()) {
            CorruptionCheck examination = new CorruptionCheck(sample);
            // Uses forEach: an iterator over nested streams would buffer all corrupted copies at once.
            Corruptions.of(sample, seed)
                    .filter(corruption ->
                            only.isEmpty() || describe(sample, corruption).contains(only))
                    .filter(corruption -> passed[0]++ % interval == 0)
                    .forEach(corruption -> report.add(sample, corruption, examine(examination, corruption)));
        }
        return report;
    }

    /** Returns the descriptions of all corruptions, such as {@code lsm closed: CUT wal.log to 17 bytes}. */
    public Stream<String> descriptions() throws IOException {
        return new SampleStores(engine, scale)
                .all().stream()
                        .flatMap(
                                sample -> Corruptions.of(sample, seed).map(corruption -> describe(sample, corruption)));
    }

    private static String describe(SampleStore sample, Corruption corruption) {
        return sample + ": " + corruption;
    }

    private static Finding examine(CorruptionCheck examination, Corruption corruption) {
        try {
            return examination.of(corruption);
        } catch (IOException e) {
            return Finding.broken("damage must be reported as such, and not as " + e);
        }
    }
}
