package kvstore.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The terminal summary: a column of trends for each contender, and then each {@link TradeOff}. Three engines at three
 * sizes fit on a screen of 80 by 24 characters. Columns that do not fit continue in another table.
 */
final class TrendSummary {
    private static final int MAX_LINES = 24;
    private static final int GAP = 2;
    private static final String BARS = "▁▂▃▄▅▆▇█";

    private final ComparisonResult outcome;
    private final List<TrendMetric> metrics;
    private final List<String> lines = new ArrayList<>();

    private TrendSummary(ComparisonResult outcome, boolean withEvidence) {
        this.outcome = outcome;
        this.metrics = TrendMetric.measuredIn(outcome);
        lines.add(title());
        tables();
        for (TradeOff tradeOff : TradeOff.of(outcome)) {
            lines.add(tradeOff.title());
            wrap("  gains:", TradeOff.phrases(tradeOff.gains(), withEvidence));
            wrap("  costs:", TradeOff.phrases(tradeOff.costs(), withEvidence));
        }
    }

    /** Returns the lines. If they exceed a screen, the findings omit their numbers, which the table also has. */
    static List<String> of(ComparisonResult outcome) {
        if (!outcome.correct()) {
            return List.of("No summary, because some results were WRONG.");
        }
        List<String> full = new TrendSummary(outcome, true).lines;
        return full.size() <= MAX_LINES ? full : new TrendSummary(outcome, false).lines;
    }

    private String title() {
        List<Integer> sizes = outcome.load().sizes();
        return sizes.size() == 1
                ? "Summary at " + ReportLabels.sizes(sizes)
                : "Summary: growing from " + ReportLabels.whole(sizes.get(0)) + " to "
                        + ReportLabels.whole(outcome.load().entries()) + " keys, one bar per size";
    }

    private void tables() {
        List<String> labels = column(
                "lower is better", metrics.stream().map(TrendMetric::title).toList());
        List<String> rows = new ArrayList<>(labels);
        for (String name : outcome.names()) {
            List<String> cells = column(
                    centred(name),
                    metrics.stream().map(metric -> cell(metric, name)).toList());
            if (!rows.equals(labels)
                    && rows.get(0).length() + GAP + cells.get(0).length() > ComparisonText.COLUMNS) {
                lines.addAll(rows);
                lines.add("");
                rows = new ArrayList<>(labels);
            }
            for (int row = 0; row < rows.size(); row++) {
                rows.set(row, rows.get(row) + " ".repeat(GAP) + cells.get(row));
            }
        }
        lines.addAll(rows);
        lines.add("");
    }

    private String centred(String name) {
        return " ".repeat(Math.max(0, (cell(TrendMetric.HEAP, name).length() - name.length()) / 2)) + name;
    }

    /** Returns the header and the cells, padded to one width. */
    private static List<String> column(String header, List<String> cells) {
        List<String> all = new ArrayList<>(List.of(header));
        all.addAll(cells);
        int width = all.stream().mapToInt(String::length).max().orElseThrow();
        return all.stream()
                .map(cell -> cell + " ".repeat(width - cell.length()))
                .toList();
    }

    /** Shows the first value, a bar for each size, and the last value. All bars of a row share a linear scale. */
    private String cell(TrendMetric metric, String name) {
        double max = outcome.names().stream()
                .flatMap(other -> metric.trend(outcome, other).stream())
                .filter(Double::isFinite)
                .reduce(0.0, Math::max);
        List<Double> trend = metric.trend(outcome, name);
        String bars = trend.stream().map(value -> bar(value, max)).collect(Collectors.joining());
        String first = trend.size() == 1 ? "" : ReportLabels.brief(trend.get(0));
        return String.format(Locale.ROOT, "%5s %s %-5s", first, bars, ReportLabels.brief(trend.getLast()));
    }

    private static String bar(double value, double max) {
        int height = max > 0 ? (int) Math.round(value / max * (BARS.length() - 1)) : 0;
        return Double.isNaN(value) ? " " : BARS.substring(height, height + 1);
    }

    /** Lists phrases after a label, breaking lines only between phrases. */
    private void wrap(String label, List<String> phrases) {
        StringBuilder line = new StringBuilder(label);
        for (int i = 0; i < phrases.size(); i++) {
            String phrase = " " + phrases.get(i) + (i + 1 < phrases.size() ? "," : "");
            if (line.length() + phrase.length() > ComparisonText.COLUMNS) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(label.length()));
            }
            line.append(phrase);
        }
        lines.add(line.toString());
    }
}
