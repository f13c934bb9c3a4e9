package kvstore.course.compare.engines;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.course.compare.engines.TrendMetric.Count;
import kvstore.course.compare.engines.TrendMetric.Local;
import kvstore.bench.report.Estimate;

/**
 * What a contender gains and what it costs against its baseline, at the largest size. In each topic, the first criterion
 * that differs clearly decides, so no topic is both. Times never decide: one near any threshold would come and go
 * between two comparisons.
 */
record TradeOff(String title, List<Finding> findings) {
    static final String LEGEND =
            "A gain or cost is named if a count differs by at least 25 % at the largest size. Times"
                    + " vary between runs, and so decide none.";

    /** A get of a missing key that reads fewer files has met only a filter's false positives. */
    static final double FEW_FILES = 0.5;

    private static final double FACTOR = 1.25;

    /** @param evidence the contender's value and the baseline's, such as {@code 3 vs 18 tables (6×)} */
    record Finding(boolean gain, Topic topic, String evidence, Cause cause) {
        String kind() {
            return gain ? "gain" : "cost";
        }
    }

    /** @param minDifference smaller differences depend on where the last flush or compaction happened to end */
    private record Criterion(TrendMetric metric, String unit, double minDifference) {
        boolean favours(Estimate better, Estimate worse) {
            double low = better.value().doubleValue();
            double high = worse.value().doubleValue();
            return better.isBelow(worse) && high >= low * FACTOR && high - low > minDifference;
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
                case MEMORY -> List.of(new Criterion(Local.HEAP, "MB of heap", 0.3));
                case RECOVERY -> List.of(new Criterion(Count.RECOVERY_READS, "MB read", 1));
                case GETS ->
                    List.of(
                            new Criterion(Count.FILES_PER_GET, "files read", 0.5),
                            new Criterion(Count.FILES_PER_MISS, "files if missing", FEW_FILES),
                            new Criterion(Count.SEARCHED, "tables to search", 3));
                case SCANS -> List.of(new Criterion(Count.FILES_PER_SEEK, "files read", 3));
                case WRITES ->
                    List.of(new Criterion(Count.WRITTEN, "bytes/byte", 0), new Criterion(Count.FSYNCS, "fsyncs", 20));
                case SPACE -> List.of(new Criterion(Count.SPACE, "bytes/byte", 0));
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
                        title(pair, outcome.load()),
                        Stream.of(Topic.values())
                                .flatMap(topic -> finding(outcome, pair, topic).stream())
                                .sorted(Comparator.comparing(finding -> !finding.gain()))
                                .toList()))
                .toList();
    }

    /** No count shows the processor time of compression, which makes week 3 slower although it reads fewer files. */
    private static String title(Baselines.Pair pair, LoadSettings load) {
        String title = pair.contender().name() + " against " + pair.baseline().name();
        return pair.contender().engine().equals("simple-leveled")
                        && pair.baseline().week() < 3
                ? title + " (it compresses values by " + load.compressiblePercent() + " %, which slows puts and reads)"
                : title;
    }

    private static Optional<Finding> finding(ComparisonResult outcome, Baselines.Pair pair, Topic topic) {
        int size = outcome.load().sizes().size() - 1;
        for (Criterion criterion : topic.criteria()) {
            Optional<Estimate> own =
                    criterion.metric().estimate(outcome, pair.contender().name(), size);
            Optional<Estimate> base =
                    criterion.metric().estimate(outcome, pair.baseline().name(), size);
            if (own.isEmpty() || base.isEmpty()) {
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
