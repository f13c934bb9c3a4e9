package kvstore.bench.compare;

import java.util.List;
import java.util.Optional;
import kvstore.bench.report.Sample;

/**
 * What a contender gains and what it costs against its baseline, at the largest size. A cost is the baseline's gain, so
 * both follow the same rule. Counts decide first, because they barely depend on the machine's load. A time decides only
 * by a margin that noise rarely reaches.
 */
record TradeOff(String title, List<Finding> gains, List<Finding> costs) {
    static final String LEGEND =
            "A gain or cost is named if a count differs by at least 25 % at the largest size, or else"
                    + " if a time differs at least threefold in all runs.";

    private static final double COUNT_FACTOR = 1.25;
    private static final double TIME_FACTOR = 3;

    /** @param evidence the contender's value and the baseline's, such as {@code 1.0 vs 18 tables} */
    record Finding(String topic, String evidence) {
        String text() {
            return topic + " (" + evidence + ")";
        }
    }

    /** @param minDifference smaller differences depend on where the last flush or compaction happened to end */
    private record Criterion(TrendMetric metric, String unit, boolean timed, double minDifference) {
        boolean favours(Sample better, Sample worse) {
            if (better.size() == 0 || worse.size() == 0) {
                return false;
            }
            double low = timed ? better.max() : better.median().orElseThrow();
            double high = timed ? worse.min() : worse.median().orElseThrow();
            return high >= low * (timed ? TIME_FACTOR : COUNT_FACTOR) && high - low > minDifference;
        }
    }

    private record Topic(String name, List<Criterion> criteria) {}

    private static final List<Topic> TOPICS = List.of(
            topic("memory", count(TrendMetric.HEAP, "MB", 1)),
            topic(
                    "recovery",
                    count(TrendMetric.LOG, "MB of log", 1),
                    new Criterion(TrendMetric.RECOVERY, "ms", true, 200)),
            topic(
                    "gets",
                    count(TrendMetric.TABLES_PER_GET, "tables", 0.5),
                    time(TrendMetric.GET, "µs"),
                    time(TrendMetric.MISSING, "µs if missing")),
            topic(
                    "scans",
                    count(TrendMetric.TABLES_PER_SEEK, "tables", 3),
                    time(TrendMetric.SEEK, "µs"),
                    time(TrendMetric.SCAN, "ns")),
            topic(
                    "writes",
                    count(TrendMetric.WRITTEN, "bytes/byte", 0),
                    count(TrendMetric.FSYNCS, "fsyncs", 0.5),
                    time(TrendMetric.PUT, "µs")),
            topic("disk space", count(TrendMetric.SPACE, "bytes/byte", 0)));

    /** Compares each contender with its {@link Baselines}. */
    static List<TradeOff> of(ComparisonResult outcome) {
        return Baselines.of(outcome.names().stream().map(outcome::entrant).toList()).stream()
                .map(pair -> new TradeOff(title(pair), findings(outcome, pair, true), findings(outcome, pair, false)))
                .toList();
    }

    private static String title(Baselines.Pair pair) {
        boolean laterWeek = pair.contender().week() > pair.baseline().week()
                && !pair.contender().remote();
        return (laterWeek ? "Week " + pair.contender().week() + ": " : "")
                + pair.contender().name() + " vs " + pair.baseline().name();
    }

    private static List<Finding> findings(ComparisonResult outcome, Baselines.Pair pair, boolean gains) {
        return TOPICS.stream()
                .flatMap(topic -> finding(outcome, pair, topic, gains).stream())
                .toList();
    }

    private static Optional<Finding> finding(ComparisonResult outcome, Baselines.Pair pair, Topic topic, boolean gain) {
        for (Criterion criterion : topic.criteria()) {
            Sample own = criterion.metric().atLargest(outcome, pair.contender().name());
            Sample base = criterion.metric().atLargest(outcome, pair.baseline().name());
            if (gain ? criterion.favours(own, base) : criterion.favours(base, own)) {
                return Optional.of(
                        new Finding(topic.name(), median(own) + " vs " + median(base) + " " + criterion.unit()));
            }
        }
        return Optional.empty();
    }

    /** Describes each finding, or states that there is none. */
    static List<String> phrases(List<Finding> findings, boolean withEvidence) {
        return findings.isEmpty()
                ? List.of("none by a clear margin")
                : findings.stream()
                        .map(withEvidence ? Finding::text : Finding::topic)
                        .toList();
    }

    private static String median(Sample sample) {
        return ReportLabels.brief(sample.median().orElseThrow());
    }

    private static Topic topic(String name, Criterion... criteria) {
        return new Topic(name, List.of(criteria));
    }

    private static Criterion count(TrendMetric metric, String unit, double minDifference) {
        return new Criterion(metric, unit, false, minDifference);
    }

    private static Criterion time(TrendMetric metric, String unit) {
        return new Criterion(metric, unit, true, 0);
    }
}
