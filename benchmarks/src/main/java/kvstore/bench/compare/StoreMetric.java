package kvstore.bench.compare;

import java.util.List;
import kvstore.bench.compare.ComparisonResult.Entrant;
import kvstore.bench.compare.ComparisonResult.Run;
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
            "Measured after the last workload. Write amplification is bytes written per byte put, including the log and its"
                    + " preallocation (which the summary omits); read amplification is"
                    + " the most tables that a get may search; space amplification is bytes on disk per live byte; heap is what"
                    + " the store retains after a garbage collection. A dash means not reported.";

    private final String title;

    StoreMetric(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns the values of those runs in which the metric was measured. */
    Sample sample(ComparisonResult outcome, String name) {
        return Sample.of(outcome.runsOf(name).stream()
                .mapToDouble(run -> value(outcome.entrant(name), run))
                .filter(Double::isFinite)
                .toArray());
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

    private double value(Entrant entrant, Run run) {
        if (entrant.remote() && this != READ_AMPLIFICATION) {
            return Double.NaN; // the measured process and directory are the client's
        }
        ProcessResults found = run.found();
        return switch (this) {
            case WRITE_AMPLIFICATION -> ifCounted((double) found.writtenBytes()) / found.putBytes();
            case READ_AMPLIFICATION -> entrant.readAmplification(found.stats());
            case SPACE_AMPLIFICATION -> (double) found.diskBytes() / found.liveBytes();
            case DISK -> found.diskBytes() / 1e6;
            case RECOVERY -> run.recovered().millis();
            case LIVE_HEAP -> found.liveHeapBytes() / 1e6;
        };
    }

    /** Only Linux has this counter, and it does not count writes to a tmpfs. */
    private static double ifCounted(double bytes) {
        return bytes > 0 ? bytes : Double.NaN;
    }
}
