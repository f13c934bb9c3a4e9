package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import kvstore.bench.plot.Legend;
import kvstore.bench.plot.LogLogPlot;
import kvstore.bench.plot.Series;
import kvstore.bench.plot.TimePlot;
import kvstore.bench.report.HtmlPage;
import kvstore.bench.report.Numbers;
import org.HdrHistogram.Histogram;

/** Adds the latency and throughput plots of a workload to an HTML page. */
final class WorkloadPlots {
    /**
     * The x axis of the latency plots. A value n is the percentile that one in n operations exceeds: 2 is p50, 10 is
     * p90.
     */
    private static final List<Double> ONE_IN =
            List.of(1.25, 2.0, 4.0, 10.0, 20.0, 40.0, 100.0, 200.0, 400.0, 1e3, 2e3, 4e3, 1e4, 1e5);

    private static final int MIN_SLICES = 8;

    private final ComparisonResult outcome;
    private final List<String> names;
    private final HtmlPage page;

    WorkloadPlots(ComparisonResult outcome, HtmlPage page) {
        this.page = page;
        this.outcome = outcome;
        this.names = outcome.names();
    }

    void add(String metric) {
        page.plots(() -> {
            if (outcome.typical(names.get(0), metric).isTimedByOperation()) {
                percentiles(metric);
            }
            names.stream().filter(name -> hasCourse(metric, name)).forEach(name -> throughput(metric, name));
        });
    }

    /** Returns whether a run has enough slices for a line, on a time axis that the slowest contender determines. */
    private boolean hasCourse(String metric, String name) {
        WorkloadResult phase = outcome.typical(name, metric);
        return phase.timeline().stream().filter(rate -> rate >= 0).count() >= MIN_SLICES
                && phase.wallMillis() * MIN_SLICES >= longestMillis(metric);
    }

    private double longestMillis(String metric) {
        return names.stream()
                .mapToDouble(any -> outcome.typical(any, metric).wallMillis())
                .max()
                .orElse(1);
    }

    private void percentiles(String metric) {
        List<Series> series = new ArrayList<>();
        for (String name : names) {
            Histogram nanos = outcome.nanos(name, metric);
            series.add(new Series(
                    name,
                    false,
                    ONE_IN.stream().map(oneIn -> micros(nanos, oneIn)).toList()));
        }
        LogLogPlot plot = new LogLogPlot(
                ReportLabels.title(metric) + ": latency by percentile",
                "percentile",
                "",
                ONE_IN,
                WorkloadPlots::percentile,
                WorkloadPlots::tick,
                series);
        page.figure("Latency", new Legend(names).html() + plot.narrow());
    }

    /** Returns the latency that one in {@code oneIn} operations exceeds, or empty if there are too few samples. */
    private static OptionalDouble micros(Histogram nanos, double oneIn) {
        return nanos.getTotalCount() < oneIn
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(1, nanos.getValueAtPercentile(100 - 100 / oneIn)) / 1e3);
    }

    private static String percentile(double oneIn) {
        if (oneIn == 2) {
            return "50";
        }
        int nines = (int) Math.round(Math.log10(oneIn));
        if (Math.abs(Math.pow(10, nines) - oneIn) > 1e-6) {
            return "";
        }
        return switch (nines) {
            case 1 -> "90";
            case 2 -> "99";
            default -> "99." + "9".repeat(nines - 2);
        };
    }

    /** Formats a tick with its own unit, because the axis spans several. */
    private static String tick(double micros) {
        List<String> units = List.of("ns", "µs", "ms", "s");
        long value = Math.round(micros * 1e3);
        int unit = 0;
        for (; value >= 1_000 && unit < units.size() - 1; unit++) {
            value /= 1_000;
        }
        return value + " " + units.get(unit);
    }

    private void throughput(String metric, String name) {
        WorkloadResult phase = outcome.typical(name, metric);
        double most = names.stream()
                .flatMap(any -> outcome.typical(any, metric).timeline().stream())
                .mapToDouble(Double::doubleValue)
                .max()
                .orElse(1);
        List<TimePlot.Lane> lanes = new ArrayList<>();
        for (EventMarker.Kind kind : EventMarker.Kind.values()) {
            List<EventMarker> marks =
                    phase.marks().stream().filter(mark -> mark.kind() == kind).toList();
            if (!marks.isEmpty()) {
                lanes.add(new TimePlot.Lane(
                        marked(kind, marks),
                        marks.stream().map(WorkloadPlots::span).toList()));
            }
        }
        String title = name + ", " + ReportLabels.title(metric) + ": throughput over time";
        TimePlot plot = new TimePlot(
                title,
                longestMillis(metric),
                Math.max(most, 1),
                phase.sliceMillis(),
                phase.timeline(),
                rate -> rate == 0 ? "0" : Numbers.rate(OptionalDouble.of(rate)),
                lanes);
        page.figure("Throughput over time: " + name, plot.inline());
    }

    private static TimePlot.Span span(EventMarker mark) {
        String text = String.format(
                Locale.ROOT,
                "%s: %.0f ms, from %.0f ms on",
                mark.kind().title(),
                mark.millis(),
                Math.max(0, mark.fromMillis()));
        return new TimePlot.Span(mark.fromMillis(), mark.toMillis(), text);
    }

    private static String marked(EventMarker.Kind kind, List<EventMarker> marks) {
        int count = marks.stream().mapToInt(EventMarker::count).sum();
        double millis = marks.stream().mapToDouble(EventMarker::millis).sum();
        return kind.title() + ": " + ReportLabels.counted(count, "time", "times") + ", " + ReportLabels.whole(millis)
                + " ms";
    }
}
