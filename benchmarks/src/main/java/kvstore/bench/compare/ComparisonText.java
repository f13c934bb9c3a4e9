package kvstore.bench.compare;

import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import kvstore.bench.report.Sample;

/** Renders a comparison for an 80-column terminal. */
public final class ComparisonText {
    static final int COLUMNS = 80;
    private static final int SHORTEST_NAME = 10;
    private static final int[] OTHER_COLUMNS = {8, 9, 10, 8};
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
     * Renders the settings, tables and verdicts.
     *
     * @param spelling transliterates symbols such as ± for the terminal; the layout allows for longer replacements
     */
    public static String of(ComparisonResult outcome, UnaryOperator<String> spelling) {
        ComparisonText text = new ComparisonText(outcome, spelling);
        ReportSettings.of(outcome).forEach(text::paragraph);
        text.line("");
        if (!outcome.done().isEmpty()) {
            text.speed();
            text.space();
            text.verdicts();
        }
        return text.text.toString();
    }

    /** Renders the {@link TrendSummary}, which ends the output. */
    public static String summary(ComparisonResult outcome, UnaryOperator<String> spelling) {
        ComparisonText text = new ComparisonText(outcome, spelling);
        if (!outcome.done().isEmpty()) {
            text.line("");
            TrendSummary.of(outcome).forEach(text::line);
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

    private void speed() {
        row("", "ops/s", "±", "p50 µs", "p99 µs", "p99.9 µs", "heap B");
        for (String metric : outcome.metrics()) {
            line(figure(metric));
            for (String name : outcome.names()) {
                Sample rate = outcome.rate(name, metric);
                Map<String, Double> micros = WorkloadResult.percentiles(outcome.nanos(name, metric));
                row(
                        "  " + name,
                        ReportLabels.whole(rate.median().orElse(Double.NaN)),
                        ReportLabels.spread(rate),
                        micros(micros, "p50"),
                        micros(micros, "p99"),
                        micros(micros, "p99.9"),
                        ReportLabels.whole(outcome.allocated(name, metric)));
            }
        }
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
            long wrong = outcome.runsOf(name).stream()
                    .mapToLong(ComparisonResult.Run::wrong)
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
        for (Verdict verdict : Verdict.of(outcome)) {
            if (!verdict.figure().equals(metric)) {
                metric = verdict.figure();
                line(ReportLabels.title(metric));
            }
            paragraph("  " + verdict.sentence());
        }
        if (!metric.isEmpty()) {
            line("");
            paragraph(Verdict.LEGEND);
        }
    }

    private void row(String name, String rate, String spread, String... others) {
        StringBuilder row = new StringBuilder(pad(name, nameColumns));
        row.append(cell(rate, 10)).append(cell(spread, 6));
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
