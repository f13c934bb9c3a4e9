package kvstore.course.compare.engines;

import java.util.List;
import java.util.function.ToDoubleFunction;
import kvstore.course.compare.engines.ComparisonResult.Entrant;
import kvstore.course.compare.engines.ComparisonResult.Run;
import kvstore.course.compare.engines.TrendMetric.Count;
import kvstore.course.compare.engines.TrendMetric.Local;
import kvstore.bench.report.Sample;

/** The costs of a store after its last workload. Lower is better for all of them. */
enum StoreMetric {
    WRITE_AMPLIFICATION("write amplification"),
    READ_AMPLIFICATION("read amplification"),
    SPACE_AMPLIFICATION("space amplification"),
    DISK("disk, MB"),
    RECOVERY("recovery, ms"),
    LIVE_HEAP("live heap, MB");

    static final List<StoreMetric> AMPLIFICATIONS =
            List.of(WRITE_AMPLIFICATION, READ_AMPLIFICATION, SPACE_AMPLIFICATION);

    static final String LEGEND =
            "Measured after the last workload. Write amplification is bytes written per byte put, including the log;"
                    + " read amplification is"
                    + " the most tables that a get may search; space amplification is bytes on disk per live byte; heap is what"
                    + " the store retains after a garbage collection. Bytes exclude the log's preallocated space."
                    + " A dash means not reported.";

    private final String title;

    StoreMetric(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns the values of those runs in which the metric was measured. A metric that the summary shows too has the same values. */
    Sample sample(ComparisonResult outcome, String name) {
        Entrant entrant = outcome.entrant(name);
        return switch (this) {
            case WRITE_AMPLIFICATION -> Count.WRITTEN.atLargest(outcome, name);
            case READ_AMPLIFICATION -> ofRuns(outcome, name, found -> entrant.readAmplification(found.stats()));
            case SPACE_AMPLIFICATION -> Count.SPACE.atLargest(outcome, name);
            case DISK -> entrant.remote() ? Sample.of() : ofRuns(outcome, name, found -> found.usedDiskBytes() / 1e6);
            case RECOVERY -> Local.RECOVERY.atLargest(outcome, name);
            case LIVE_HEAP -> Local.HEAP.atLargest(outcome, name);
        };
    }

    private static Sample ofRuns(ComparisonResult outcome, String name, ToDoubleFunction<ProcessResults> value) {
        return Sample.ofMeasured(outcome.runsOf(name).stream().map(Run::found).mapToDouble(value));
    }

    /** Returns the median of the runs, or NaN if the metric was not measured. */
    double median(ComparisonResult outcome, String name) {
        return sample(outcome, name).median().orElse(Double.NaN);
    }

    String cell(ComparisonResult outcome, String name) {
        double median = median(outcome, name);
        return switch (this) {
            case READ_AMPLIFICATION, RECOVERY -> ReportLabels.whole(median);
            default -> ReportLabels.tenths(median);
        };
    }
}
