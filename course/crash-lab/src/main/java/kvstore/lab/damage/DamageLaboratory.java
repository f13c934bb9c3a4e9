package kvstore.lab.damage;

import java.io.IOException;
import java.util.stream.Stream;
import kvstore.StorageEngine;

/** Applies every kind of corruption to an engine's sample stores and classifies the result of each. */
public final class DamageLaboratory {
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
    public DamageLaboratory(StorageEngine engine, int scale, long seed, String only, int interval) {
        this.engine = engine;
        this.scale = scale;
        this.seed = seed;
        this.only = only;
        this.interval = interval;
    }

    public DamageReport run() throws IOException {
        DamageReport report = new DamageReport();
        long[] passed = {seed};
        for (SampleStore specimen : new SampleStores(engine, scale).all()) {
            DamageCheck examination = new DamageCheck(specimen);
            // Uses forEach: an iterator over nested streams would buffer all corrupted copies at once.
            Corruptions.of(specimen, seed)
                    .filter(injury ->
                            only.isEmpty() || describe(specimen, injury).contains(only))
                    .filter(injury -> passed[0]++ % interval == 0)
                    .forEach(injury -> report.add(specimen, injury, examine(examination, injury)));
        }
        return report;
    }

    /** Returns the descriptions of all corruptions, such as {@code lsm closed: CUT wal.log to 17 bytes}. */
    public Stream<String> descriptions() throws IOException {
        return new SampleStores(engine, scale)
                .all().stream()
                        .flatMap(specimen -> Corruptions.of(specimen, seed).map(injury -> describe(specimen, injury)));
    }

    private static String describe(SampleStore specimen, Corruption injury) {
        return specimen + ": " + injury;
    }

    private static Finding examine(DamageCheck examination, Corruption injury) {
        try {
            return examination.of(injury);
        } catch (IOException e) {
            return Finding.broken("damage must be reported as such, and not as " + e);
        }
    }
}
