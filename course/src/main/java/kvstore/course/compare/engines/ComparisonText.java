package kvstore.course.compare.engines;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import kvstore.bench.report.Estimate;
import kvstore.course.compare.findings.Finding;
import kvstore.course.compare.findings.Threshold;

/** Renders a comparison for an 80-column terminal. The default comparison's counts and summary fill one screen. */
public final class ComparisonText {
    static final int COLUMNS = 80;

    private static final int SHORTEST_NAME = 10;
    private static final int[] DETAIL_COLUMNS = {21, 7, 8, 9, 8};

    private final Report report;
    private final ComparisonResult outcome;
    private final UnaryOperator<String> spelling;
    private final StringBuilder text = new StringBuilder();

    private ComparisonText(Report report, UnaryOperator<String> spelling) {
        this.report = report;
        this.outcome = report.outcome();
        this.spelling = spelling;
    }

    /**
     * Renders the settings and the counted outcomes, which are known before the first timed run.
     *
     * @param spelling transliterates symbols such as ± for the terminal; the layout allows for longer replacements
     */
    public static String counts(Report report, UnaryOperator<String> spelling) {
        ComparisonText text = new ComparisonText(report, spelling);
        ComparisonResult outcome = report.outcome();
        List<String> settings = ReportSettings.of(outcome);
        text.paragraph(settings.getFirst());
        text.paragraph(String.join("; ", settings.subList(1, settings.size())));
        if (outcome.correct() && !outcome.counts().isEmpty()) {
            text.tables(outcome.prepared(), "COUNTED", Metric.counted(outcome));
        }
        return text.text.toString();
    }

    /**
     * Renders what follows the {@link #counts}: the measurements, and the gains and costs.
     *
     * @param details whether to add the explaining counts, and each workload's rate and percentiles
     */
    public static String summary(Report report, boolean details, UnaryOperator<String> spelling) {
        ComparisonText text = new ComparisonText(report, spelling);
        ComparisonResult outcome = report.outcome();
        if (outcome.correct() && !outcome.done().isEmpty()) {
            if (details || report.steps().isEmpty()) {
                text.tables(outcome.names(), "MEDIAN of " + runs(outcome), Metric.measured(outcome));
            }
            if (details) {
                text.tables(outcome.names(), "COUNTS that explain", Metric.explaining(outcome));
                text.workloads();
                text.paragraph(Threshold.LEGEND);
            }
            report.tradeOffs().forEach(text::findings);
            text.conclusion();
        }
        outcome.contenders().forEach(entrant -> text.wrongResults(entrant.name()));
        return text.text.toString();
    }

    /** Renders the failures and warnings, or returns an empty string if there are none. */
    public static String warnings(Report report, UnaryOperator<String> spelling) {
        ComparisonText warnings = new ComparisonText(report, spelling);
        report.outcome().failures().forEach(failure -> warnings.paragraph("kv: failed: " + failure));
        ReliabilityWarnings.of(report.outcome()).forEach(doubt -> warnings.paragraph("kv: warning: " + doubt));
        return warnings.text.toString();
    }

    /** The contenders of a baseline, and those that have failed, can have another number of runs. */
    private static String runs(ComparisonResult outcome) {
        IntSummaryStatistics runs = outcome.names().stream()
                .mapToInt(name -> outcome.runsOf(name).size())
                .summaryStatistics();
        return (runs.getMin() < runs.getMax() ? runs.getMin() + " to " : "")
                + ReportLabels.counted(runs.getMax(), "run", "runs");
    }

    private void tables(List<String> names, String title, List<Metric> metrics) {
        List<Integer> sizes = outcome.load().sizes();
        for (int size = 0; size < sizes.size(); size++) {
            if (sizes.size() > 1) {
                line("With " + ReportLabels.sizes(List.of(sizes.get(size))) + ":");
            }
            new SummaryTable(outcome, names, size, spelling)
                    .lines(title, metrics)
                    .forEach(this::line);
        }
    }

    private void findings(TradeOff tradeOff) {
        List<Finding> findings = tradeOff.findings();
        paragraph(tradeOff.title() + (findings.isEmpty() ? ": no clear gain or cost" : ":"));
        findings.forEach(finding -> paragraph(finding.line()));
    }

    private void conclusion() {
        boolean hasWeeks = report.tradeOffs().stream()
                .map(tradeOff -> outcome.entrant(tradeOff.pair().contender()))
                .anyMatch(entrant -> entrant.isSimple() && !entrant.isOwnDesign());
        paragraph((outcome.complete() ? "All results were correct." : "The comparison is incomplete.")
                + " More: --details, --report"
                + (hasWeeks && report.steps().isEmpty() ? "; causes: weekN --steps" : ""));
    }

    private void wrongResults(String name) {
        List<String> places = outcome.wrong(name).entrySet().stream()
                .map(place -> ReportLabels.whole(place.getValue().doubleValue()) + " in " + place.getKey())
                .toList();
        if (!places.isEmpty()) {
            paragraph("No summary, because " + name + " had WRONG results (missing, outdated or extra entries): "
                    + ReportLabels.list(places) + ".");
        }
    }

    private void workloads() {
        row("WORKLOADS", "ops/s", "p50 µs", "p99 µs", "p99.9 µs", "heap B");
        for (String metric : outcome.metrics()) {
            paragraph(ReportLabels.title(metric) + ": " + ReportLabels.description(metric));
            for (String name : outcome.names()) {
                Map<String, Double> micros = WorkloadResult.percentiles(outcome.nanos(name, metric));
                row(
                        "  " + name,
                        Estimate.of(outcome.rate(name, metric)).toString(),
                        micros(micros, "p50"),
                        micros(micros, "p99"),
                        micros(micros, "p99.9"),
                        ReportLabels.whole(outcome.allocated(name, metric)));
            }
        }
        paragraph("Heap B is the number of bytes that one operation allocates.");
    }

    private static String micros(Map<String, Double> micros, String name) {
        return ReportLabels.tenths(micros.getOrDefault(name, Double.NaN));
    }

    /** Right-aligns the cells. Each keeps a leading space even if it overflows its column. */
    private void row(String name, String... cells) {
        int longest = outcome.names().stream().mapToInt(String::length).reduce(SHORTEST_NAME, Math::max);
        StringBuilder row = new StringBuilder(String.format(Locale.ROOT, "%-" + (2 + longest) + "s", name));
        for (int i = 0; i < cells.length; i++) {
            row.append(String.format(Locale.ROOT, " %" + (DETAIL_COLUMNS[i] - 1) + "s", spelling.apply(cells[i])));
        }
        line(row.toString());
    }

    private void line(String line) {
        text.append(spelling.apply(line).stripTrailing()).append('\n');
    }

    /** Wraps text at 80 columns and indents the continuation lines. */
    private void paragraph(String words) {
        StringBuilder line = new StringBuilder();
        for (String word : words.split("(?<=\\S) (?![%×])", -1)) {
            String spelled = spelling.apply(word);
            if (!line.toString().isBlank() && line.length() + 1 + spelled.length() > COLUMNS) {
                line(line.toString());
                line.setLength(0);
                line.append("    ").append(spelled);
            } else {
                line.append(line.isEmpty() ? "" : " ").append(spelled);
            }
        }
        line(line.toString());
    }
}
