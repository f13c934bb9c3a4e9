package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kvstore.course.compare.engines.ComparisonResult.Run;
import kvstore.bench.report.Estimate;
import kvstore.bench.report.Sample;
import kvstore.bench.workload.Workload;

/**
 * A cost that is reported for each size of the store. Lower is better. A cost that was not measured is negative or NaN,
 * and so is missing from its sample.
 */
sealed interface TrendMetric {
    String title();

    /** Returns a contender's values at the size with this index. */
    Sample sample(ComparisonResult outcome, String name, int size);

    /** A number from the {@link Counts}, which repeats exactly. */
    enum Count implements TrendMetric {
        WRITTEN("bytes written per byte"),
        FSYNCS("fsyncs per 1000 writes"),
        SPACE("disk bytes per byte"),
        RECOVERY_READS("MB read by recovery"),
        SEARCHED("tables a get may search"),
        FILES_PER_GET("files read per get"),
        FILES_PER_MISS("files per missing get"),
        FILES_PER_SEEK("files read per seek"),
        TABLES_PER_GET("tables per get");

        private final String title;

        Count(String title) {
            this.title = title;
        }

        @Override
        public String title() {
            return title;
        }

        private double of(Counts counts) {
            return switch (this) {
                case WRITTEN -> counts.writtenPerByte();
                case FSYNCS -> 1e3 * counts.fsyncsPerWrite();
                case SPACE -> counts.diskPerByte();
                case RECOVERY_READS -> counts.recoveryReadBytes() / 1e6;
                case SEARCHED -> counts.searchedTables();
                case FILES_PER_GET -> counts.filesPerGet();
                case FILES_PER_MISS -> counts.filesPerMissingGet();
                case FILES_PER_SEEK -> counts.filesPerSeek();
                case TABLES_PER_GET -> counts.tablesPerGet();
            };
        }

        @Override
        public Sample sample(ComparisonResult outcome, String name, int size) {
            int keys = outcome.load().sizes().get(size);
            return Sample.ofMeasured(outcome.counts().stream()
                    .filter(counts -> counts.contender().equals(name) && counts.keys() == keys)
                    .mapToDouble(this::of));
        }
    }

    /** A measurement of each run that says nothing about a remote store. */
    enum Local implements TrendMetric {
        HEAP("live heap, MB"),
        RECOVERY("recovery, ms"),
        LOG("log to replay, MB");

        private final String title;

        Local(String title) {
            this.title = title;
        }

        @Override
        public String title() {
            return title;
        }

        private double of(Run run) {
            return switch (this) {
                case HEAP -> run.found().liveHeapBytes() / 1e6;
                case RECOVERY -> run.recovered().millis();
                case LOG -> run.found().stats().getOrDefault("log_size", -1L) / 1e6;
            };
        }

        @Override
        public Sample sample(ComparisonResult outcome, String name, int size) {
            return Sample.ofMeasured(outcome.runsOf(name).stream()
                    .filter(_ -> !outcome.entrant(name).remote())
                    .mapToDouble(run -> of(run.at(size))));
        }
    }

    /** The mean latency of a phase, which is the inverse of the throughput only for one thread. */
    record Time(String figure) implements TrendMetric {
        Time(Workload workload) {
            this(workload.id());
        }

        @Override
        public String title() {
            return switch (ReportLabels.workload(figure)) {
                case FILLRANDOM -> "put, µs";
                case READRANDOM -> "get, µs";
                case READMISSING -> "get missing key, µs";
                case SEEKRANDOM -> "seek, µs";
                case READSEQ -> "scan, ns per key";
                default -> (ReportLabels.isWriter(figure) ? "its writer" : figure) + ", µs";
            };
        }

        @Override
        public Sample sample(ComparisonResult outcome, String name, int size) {
            return Sample.ofMeasured(outcome.runsOf(name).stream()
                    .flatMap(run -> run.at(size).phase(figure).stream())
                    .mapToDouble(phase -> {
                        if (!phase.isTimedByOperation()) {
                            return 1e9 / phase.perSecond();
                        }
                        return outcome.load().threads() == 1
                                ? 1e6 / phase.perSecond()
                                : phase.nanos().getMean() / 1e3;
                    }));
        }
    }

    /** Returns the counts of the summary, which are taken alike for all engines. */
    static List<TrendMetric> counts() {
        return List.copyOf(EnumSet.range(Count.WRITTEN, Count.FILES_PER_SEEK));
    }

    /** Returns the metrics that vary between runs. */
    static List<TrendMetric> measurements(ComparisonResult outcome) {
        List<TrendMetric> metrics = new ArrayList<>(List.of(Local.HEAP));
        outcome.metrics().forEach(figure -> metrics.add(new Time(figure)));
        metrics.add(Local.RECOVERY);
        return metrics;
    }

    /** Returns whether some contender has a value above zero at the largest size. */
    default boolean isPresentIn(ComparisonResult outcome) {
        return outcome.names().stream()
                .anyMatch(name -> atLargest(outcome, name).max() > 0);
    }

    /** Returns the median at each size, or NaN where the metric was not measured. */
    default List<Double> trend(ComparisonResult outcome, String name) {
        return IntStream.range(0, outcome.load().sizes().size())
                .mapToObj(size -> sample(outcome, name, size).median().orElse(Double.NaN))
                .toList();
    }

    default Sample atLargest(ComparisonResult outcome, String name) {
        return sample(outcome, name, outcome.load().sizes().size() - 1);
    }

    /** Returns the value as it is printed, or empty if it was not measured. */
    default Optional<Estimate> estimate(ComparisonResult outcome, String name, int size) {
        Sample sample = sample(outcome, name, size);
        if (sample.size() == 0) {
            return Optional.empty();
        }
        return Optional.of(this instanceof Count ? Estimate.exact(sample.max()) : Estimate.of(sample));
    }
}
