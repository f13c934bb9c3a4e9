package kvstore.course.compare.engines;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import kvstore.bench.report.Estimate;

/** Renders a comparison for an 80-column terminal. */
public final class ComparisonText {
    static final int COLUMNS = 80;
    private static final int CAUSE_COLUMN = 49;
    private static final int SHORTEST_NAME = 10;
    private static final int[] OTHER_COLUMNS = {7, 8, 9, 8};
    private static final int[] COST_COLUMNS = {7, 6, 7, 7, 9, 7};

    private final ComparisonResult outcome;
    private final UnaryOperator<String> spelling;
    private final int nameColumns;
    private final StringBuilder text = new StringBuilder();

    private ComparisonText(ComparisonResult outcome, UnaryOperator<String> spelling) {
        this.outcome = outcome;
        this.spelling = spelling;
        this.nameColumns = 2
                + Math.max(
                        SHORTEST_NAME,
                        outcome.names().stream().mapToInt(String::length).max().orElse(0));
    }

    /**
     * Renders the settings, a table for each size, and the gains and costs. For the default comparison, this is one screen.
     *
     * @param spelling transliterates symbols such as ± for the terminal; the layout allows for longer replacements
     */
    public static String summary(ComparisonResult outcome, UnaryOperator<String> spelling) {
        ComparisonText text = new ComparisonText(outcome, spelling);
        List<String> settings = ReportSettings.of(outcome);
        text.paragraph(settings.getFirst());
        text.paragraph(String.join("; ", settings.subList(1, settings.size())));
        if (outcome.correct() && !outcome.done().isEmpty()) {
            text.tables();
            TradeOff.of(outcome).forEach(text::findings);
            text.paragraph(
                    "Results of " + ReportLabels.list(outcome.names()) + " were correct. More: --details, --report");
        }
        outcome.contenders().forEach(entrant -> text.wrongResults(entrant.name()));
        return text.text.toString();
    }

    /** Renders the rates, percentiles and verdicts of the largest size. They precede the summary. */
    public static String details(ComparisonResult outcome, UnaryOperator<String> spelling) {
        ComparisonText text = new ComparisonText(outcome, spelling);
        if (!outcome.done().isEmpty()) {
            text.speed();
            text.space();
            text.verdicts();
        }
        return text.text.toString();
    }

    /** Renders the failures and warnings, or returns an empty string if there are none. */
    public static String warnings(ComparisonResult outcome, UnaryOperator<String> spelling) {
        ComparisonText warnings = new ComparisonText(outcome, spelling);
        outcome.failures().forEach(failure -> warnings.paragraph("kv: failed: " + failure));
        ReliabilityWarnings.of(outcome).forEach(doubt -> warnings.paragraph("kv: warning: " + doubt));
        return warnings.text.toString();
    }

    private void tables() {
        List<Integer> sizes = outcome.load().sizes();
        for (int size = 0; size < sizes.size(); size++) {
            if (sizes.size() > 1) {
                line("");
                line("With " + ReportLabels.sizes(List.of(sizes.get(size))) + ":");
            }
            new SummaryTable(outcome, size, spelling).lines().forEach(this::line);
        }
    }

    private void findings(TradeOff tradeOff) {
        paragraph(tradeOff.title()
                + (tradeOff.findings().isEmpty() ? ": no clear gain or cost in the counts; see the times" : ":"));
        for (TradeOff.Finding finding : tradeOff.findings()) {
            String claim = pad(
                    " " + finding.kind() + " " + pad(finding.topic().toString(), 9) + finding.evidence(),
                    CAUSE_COLUMN - 1);
            String cause = " " + finding.cause();
            if (claim.length() + cause.length() > COLUMNS) {
                line(claim);
                claim = pad("", COLUMNS - cause.length());
            }
            line(claim + cause);
        }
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

    private void speed() {
        row("", "ops/s", "", "p50 µs", "p99 µs", "p99.9 µs", "heap B");
        for (String metric : outcome.metrics()) {
            line(figure(metric));
            for (String name : outcome.names()) {
                Estimate rate = Estimate.of(outcome.rate(name, metric));
                Map<String, Double> micros = WorkloadResult.percentiles(outcome.nanos(name, metric));
                row(
                        "  " + name,
                        rate.digits(),
                        rate.interval(),
                        micros(micros, "p50"),
                        micros(micros, "p99"),
                        micros(micros, "p99.9"),
                        ReportLabels.whole(outcome.allocated(name, metric)));
            }
        }
        paragraph("Heap B is the number of bytes that one operation allocates.");
        line("");
    }

    private static String figure(String metric) {
        return ReportLabels.title(metric) + ": " + ReportLabels.description(metric);
    }

    private static String micros(Map<String, Double> micros, String name) {
        return ReportLabels.tenths(micros.getOrDefault(name, Double.NaN));
    }

    private void space() {
        line(pad("", nameColumns) + "      amplification    disk recovery   heap results");
        line(pad("", nameColumns) + "  write  read  space     MB       ms     MB");
        for (String name : outcome.names()) {
            long wrong = outcome.wrong(name).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            StringBuilder row = new StringBuilder(pad("  " + name, nameColumns));
            StoreMetric[] metrics = StoreMetric.values();
            for (int i = 0; i < metrics.length; i++) {
                row.append(cell(metrics[i].cell(outcome, name), COST_COLUMNS[i]));
            }
            line(row + (wrong == 0 ? " correct" : " WRONG: " + wrong));
        }
        paragraph(StoreMetric.LEGEND);
        line("");
    }

    private void verdicts() {
        String metric = "";
        for (SpeedComparison verdict : SpeedComparison.of(outcome)) {
            if (!verdict.figure().equals(metric)) {
                metric = verdict.figure();
                line(ReportLabels.title(metric));
            }
            paragraph("  " + verdict.sentence());
        }
        if (!metric.isEmpty()) {
            line("");
            paragraph(SpeedComparison.LEGEND);
            line("");
        }
    }

    private void row(String name, String rate, String spread, String... others) {
        StringBuilder row = new StringBuilder(pad(name, nameColumns));
        row.append(cell(rate, 10)).append(cell(spread, 11));
        for (int i = 0; i < others.length; i++) {
            row.append(cell(others[i], OTHER_COLUMNS[i]));
        }
        line(row.toString());
    }

    private void line(String line) {
        text.append(spelling.apply(line).stripTrailing()).append('\n');
    }

    /** Right-aligns a cell. It keeps a leading space even if it overflows its column. */
    private String cell(String cell, int columns) {
        return String.format(Locale.ROOT, " %" + (columns - 1) + "s", spelling.apply(cell));
    }

    private static String pad(String text, int columns) {
        return String.format(Locale.ROOT, "%-" + columns + "s", text);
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
