package kvstore.lab.experiments;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import kvstore.StorageEngine;
import kvstore.lab.BrokenPromise;
import kvstore.lab.Promise;

/** The short experiments that check an engine's guarantees. */
@SuppressWarnings("ImmutableEnumChecker") // the trials are stateless method references
public enum SmallExperiment {
    POWER_CUTS(
            "power-cuts",
            "states",
            "a power loss or a kill at any operation, and again after the recovery",
            PowerCuts::run),
    MERGE_CUTS("merge-cuts", "states", "a power loss or a kill while tables are merged", PowerCuts::runWithMerges),
    FAILURES("failures", "failures", "a file operation fails, once or from then on", FailingOperations::run),
    DAMAGE(
            "damage",
            "damages",
            "a bit is flipped, a file is missing, or a file is replaced by another one",
            CorruptionSample::run),
    MODEL("model", "steps", "random operations on the store and on a map must give the same answers", ModelRun::run),
    MERGES(
            "merges",
            "steps",
            "random operations on more keys than fit into one table, while tables are merged",
            MergeRun::run),
    PAUSED_FLUSH("paused-flush", "moments", "reads and syncs while background work is paused", PausedFlush::run),
    CLOSING("closing", "states", "the store is closed, and then loses power", CloseDurability::run),
    INTERRUPTS("interrupts", "calls", "a caller's thread is interrupted", Interrupts::run),
    INTERVAL("interval", "waits", "in mode INTERVAL the log is fsynced in the background", IntervalFsyncs::run),
    READERS("readers", "snapshots", "readers read while batches are written", ReadersBesideWriter::run),
    TRANSACTIONS(
            "transactions",
            "transactions",
            "concurrent transactions must be strictly serializable, also across power losses",
            TransactionRun::run);

    private final String title;
    private final String unit;
    private final String description;
    private final ExperimentBody trial;

    SmallExperiment(String title, String unit, String description, ExperimentBody trial) {
        this.title = title;
        this.unit = unit;
        this.description = description;
        this.trial = trial;
    }

    /** Returns the experiment with the given title. */
    public static SmallExperiment named(String title) {
        return Arrays.stream(values())
                .filter(experiment -> experiment.title.equals(title))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no such experiment: experiment=" + title
                        + "; there are "
                        + Arrays.stream(values()).map(SmallExperiment::title).collect(Collectors.joining(", "))));
    }

    /** Returns the experiment's name, such as {@code power-cuts}. */
    public String title() {
        return title;
    }

    /** Returns the unit of the cases counted, such as {@code states}. */
    public String unit() {
        return unit;
    }

    /** Returns a one-line description. */
    public String description() {
        return description;
    }

    /** Runs the experiment on an engine, stopping at the first violation. */
    public ExperimentResult on(StorageEngine engine, long seed) {
        long started = System.nanoTime();
        CheckCounts tally = new CheckCounts();
        Optional<BrokenPromise> broken = Optional.empty();
        boolean failedByItself = false;
        try {
            trial.run(engine, seed, tally);
        } catch (BrokenPromise e) {
            broken = Optional.of(e);
        } catch (IOException | RuntimeException e) {
            failedByItself = true;
            broken = Optional.of(
                    new BrokenPromise(Promise.P13, "an operation failed though nothing had gone wrong: " + e, e));
        }
        return new ExperimentResult(
                broken, failedByItself, tally.count(), Duration.ofNanos(System.nanoTime() - started));
    }
}
