package kvstore.bench.compare;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.bench.compare.ComparisonResult.Entrant;
import kvstore.bench.compare.ComparisonResult.Run;
import kvstore.bench.report.Sample;
import kvstore.bench.workload.Workload;

/**
 * The costs that the summary follows as the data grows. Lower is better. Times follow the counts that explain them.
 * Bytes exclude the log's preallocation, which depends on timing and dominates small stores.
 */
enum TrendMetric {
    HEAP("live heap, MB"),
    LOG("log to replay, MB"),
    RECOVERY("recovery, ms"),
    TABLES_PER_GET("tables per get"),
    GET("get, µs"),
    MISSING("get missing key, µs"),
    TABLES_PER_SEEK("tables per seek"),
    SEEK("seek, µs"),
    SCAN("scan, ns per key"),
    WRITTEN("bytes written per byte"),
    FSYNCS("fsyncs per 1000 writes"),
    PUT("put, µs"),
    SPACE("disk bytes per byte");

    private static final Set<TrendMetric> LOCAL_ONLY = Set.of(HEAP, LOG, RECOVERY, WRITTEN, FSYNCS, SPACE);

    private final String title;

    TrendMetric(String title) {
        this.title = title;
    }

    /** Returns the metrics that were measured for at least one contender. */
    static List<TrendMetric> measuredIn(ComparisonResult outcome) {
        return Stream.of(values())
                .filter(metric -> outcome.names().stream()
                        .anyMatch(name -> metric.atLargest(outcome, name).size() > 0))
                .toList();
    }

    String title() {
        return title;
    }

    /** Returns the median of the runs at each size, or NaN where the metric was not measured. */
    List<Double> trend(ComparisonResult outcome, String name) {
        return IntStream.range(0, outcome.load().sizes().size())
                .mapToObj(size -> sample(outcome, name, size).median().orElse(Double.NaN))
                .toList();
    }

    Sample atLargest(ComparisonResult outcome, String name) {
        return sample(outcome, name, outcome.load().sizes().size() - 1);
    }

    private Sample sample(ComparisonResult outcome, String name, int size) {
        return Sample.of(outcome.runsOf(name).stream()
                .mapToDouble(run -> value(
                        outcome.entrant(name), run.at(size), outcome.load().threads()))
                .filter(value -> Double.isFinite(value) && value >= 0)
                .toArray());
    }

    /** Returns a negative number or NaN if the metric was not measured. */
    private double value(Entrant entrant, Run run, int threads) {
        if (entrant.remote() && LOCAL_ONLY.contains(this)) {
            return Double.NaN;
        }
        ProcessResults found = run.found();
        RecoveryResult recovered = run.recovered();
        return switch (this) {
            case HEAP -> found.liveHeapBytes() / 1e6;
            case LOG -> found.stats().getOrDefault("log_size", -1L) / 1e6;
            case RECOVERY -> recovered.warmMillis() >= 0 ? recovered.warmMillis() : recovered.millis();
            case TABLES_PER_GET -> recovered.tablesPerGet();
            case GET -> micros(run, threads, Workload.READRANDOM);
            case MISSING -> micros(run, threads, Workload.READMISSING);
            case TABLES_PER_SEEK -> entrant.readAmplification(statsDuringSeeks(run));
            case SEEK -> micros(run, threads, Workload.SEEKRANDOM);
            case SCAN -> micros(run, 1, Workload.READSEQ) * 1e3;
            case WRITTEN -> (double) found.appendedBytes() / found.putBytes();
            case FSYNCS -> 1e3 * found.fsyncs() / found.writes();
            case PUT -> micros(run, threads, Workload.FILLRANDOM);
            case SPACE -> (double) found.usedDiskBytes() / found.liveBytes();
        };
    }

    private static Map<String, Long> statsDuringSeeks(Run run) {
        return run.phase(Workload.SEEKRANDOM.id())
                .map(WorkloadResult::after)
                .orElse(run.found().stats());
    }

    /** Returns the mean latency, which is the inverse of the throughput only for one thread. */
    private static double micros(Run run, int threads, Workload workload) {
        return run.phase(workload.id())
                .map(phase ->
                        threads == 1 ? 1e6 / phase.perSecond() : phase.nanos().getMean() / 1e3)
                .orElse(Double.NaN);
    }
}
