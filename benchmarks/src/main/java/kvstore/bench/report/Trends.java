package kvstore.bench.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import kvstore.bench.plot.TimePlot;

/**
 * The time series of a long run, compared by thirds. The first third is the warm-up. Medians hide the sawtooth of garbage
 * collections and compactions.
 *
 * <p>Not thread-safe.
 */
public final class Trends {
    /** The ratio of the last third to the second above which a cost is growing. Linear growth from zero gives 1.67. */
    private static final double MAX_GROWTH = 1.15;

    private final Duration interval;
    private final Map<String, List<Double>> series = new LinkedHashMap<>();
    private final Set<String> costs = new LinkedHashSet<>();

    /** @param interval the time between two samples of a series */
    public Trends(Duration interval) {
        this.interval = interval;
    }

    /** Appends a sample to a series that may grow. */
    public void addRate(String name, double value) {
        series.computeIfAbsent(name, absent -> new ArrayList<>()).add(value);
    }

    /** Appends a sample to a series that must not keep growing. */
    public void addCost(String name, double value) {
        costs.add(name);
        addRate(name, value);
    }

    /** Returns the length of the longest series. */
    public int samples() {
        return series.values().stream().mapToInt(List::size).max().orElse(0);
    }

    /** Describes the latest samples in one line. */
    public String latest() {
        StringJoiner line = new StringJoiner("; ");
        series.forEach((name, values) -> line.add(name + ": " + number(values.getLast())));
        return line.toString();
    }

    /** Returns the names of the costs that still grow after the warm-up. */
    public List<String> growing() {
        return costs.stream()
                .filter(name -> median(name, 2) > MAX_GROWTH * median(name, 1))
                .toList();
    }

    private double median(String name, int third) {
        List<Double> values = series.getOrDefault(name, List.of());
        return Sample.median(
                values.subList(third * values.size() / 3, (third + 1) * values.size() / 3), Double::doubleValue);
    }

    /** Returns a Markdown table of the medians and maximums, followed by a caption. */
    public String markdown(String caption) {
        Table table = new Table("", List.of("median of the first third", "second", "last", "maximum"));
        series.forEach((name, values) -> table.row(
                name,
                Stream.of(median(name, 0), median(name, 1), median(name, 2), Collections.max(values))
                        .map(Trends::number)
                        .toList()));
        MarkdownPage page = new MarkdownPage();
        page.table(table);
        page.paragraph(caption);
        return page.end();
    }

    /** Returns an SVG document with one plot for each series. */
    public String svg() {
        double millis = (double) interval.toMillis();
        List<TimePlot> plots = new ArrayList<>();
        series.forEach((name, values) -> plots.add(new TimePlot(
                name,
                millis * values.size(),
                Math.max(1, 1.1 * Collections.max(values)),
                millis,
                values,
                Trends::number,
                List.of())));
        return TimePlot.document(plots);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }
}
