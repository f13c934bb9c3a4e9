package kvstore.course.compare.engines;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.bench.plot.IntervalPlot;
import kvstore.bench.plot.Legend;
import kvstore.bench.plot.LogLogPlot;
import kvstore.bench.plot.Series;
import kvstore.bench.report.HtmlPage;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Page;
import kvstore.bench.report.Sample;
import kvstore.bench.report.Table;
import kvstore.course.compare.engines.ComparisonResult.Entrant;
import kvstore.course.compare.findings.Finding;
import kvstore.course.compare.findings.Threshold;

/** Renders a comparison as Markdown or HTML. Both have the same text and tables; HTML adds {@link WorkloadPlots}. */
public final class ComparisonPage {
    private static final String TITLE = "Engines compared";

    private static final String TERMS = """
            Write amplification is the bytes written to files per byte put, including the log. Space amplification is the bytes on disk
            per byte of live data. A cold get follows an eviction of the store's files from the page cache. The largest data set and the
            longest put come from stores of their own, whose puts wait for no fsync: one fills a small heap, and the other flushes one
            large memtable. The workloads below can therefore have a longer put. A dash means not measured.
            """;

    private static final String METHOD = """
            Each engine had its own JVM. After a warm-up, the engines took turns in a rotating order, with a new store for each run. All
            received the same keys and values in the same order. Counts come from a separate, untimed run. A time is the median of the
            runs; ± and the error bars cover its confidence interval. Within a run, cold gets and puts with fsync count by their median
            latency, and other operations by their mean. Percentiles cover all operations of all runs. Plots over time are from the run
            with the median throughput. With several sizes, findings and percentiles are those of the largest. At the end of each run, a
            copy of the open store's files was recovered, as after a kill, and every key was checked.
            """;

    private final Report report;
    private final ComparisonResult outcome;
    private final Page page;
    private final String docs;

    private ComparisonPage(Report report, Page page, String docs) {
        this.report = report;
        this.outcome = report.outcome();
        this.page = page;
        this.docs = docs;
    }

    /**
     * Renders a self-contained HTML page.
     *
     * @param docs the URL of the manual's directory, with a final slash, for links to the chapters
     */
    public static String html(Report report, String docs) {
        HtmlPage page = new HtmlPage(TITLE);
        ComparisonPage writer = new ComparisonPage(report, page, docs);
        Runnable plots = () -> {
            page.plots(() -> plots(report).forEach(plot -> page.figure(plot.title(), plot.inline())));
            writer.trends(page);
        };
        return writer.write(plots, new WorkloadPlots(report.outcome(), page)::add);
    }

    /** Renders a Markdown page, which expects the {@link #chart} in the given file. */
    public static String markdown(Report report, String docs, String chartFile) {
        Page page = new MarkdownPage(TITLE);
        return new ComparisonPage(report, page, docs)
                .write(() -> page.paragraph("![" + TITLE + "](" + chartFile + ")"), _ -> {});
    }

    /** Renders the plots of the findings as an SVG file. */
    public static String chart(Report report) {
        return IntervalPlot.document(plots(report));
    }

    private String write(Runnable chart, Consumer<String> workloadPlots) {
        if (!outcome.correct()) {
            page.paragraph("Every result was checked, and **some were wrong: do not use these measurements.**");
        }
        outcome.failures().forEach(failure -> page.paragraph("**Failed:** " + failure));
        ReliabilityWarnings.of(outcome).forEach(warning -> page.paragraph("**Warning:** " + warning));
        if (!outcome.names().isEmpty()) {
            findings();
            chart.run();
            page.heading("All outcomes");
            page.table(table(Metric.outcomes(outcome)));
            page.paragraph(TERMS);
            page.folded("Counts that explain them", table(Metric.explaining(outcome)));
            for (String metric : outcome.metrics()) {
                page.heading(ReportLabels.title(metric));
                page.paragraph("Workload: " + ReportLabels.description(metric) + ".");
                page.table(percentiles(metric));
                workloadPlots.accept(metric);
            }
        }
        page.heading("Settings and method");
        page.paragraph(
                "Made by `" + outcome.command() + "` on " + outcome.machine().describe() + ".");
        page.list(ReportSettings.of(outcome));
        page.paragraph(METHOD + "[The manual](" + docs + "compare/README.md) has the details.");
        return page.end();
    }

    private void findings() {
        List<TradeOff> tradeOffs = outcome.correct() ? report.tradeOffs() : List.of();
        if (tradeOffs.isEmpty()) {
            return;
        }
        page.heading("Gains and costs");
        for (TradeOff tradeOff : tradeOffs) {
            String chapter = tradeOff.lesson().map(Lesson::chapter).orElse("");
            String title = tradeOff.title();
            page.paragraph(
                    "**" + title.substring(0, title.length() - chapter.length()).strip() + "** "
                            + tradeOff.lesson()
                                    .map(lesson -> "[" + chapter + "](" + docs + lesson.page() + ")")
                                    .orElseGet(() -> weekLink(tradeOff.pair())));
            List<String> items = tradeOff.findings().stream()
                    .map(finding -> finding.kind() + " in " + finding.topic() + ": " + finding.evidence())
                    .toList();
            page.list(items.isEmpty() ? List.of("no clear gain or cost") : items);
        }
        page.paragraph(
                Threshold.LEGEND + " A cause is named only if it was the one difference between two contenders.");
    }

    /** Links the chapters that lead from the baseline's week to the contender's. */
    private String weekLink(Pair pair) {
        Entrant own = outcome.entrant(pair.contender());
        return own.isSimple() && own.week() > outcome.entrant(pair.baseline()).week()
                ? "[the chapters of week " + own.week() + "](" + docs + "week" + own.week() + "/README.md)"
                : "";
    }

    /** Plots the outcomes that have a finding, or all of them if none has. */
    private static List<IntervalPlot> plots(Report report) {
        ComparisonResult outcome = report.outcome();
        List<Metric> all = Metric.outcomes(outcome);
        List<Metric> found = all.stream()
                .filter(metric -> report.tradeOffs().stream().anyMatch(pair -> pair.kind(metric) != Finding.Kind.NONE))
                .toList();
        return (found.isEmpty() ? all : found)
                .stream()
                        .map(metric -> new IntervalPlot(
                                metric.label()
                                        + (metric == Metric.Count.CAPACITY
                                                ? ", higher is better"
                                                : ", lower is better"),
                                bars(outcome, metric)))
                        .filter(plot -> !plot.bars().isEmpty())
                        .toList();
    }

    private static List<IntervalPlot.Bar> bars(ComparisonResult outcome, Metric metric) {
        return outcome.names().stream()
                .<IntervalPlot.Bar>mapMulti((name, bars) -> {
                    Sample sample = metric.sample(outcome, name, outcome.largest());
                    sample.median()
                            .ifPresent(median -> bars.accept(new IntervalPlot.Bar(
                                    name,
                                    median,
                                    sample.interval().min(),
                                    sample.interval().max(),
                                    metric.cell(outcome, name, outcome.largest()))));
                })
                .toList();
    }

    private void trends(HtmlPage html) {
        if (outcome.load().hasSeveralSizes()) {
            html.heading("As the data grows");
            html.paragraph("Both axes are logarithmic, so a value of zero has no line.");
            html.html(new Legend(outcome.names()).html());
            html.plots(() -> Metric.outcomes(outcome).stream()
                    .filter(metric -> metric != Metric.Count.CAPACITY && metric != Metric.OfRun.LONGEST_PUT)
                    .filter(metric -> bars(outcome, metric).stream().anyMatch(bar -> bar.value() > 0))
                    .forEach(metric -> html.figure(metric.label(), trend(metric).narrow())));
        }
    }

    private LogLogPlot trend(Metric metric) {
        return new LogLogPlot(
                metric.label() + ", by number of keys",
                "keys",
                "",
                outcome.load().sizes().stream().map(Integer::doubleValue).toList(),
                ReportLabels::brief,
                ReportLabels::brief,
                outcome.names().stream()
                        .map(name -> new Series(name, false, medians(metric, name)))
                        .toList());
    }

    private List<OptionalDouble> medians(Metric metric, String name) {
        return sizes().mapToObj(size -> metric.sample(outcome, name, size).median())
                .toList();
    }

    private IntStream sizes() {
        return IntStream.rangeClosed(0, outcome.largest());
    }

    private Table table(List<Metric> metrics) {
        Table table = new Table("at " + ReportLabels.sizes(outcome.load().sizes()), outcome.names());
        for (Metric metric : metrics) {
            row(
                    table,
                    metric.label(),
                    name -> sizes().mapToObj(size -> metric.cell(outcome, name, size))
                            .collect(Collectors.joining(" → ")));
        }
        return table;
    }

    private Table percentiles(String metric) {
        Table table = new Table("", outcome.names());
        Map<String, Map<String, Double>> micros = outcome.names().stream()
                .collect(Collectors.toMap(
                        name -> name, name -> WorkloadResult.percentiles(outcome.nanos(name, metric))));
        for (String percentile : WorkloadResult.percentiles(
                        outcome.nanos(outcome.names().getFirst(), metric))
                .keySet()) {
            row(
                    table,
                    percentile + ", µs",
                    name -> ReportLabels.tenths(
                            micros.getOrDefault(name, Map.of()).getOrDefault(percentile, Double.NaN)));
        }
        row(table, "bytes allocated", name -> ReportLabels.whole(outcome.allocated(name, metric)));
        return table;
    }

    private void row(Table table, String label, Function<String, String> cell) {
        table.row(label, outcome.names().stream().map(cell).toList());
    }
}
