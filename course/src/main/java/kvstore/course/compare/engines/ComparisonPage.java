package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import kvstore.bench.plot.BarTable;
import kvstore.bench.plot.Column;
import kvstore.bench.report.Estimate;
import kvstore.bench.report.HtmlPage;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Page;
import kvstore.bench.report.Table;
import org.jspecify.annotations.Nullable;

/** Renders a comparison as Markdown or HTML. Both have the same text and tables; HTML adds {@link WorkloadPlots}. */
public final class ComparisonPage {
    private static final String TITLE = "Engines compared";

    private static final String METHOD = """
            Each engine had its own JVM. After a warm-up, the engines took turns in a rotating order, with a new store for each run. Each
            workload began after background work had finished. All engines received the same keys and values in the same order. Counts come
            from a separate, untimed run. Operations ran in groups of up to 64; preparing them and checking their results was not timed.
            Throughput is the median of the runs, and ± is its uncertainty. Percentiles cover all operations of all runs. Observations and
            plots over time are from the run with the median throughput.
            Heap B/op is the allocation per operation by the workload's threads. Read-only workloads ran for a fixed time. With several sizes,
            all results except the trends are those of the largest size.
            At the end of each run, a copy of the open store's files was recovered, as after a kill, and every key was checked.
            """;

    private final ComparisonResult outcome;
    private final Page page;

    private ComparisonPage(ComparisonResult outcome, Page page) {
        this.outcome = outcome;
        this.page = page;
    }

    /** Renders a self-contained HTML page. */
    public static String html(ComparisonResult outcome) {
        HtmlPage page = new HtmlPage(TITLE);
        return new ComparisonPage(outcome, page)
                .write(
                        () -> page.html("<div class=\"scroll\">" + bars(outcome).inline() + "</div>\n"),
                        new WorkloadPlots(outcome, page)::add);
    }

    /** Renders a Markdown page, which expects the {@link #chart} in the given file. */
    public static String markdown(ComparisonResult outcome, String chartFile) {
        Page page = new MarkdownPage(TITLE);
        return new ComparisonPage(outcome, page)
                .write(() -> page.paragraph("![" + TITLE + "](" + chartFile + ")"), metric -> {});
    }

    /** Renders the summary chart as an SVG file. */
    public static String chart(ComparisonResult outcome) {
        return bars(outcome).standalone();
    }

    private String write(Runnable chart, Consumer<String> plots) {
        if (!outcome.correct()) {
            page.paragraph("Every result was checked, and **some were wrong: do not use these measurements.**");
        }
        outcome.failures().forEach(failure -> page.paragraph("**Failed:** " + failure));
        boolean measured = !outcome.names().isEmpty();
        if (measured) {
            chart.run();
            page.paragraph("Higher throughput and lower amplification are better. Each panel has its own scale."
                    + (outcome.correct() ? " Every result was checked and correct." : ""));
        }
        page.paragraph(
                "Made by `" + outcome.command() + "` on " + outcome.machine().describe() + ". Settings:");
        page.list(ReportSettings.of(outcome));
        ReliabilityWarnings.of(outcome).forEach(warning -> page.paragraph("**Warning:** " + warning));
        if (measured) {
            new TrendSection(outcome).addTo(page);
            verdicts();
            costs();
            for (String metric : outcome.metrics()) {
                page.heading(ReportLabels.title(metric));
                page.paragraph("Workload: " + ReportLabels.description(metric) + ".");
                workload(metric);
                plots.accept(metric);
            }
            statistics();
            page.heading("Methodology");
            page.paragraph(METHOD);
        }
        return page.end();
    }

    private static BarTable bars(ComparisonResult outcome) {
        List<String> names = outcome.names();
        List<Column> columns = new ArrayList<>();
        for (String metric : outcome.metrics()) {
            columns.add(new Column(
                    ReportLabels.title(metric) + ", " + ReportLabels.unit(metric),
                    names.stream()
                            .map(name -> outcome.rate(name, metric).median().orElse(Double.NaN))
                            .toList()));
        }
        List<Column> costs = StoreMetric.AMPLIFICATIONS.stream()
                .map(metric -> new Column(
                        metric.title(),
                        names.stream().map(name -> metric.median(outcome, name)).toList()))
                .toList();
        return new BarTable(TITLE, names, List.of(columns, costs));
    }

    private void verdicts() {
        List<SpeedComparison> verdicts = SpeedComparison.of(outcome);
        if (!verdicts.isEmpty()) {
            page.heading("Throughput");
            page.list(verdicts.stream()
                    .map(verdict -> "**" + ReportLabels.title(verdict.figure()) + "**: " + verdict.sentence())
                    .toList());
            page.paragraph(SpeedComparison.LEGEND);
        }
    }

    private void costs() {
        List<StoreMetric> metrics = List.of(StoreMetric.values());
        page.heading("Amplification, recovery and memory");
        page.table(table(
                metrics.stream().map(StoreMetric::title).toList(),
                name -> metrics.stream()
                        .map(metric -> metric.cell(outcome, name))
                        .toList()));
        page.paragraph(StoreMetric.LEGEND);
    }

    private void workload(String metric) {
        List<String> columns = new ArrayList<>(List.of(ReportLabels.unit(metric), "±", "heap B/op"));
        latencies(outcome.names().get(0), metric).keySet().forEach(percentile -> columns.add(percentile + " µs"));
        page.table(table(columns, name -> {
            Estimate rate = Estimate.of(outcome.rate(name, metric));
            List<String> row = new ArrayList<>(
                    List.of(rate.digits(), rate.interval(), ReportLabels.whole(outcome.allocated(name, metric))));
            latencies(name, metric).values().forEach(micros -> row.add(ReportLabels.tenths(micros)));
            return row;
        }));
    }

    private Map<String, Double> latencies(String name, String metric) {
        return WorkloadResult.percentiles(outcome.nanos(name, metric));
    }

    private Table table(List<String> columns, Function<String, List<String>> row) {
        Table table = new Table("", columns);
        outcome.names().forEach(name -> table.row("`" + name + "`", row.apply(name)));
        return table;
    }

    private void statistics() {
        List<Map<String, Long>> reported = outcome.names().stream()
                .map(name -> outcome.runsOf(name).get(0).found().stats())
                .toList();
        Table table = new Table("", outcome.names());
        reported.stream()
                .flatMap(stats -> stats.keySet().stream())
                .distinct()
                .sorted()
                .forEach(stat -> table.row(
                        stat,
                        reported.stream().map(stats -> cell(stats.get(stat))).toList()));
        page.heading("Engine statistics");
        page.paragraph(
                "`kv stats` shows the units. An engine's own write and space amplification are percentages, and omit the log.");
        page.folded("At the end of the first run", table);
    }

    private static String cell(@Nullable Long statistic) {
        return ReportLabels.whole(statistic == null ? Double.NaN : statistic.doubleValue());
    }
}
