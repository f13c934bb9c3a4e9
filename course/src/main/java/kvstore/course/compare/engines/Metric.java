package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import kvstore.bench.report.Estimate;
import kvstore.bench.report.Sample;
import kvstore.bench.workload.Workload;
import kvstore.course.compare.engines.ComparisonResult.Run;
import kvstore.course.compare.findings.Threshold;

/** A quantity that a comparison reports. Every table, finding and plot takes its values from here. */
sealed interface Metric {
    String title();

    String unit();

    Threshold threshold();

    /** Returns a contender's values at the size with this index. Negative values and NaN stand for "not measured". */
    DoubleStream values(ComparisonResult outcome, String name, int size);

    /** Returns the counts that can explain a difference in this quantity. */
    default List<Count> explanations() {
        return List.of();
    }

    /** A number from an untimed run. Those before {@link #FSYNCS} are outcomes, and the others only explain them. */
    enum Count implements Metric {
        WRITTEN("write amplification", "", 0),
        SPACE("space amplification", "", 0),
        CAPACITY("largest data set", "MB", 0),
        LOST("lost in power cut", "% of puts", 0),
        FSYNCS("fsyncs", "per 1,000 writes", 500),
        COMPRESSED("compressed to", "%", 0),
        RECOVERY_READS("recovery reads", "MB", 1),
        FILES_PER_HOT_GET("hot get reads", "files", 0.5),
        FILES_PER_GET("cold get reads", "files", 0.5),
        FILES_PER_MISS("missing key reads", "files", 0.5),
        FILES_PER_SEEK("seek reads", "files", 1),
        SEARCHED("a get may search", "tables", 3),
        TABLES_PER_GET("a get searches", "tables", 0.5);

        private final String title;
        private final String unit;
        private final double minDifference;

        Count(String title, String unit, double minDifference) {
            this.title = title;
            this.unit = unit;
            this.minDifference = minDifference;
        }

        @Override
        public String title() {
            return title;
        }

        @Override
        public String unit() {
            return unit;
        }

        @Override
        public Threshold threshold() {
            return Threshold.ofCount(minDifference);
        }

        @Override
        public List<Count> explanations() {
            return this == WRITTEN || this == SPACE ? List.of(COMPRESSED) : List.of();
        }

        /** Returns the count as it follows a finding, such as {@code 2.2 vs 16.8 files read}. */
        String explanation(String values) {
            return switch (this) {
                case COMPRESSED -> title + " " + values + " " + unit;
                case FSYNCS -> values + " fsyncs/1,000";
                default -> values + " " + unit + " read";
            };
        }

        @Override
        public DoubleStream values(ComparisonResult outcome, String name, int size) {
            int keys = outcome.load().sizes().get(size);
            return outcome.counts().stream()
                    .filter(counts -> counts.contender().equals(name) && counts.keys() == keys)
                    .mapToDouble(counts -> switch (this) {
                        case WRITTEN -> counts.writtenPerByte();
                        case SPACE -> counts.diskPerByte();
                        case CAPACITY -> outcome.storedMegabytes().getOrDefault(name, -1);
                        case LOST -> counts.lostPercent();
                        case FSYNCS -> 1e3 * counts.fsyncsPerWrite();
                        case COMPRESSED -> Math.rint(100 * Math.min(1, counts.filledPerByte()));
                        case RECOVERY_READS -> counts.recoveryReadBytes() / 1e6;
                        case FILES_PER_HOT_GET -> counts.filesPerHotGet();
                        case FILES_PER_GET -> counts.filesPerGet();
                        case FILES_PER_MISS -> counts.filesPerMissingGet();
                        case FILES_PER_SEEK -> counts.filesPerSeek();
                        case SEARCHED -> counts.searchedTables();
                        case TABLES_PER_GET -> counts.tablesPerGet();
                    });
        }
    }

    /** A measurement that each run makes once, and that says nothing about a remote store. */
    enum OfRun implements Metric {
        HEAP("live heap", "MB"),
        LONGEST_PUT("longest put", "ms"),
        COLD_GET("cold get", "µs"),
        RECOVERY("recovery", "ms");

        /** A heap varies this much with the fill of the memtable. */
        private static final double NOTICED_MB = 0.3;

        /** A garbage collection or a single fsync can take this long. */
        private static final double NOTICED_MILLIS = 10;

        private final String title;
        private final String unit;

        OfRun(String title, String unit) {
            this.title = title;
            this.unit = unit;
        }

        @Override
        public String title() {
            return title;
        }

        @Override
        public String unit() {
            return unit;
        }

        @Override
        public Threshold threshold() {
            return switch (this) {
                case HEAP -> Threshold.ofCount(NOTICED_MB);
                case COLD_GET -> Threshold.ofTime(0);
                case LONGEST_PUT -> Threshold.ofSteadyTime(NOTICED_MILLIS);
                case RECOVERY -> Threshold.ofTime(NOTICED_MILLIS);
            };
        }

        @Override
        public List<Count> explanations() {
            return switch (this) {
                case COLD_GET -> List.of(Count.FILES_PER_GET);
                case RECOVERY -> List.of(Count.RECOVERY_READS);
                case HEAP, LONGEST_PUT -> List.of();
            };
        }

        @Override
        public DoubleStream values(ComparisonResult outcome, String name, int size) {
            return outcome.runsOf(name).stream()
                    .filter(_ -> !outcome.entrant(name).remote())
                    .map(run -> run.at(size))
                    .mapToDouble(run -> switch (this) {
                        case HEAP -> run.found().liveHeapBytes() / 1e6;
                        case LONGEST_PUT -> run.longestPutMillis();
                        case COLD_GET -> run.recovered().coldGetMicros();
                        case RECOVERY -> run.recovered().millis();
                    });
        }
    }

    /** The mean latency in one or more phases. It is the inverse of the throughput only for one thread. */
    record Time(String title, List<String> figures) implements Metric {
        static final Time PUT = new Time("put", List.of(Workload.FILLRANDOM.id(), Workload.OVERWRITE.id()));
        static final Time HOT_GET = new Time("hot get", List.of(Workload.READRANDOM.id()));
        static final Time MISSING_GET = new Time("get of missing key", List.of(Workload.READMISSING.id()));
        static final Time SEEK = new Time("seek", List.of(Workload.SEEKRANDOM.id()));
        static final Time SCAN = new Time("scan", List.of(Workload.READSEQ.id()));
        static final Time SYNCED_PUT = new Time("put with fsync", List.of(Workload.FILLSYNC.id()));

        static Time of(String figure) {
            return Stream.of(PUT, SYNCED_PUT, HOT_GET, MISSING_GET, SEEK, SCAN)
                    .filter(time -> time.figures.contains(figure))
                    .findFirst()
                    .orElseGet(() ->
                            new Time(ReportLabels.isWriter(figure) ? "put beside readers" : figure, List.of(figure)));
        }

        @Override
        public String unit() {
            return equals(SCAN) ? "ns per key" : "µs";
        }

        @Override
        public Threshold threshold() {
            return Threshold.ofSteadyTime(0);
        }

        @Override
        public List<Count> explanations() {
            return switch (ReportLabels.workload(figures.getFirst())) {
                case FILLRANDOM -> List.of(Count.FSYNCS);
                case READRANDOM -> List.of(Count.FILES_PER_HOT_GET);
                case READMISSING -> List.of(Count.FILES_PER_MISS);
                case SEEKRANDOM -> List.of(Count.FILES_PER_SEEK);
                default -> List.of();
            };
        }

        @Override
        public DoubleStream values(ComparisonResult outcome, String name, int size) {
            return outcome.runsOf(name).stream()
                    .filter(_ -> !equals(SYNCED_PUT) || !outcome.entrant(name).remote()) // its server may not fsync
                    .mapToDouble(run -> mean(run.at(size), outcome.load().threads()));
        }

        private double mean(Run run, int threads) {
            return figures.stream()
                    .flatMap(figure -> run.phase(figure).stream())
                    .mapToDouble(phase -> {
                        if (!phase.isTimedByOperation()) {
                            return 1e9 / phase.perSecond();
                        }
                        if (equals(SYNCED_PUT)) { // of its few fsyncs, the first also pays for other files' changes
                            return phase.nanos().getValueAtPercentile(50) / 1e3;
                        }
                        return threads == 1
                                ? 1e6 / phase.perSecond()
                                : phase.nanos().getMean() / 1e3;
                    })
                    .average()
                    .orElse(Double.NaN);
        }
    }

    /** Returns the counted outcomes that were asked for. */
    static List<Metric> counted(ComparisonResult outcome) {
        List<Metric> metrics = new ArrayList<>(List.of(Count.WRITTEN, Count.SPACE));
        addIf(outcome, Probe.FILLHEAP, Count.CAPACITY, metrics);
        addIf(outcome, Probe.POWERCUT, Count.LOST, metrics);
        return metrics;
    }

    /** Returns the outcomes that vary between runs. */
    static List<Metric> measured(ComparisonResult outcome) {
        List<Metric> metrics = new ArrayList<>(List.of(OfRun.HEAP));
        List<Time> times = outcome.metrics().stream().map(Time::of).distinct().toList();
        List<Time> puts =
                Stream.of(Time.PUT, Time.SYNCED_PUT).filter(times::contains).toList();
        metrics.addAll(puts);
        addIf(outcome, Probe.BURST, OfRun.LONGEST_PUT, metrics);
        addIf(outcome, Probe.READCOLD, OfRun.COLD_GET, metrics);
        times.stream().filter(time -> !puts.contains(time)).forEach(metrics::add);
        metrics.add(OfRun.RECOVERY);
        return metrics;
    }

    /** Returns all quantities that can be a finding. */
    static List<Metric> outcomes(ComparisonResult outcome) {
        return Stream.concat(counted(outcome).stream(), measured(outcome).stream())
                .toList();
    }

    /** Returns the counts that only explain findings, without those that no contender has. */
    static List<Metric> explaining(ComparisonResult outcome) {
        return Stream.of(Count.values())
                .<Metric>map(count -> count)
                .dropWhile(count -> count != Count.FSYNCS)
                .filter(count -> outcome.names().stream()
                        .anyMatch(name ->
                                !count.rounds(outcome, name, outcome.largest()).isEmpty()))
                .toList();
    }

    private static void addIf(ComparisonResult outcome, Probe probe, Metric metric, List<Metric> metrics) {
        if (outcome.load().probes().contains(probe)) {
            metrics.add(metric);
        }
    }

    /** Returns the label of a table row, such as {@code seek, µs}. */
    default String label() {
        return unit().isEmpty() ? title() : title() + ", " + unit();
    }

    /** Returns one value per run, in their order. A count has only one. */
    default List<Double> rounds(ComparisonResult outcome, String name, int size) {
        return values(outcome, name, size)
                .filter(value -> Double.isFinite(value) && value >= 0)
                .boxed()
                .toList();
    }

    default Sample sample(ComparisonResult outcome, String name, int size) {
        return Sample.ofMeasured(values(outcome, name, size));
    }

    /** Returns the value as it is printed, or empty if it was not measured. */
    default Optional<Estimate> estimate(ComparisonResult outcome, String name, int size) {
        Sample sample = sample(outcome, name, size);
        if (sample.size() == 0) {
            return Optional.empty();
        }
        return Optional.of(this instanceof Count ? Estimate.exact(sample.max()) : Estimate.of(sample));
    }

    /** Returns whether a value is only the point at which the measurement stops. */
    default boolean isLowerBound(Estimate estimate, LoadSettings load) {
        return this == Count.CAPACITY && estimate.value().intValue() >= HeapProbe.limit(load);
    }

    /** Returns the text of a table cell. */
    default String cell(ComparisonResult outcome, String name, int size) {
        return estimate(outcome, name, size)
                .map(estimate -> estimate + (isLowerBound(estimate, outcome.load()) ? "+" : ""))
                .orElse("–");
    }
}
