package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import kvstore.course.compare.engines.TrendMetric.Count;
import kvstore.bench.report.Estimate;

/** The counts and then the measurements at one size, with a column for each contender. Four fit into 80 columns. */
record SummaryTable(ComparisonResult outcome, int size, UnaryOperator<String> spelling) {
    private static final int LABEL_COLUMNS = 24;
    private static final int CELL_COLUMNS = 13;
    private static final int VALUE_COLUMNS = 7;
    private static final int MAX_CONTENDERS = (ComparisonText.COLUMNS - LABEL_COLUMNS) / CELL_COLUMNS;

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        outcome.names().stream().gather(Gatherers.windowFixed(MAX_CONTENDERS)).forEach(names -> {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(header(names));
            TrendMetric.counts().forEach(metric -> addRow(lines, metric, names));
            lines.add("MEASURED: median of " + ReportLabels.counted(outcome.runs(), "run", "runs")
                    + " after a warm-up, ± its uncertainty");
            TrendMetric.measurements(outcome).forEach(metric -> addRow(lines, metric, names));
        });
        return lines;
    }

    /** A name that is wider than its column is broken after a colon or an equals sign. */
    private List<String> header(List<String> names) {
        List<List<String>> parts = names.stream()
                .map(name -> name.length() < CELL_COLUMNS ? List.of(name) : List.of(name.split("(?<=[:=])")))
                .toList();
        int height = parts.stream().mapToInt(List::size).max().orElse(1);
        List<String> lines = new ArrayList<>();
        for (int above = height - 1; above >= 0; above--) {
            StringBuilder line = new StringBuilder(above == 0 ? "COUNTED, lower is better" : "");
            for (int column = 0; column < parts.size(); column++) {
                List<String> name = parts.get(column);
                String part = above < name.size() ? name.get(name.size() - 1 - above) : "";
                append(line, column, part, Math.min(part.length(), VALUE_COLUMNS - 1));
            }
            lines.add(line.toString());
        }
        return lines;
    }

    private boolean isShown(TrendMetric metric) {
        return switch (metric) {
            case Count.FSYNCS -> true;
            case Count.FILES_PER_MISS ->
                outcome.names().stream()
                        .anyMatch(name -> metric.atLargest(outcome, name).max() > TradeOff.FEW_FILES);
            default -> metric.isPresentIn(outcome);
        };
    }

    private void addRow(List<String> lines, TrendMetric metric, List<String> names) {
        if (!isShown(metric)) {
            return;
        }
        StringBuilder line = new StringBuilder(" " + metric.title());
        for (int column = 0; column < names.size(); column++) {
            var estimate = metric.estimate(outcome, names.get(column), size);
            append(
                    line,
                    column,
                    spelling.apply(estimate.map(Estimate::toString).orElse("–")),
                    estimate.map(value -> value.digits().length()).orElse(1));
        }
        lines.add(line.toString());
    }

    /** Aligns the first {@code aligned} characters of a cell to the right. A cell that overflows keeps a leading space. */
    private static void append(StringBuilder line, int column, String cell, int aligned) {
        int start = LABEL_COLUMNS + column * CELL_COLUMNS + VALUE_COLUMNS - aligned;
        line.repeat(' ', Math.max(1, start - line.length())).append(cell);
    }
}
