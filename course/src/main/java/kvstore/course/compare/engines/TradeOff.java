package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kvstore.bench.report.Estimate;
import kvstore.course.compare.engines.ComparisonResult.Entrant;
import kvstore.course.compare.findings.Finding;
import kvstore.course.compare.findings.Finding.Kind;
import kvstore.course.compare.findings.Threshold;

/**
 * What a contender gains and what it costs against its baseline, at the largest size. A cause is named only if it is the
 * one difference between the two.
 */
record TradeOff(ComparisonResult outcome, Pair pair) {
    /** Returns the heading, which ends with the lesson's chapter if there is a {@link #lesson}. */
    String title() {
        List<String> settings = differingSettings();
        Lesson step = pair.step();
        if (step != null) {
            String change = settings.isEmpty()
                    ? own().code() + " against " + base().code()
                    : change(settings.getFirst()) + " against " + valueIn(base(), settings.getFirst());
            return step.title() + " (" + change + "), " + step.chapter();
        }
        String title = pair.contender() + " against " + pair.baseline();
        if (cause().isPresent()) {
            return title + ", caused by " + change(cause().get())
                    + lesson().map(lesson -> ", " + lesson.chapter()).orElse("");
        }
        if (settings.size() > 1 && isSameCode()) {
            return title + " (no single cause: " + ReportLabels.list(settings) + " differ)";
        }
        return settings.isEmpty()
                        || own().week() != base().week()
                        || own().isSimple() != base().isSimple()
                        || base().isPeer()
                ? title
                : title + " (also another " + ReportLabels.list(settings) + ")";
    }

    /** Returns the lesson that explains the cause. */
    Optional<Lesson> lesson() {
        return Optional.ofNullable(pair.step())
                .or(() -> cause().flatMap(
                                setting -> Lesson.of(setting, valueIn(own(), setting), valueIn(base(), setting))));
    }

    /** Returns the setting that is the only difference. */
    private Optional<String> cause() {
        List<String> settings = differingSettings();
        return isSameCode() && settings.size() == 1 ? Optional.of(settings.getFirst()) : Optional.empty();
    }

    /** The code of an earlier comparison may have changed since, although its name has not. */
    private boolean isSameCode() {
        return own().code().equals(base().code()) && !base().isEarlier();
    }

    private List<String> differingSettings() {
        return own().settings().keySet().stream()
                .filter(setting -> base().settings().containsKey(setting))
                .filter(setting -> !valueIn(own(), setting).equals(valueIn(base(), setting)))
                .toList();
    }

    private String change(String setting) {
        return setting + "=" + valueIn(own(), setting);
    }

    private static String valueIn(Entrant entrant, String setting) {
        return Objects.requireNonNull(entrant.settings().get(setting));
    }

    /** Returns the gains, and then the costs. A step that has missed its aim begins with that. */
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (Metric metric : Metric.outcomes(outcome)) {
            Optional<Estimate> own = metric.estimate(outcome, pair.contender(), outcome.largest());
            Optional<Estimate> base = metric.estimate(outcome, pair.baseline(), outcome.largest());
            Kind kind = kind(metric);
            boolean isAim = pair.step() != null && pair.step().aim().equals(metric);
            if (own.isPresent() && base.isPresent() && (kind != Kind.NONE || isAim)) {
                String evidence = evidence(metric, kind, own.get(), base.get());
                findings.add(
                        kind == Kind.NONE ? missedAim(metric, evidence) : new Finding(kind, metric.title(), evidence));
            }
        }
        findings.sort(Finding.GAINS_FIRST);
        return findings;
    }

    /** "No clear change" beside a large difference would call a lesson useless for lack of runs. */
    private Finding missedAim(Metric metric, String evidence) {
        List<Double> own = metric.rounds(outcome, pair.contender(), outcome.largest());
        List<Double> base = metric.rounds(outcome, pair.baseline(), outcome.largest());
        Threshold threshold = metric.threshold();
        if (!threshold.isMedianBelow(own, base) && !threshold.isMedianBelow(base, own)) {
            return new Finding(Kind.NONE, metric.title(), evidence);
        }
        boolean hasFewRuns = Math.min(own.size(), base.size()) < threshold.minRounds();
        return new Finding(
                Kind.UNDECIDED, metric.title(), evidence + (hasFewRuns ? "; too few runs" : "; not in every run"));
    }

    Kind kind(Metric metric) {
        List<Double> own = metric.rounds(outcome, pair.contender(), outcome.largest());
        List<Double> base = metric.rounds(outcome, pair.baseline(), outcome.largest());
        boolean isLower = metric.threshold().isBelow(own, base);
        if (!isLower && !metric.threshold().isBelow(base, own)) {
            return Kind.NONE;
        }
        return isLower != (metric == Metric.Count.CAPACITY) ? Kind.GAIN : Kind.COST;
    }

    private String evidence(Metric metric, Kind kind, Estimate own, Estimate base) {
        if (metric == Metric.Count.CAPACITY) {
            return metric.cell(outcome, pair.contender(), outcome.largest()) + " vs "
                    + metric.cell(outcome, pair.baseline(), outcome.largest()) + " MB in a heap of " + HeapProbe.HEAP_MB
                    + " MiB";
        }
        StringBuilder text = new StringBuilder(
                kind == Kind.NONE
                        ? Finding.values(own, base, metric.unit())
                        : Finding.evidence(own, base, metric.unit()));
        for (Metric.Count count : metric.explanations()) {
            if (kind(count) == kind) { // a count that points the other way explains nothing
                count.estimate(outcome, pair.contender(), outcome.largest())
                        .flatMap(one -> count.estimate(outcome, pair.baseline(), outcome.largest())
                                .map(other -> count.explanation(Finding.values(one, other, ""))))
                        .ifPresent(explanation -> text.append("; ").append(explanation));
            }
        }
        return text.toString();
    }

    private Entrant own() {
        return outcome.entrant(pair.contender());
    }

    private Entrant base() {
        return outcome.entrant(pair.baseline());
    }
}
