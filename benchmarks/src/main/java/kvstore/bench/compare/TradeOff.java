package kvstore.bench.compare;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.bench.compare.TrendMetric.Count;
import kvstore.bench.compare.TrendMetric.Local;
import kvstore.bench.compare.TrendMetric.Time;
import kvstore.bench.report.Estimate;
import kvstore.bench.workload.Workload;

/**
 * What a contender gains and what it costs against its baseline, at the largest size. In each topic, the first criterion
 * that differs clearly decides, so no topic is both. Counts come first, because they do not depend on the machine's load.
 */
record TradeOff(String title, List<Finding> findings) {
    static final String LEGEND = "A gain or cost is named if a count differs by at least 25 % at the largest size, or"
            + " else if a time differs at least twofold and the intervals do not overlap.";

    private static final double COUNT_FACTOR = 1.25;
    private static final double TIME_FACTOR = 2;

    /** @param evidence the contender's value and the baseline's, such as {@code 3 vs 18 tables (6×)} */
    record Finding(boolean gain, Topic topic, String evidence, Cause cause) {
        String kind() {
            return gain ? "gain" : "cost";
        }
    }

    /** @param minDifference smaller differences depend on where the last flush or compaction happened to end */
    private record Criterion(TrendMetric metric, String unit, double factor, double minDifference) {
        static Criterion count(TrendMetric metric, String unit, double minDifference) {
            return new Criterion(metric, unit, COUNT_FACTOR, minDifference);
        }

        static Criterion time(Workload workload, String unit) {
            return new Criterion(new Time(workload), unit, TIME_FACTOR, 0);
        }

        boolean favours(Estimate better, Estimate worse) {
            double low = better.value().doubleValue();
            double high = worse.value().doubleValue();
            return better.isBelow(worse) && high >= low * factor && high - low > minDifference;
        }
    }

    enum Topic {
        MEMORY,
        RECOVERY,
        GETS,
        SCANS,
        WRITES,
        SPACE;

        private List<Criterion> criteria() {
            return switch (this) {
                case MEMORY -> List.of(Criterion.count(Local.HEAP, "MB of heap", 1));
                case RECOVERY ->
                    List.of(
                            Criterion.count(Count.RECOVERY_READS, "MB read", 1),
                            new Criterion(Local.RECOVERY, "ms", TIME_FACTOR, 100));
                case GETS ->
                    List.of(
                            Criterion.count(Count.FILES_PER_GET, "files read", 0.5),
                            Criterion.count(Count.FILES_PER_MISS, "files if missing", 0.5),
                            Criterion.count(Count.SEARCHED, "tables to search", 3),
                            Criterion.time(Workload.READRANDOM, "µs"),
                            Criterion.time(Workload.READMISSING, "µs if missing"));
                case SCANS ->
                    List.of(
                            Criterion.count(Count.FILES_PER_SEEK, "files read", 3),
                            Criterion.time(Workload.SEEKRANDOM, "µs"),
                            Criterion.time(Workload.READSEQ, "ns per key"));
                case WRITES ->
                    List.of(
                            Criterion.count(Count.WRITTEN, "bytes/byte", 0),
                            Criterion.count(Count.FSYNCS, "fsyncs", 50),
                            Criterion.time(Workload.FILLRANDOM, "µs"));
                case SPACE -> List.of(Criterion.count(Count.SPACE, "bytes/byte", 0));
            };
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Compares each contender with its {@link Baselines}. The gains come first. */
    static List<TradeOff> of(ComparisonResult outcome) {
        return Baselines.of(outcome.names().stream().map(outcome::entrant).toList()).stream()
                .map(pair -> new TradeOff(
                        pair.contender().name() + " against " + pair.baseline().name(),
                        Stream.of(Topic.values())
                                .flatMap(topic -> finding(outcome, pair, topic).stream())
                                .sorted(Comparator.comparing(finding -> !finding.gain()))
                                .toList()))
                .toList();
    }

    private static Optional<Finding> finding(ComparisonResult outcome, Baselines.Pair pair, Topic topic) {
        int size = outcome.load().sizes().size() - 1;
        for (Criterion criterion : topic.criteria()) {
            Optional<Estimate> own =
                    criterion.metric().estimate(outcome, pair.contender().name(), size);
            Optional<Estimate> base =
                    criterion.metric().estimate(outcome, pair.baseline().name(), size);
            boolean tooFewRuns = criterion.factor() == TIME_FACTOR && outcome.runs() < ReliabilityWarnings.ENOUGH_RUNS;
            if (own.isEmpty() || base.isEmpty() || tooFewRuns) {
                continue;
            }
            boolean gain = criterion.favours(own.get(), base.get());
            if (gain || criterion.favours(base.get(), own.get())) {
                Optional<String> ratio =
                        gain ? base.get().times(own.get()) : own.get().times(base.get());
                String evidence = own.get().digits() + " vs " + base.get().digits() + " " + criterion.unit()
                        + ratio.map(times -> " (" + times + ")").orElse("");
                return Optional.of(new Finding(gain, topic, evidence, Cause.of(pair, topic, criterion.metric(), gain)));
            }
        }
        return Optional.empty();
    }
}
