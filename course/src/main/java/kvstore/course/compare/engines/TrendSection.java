package kvstore.course.compare.engines;

import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.course.compare.engines.TrendMetric.Count;
import kvstore.course.compare.engines.TrendMetric.Local;
import kvstore.bench.plot.Legend;
import kvstore.bench.plot.LogLogPlot;
import kvstore.bench.plot.Series;
import kvstore.bench.report.Estimate;
import kvstore.bench.report.HtmlPage;
import kvstore.bench.report.Page;
import kvstore.bench.report.Table;

/** The section of a report with the trade-offs and the trends. In HTML, each trend also has a plot. */
record TrendSection(ComparisonResult outcome) {
    void addTo(Page page) {
        page.heading("Gains and costs");
        for (TradeOff tradeOff : TradeOff.of(outcome)) {
            page.paragraph("**" + tradeOff.title() + "**");
            page.list(tradeOff.findings().stream()
                    .map(finding -> finding.kind() + ": " + finding.topic() + ", " + finding.evidence() + "; "
                            + finding.cause())
                    .toList());
        }
        page.paragraph(TradeOff.LEGEND + " Lower is better in every row.");
        List<TrendMetric> metrics = Stream.of(
                        TrendMetric.counts(),
                        List.<TrendMetric>of(Count.TABLES_PER_GET, Local.LOG),
                        TrendMetric.measurements(outcome))
                .flatMap(List::stream)
                .filter(metric -> metric.isPresentIn(outcome))
                .toList();
        Table table = new Table("at " + ReportLabels.sizes(outcome.load().sizes()), outcome.names());
        metrics.forEach(metric -> table.row(
                metric.title(),
                outcome.names().stream().map(name -> cell(metric, name)).toList()));
        page.table(table);
        if (outcome.load().hasSeveralSizes() && page instanceof HtmlPage html) {
            html.heading("As the data grows");
            html.paragraph("Both axes are logarithmic, so a value of zero has no line.");
            html.html(new Legend(outcome.names()).html());
            html.plots(() -> metrics.forEach(
                    metric -> html.figure(metric.title(), plot(metric).narrow())));
        }
    }

    private String cell(TrendMetric metric, String name) {
        return IntStream.range(0, outcome.load().sizes().size())
                .mapToObj(size -> metric.estimate(outcome, name, size)
                        .map(Estimate::toString)
                        .orElse("–"))
                .collect(Collectors.joining(" → "));
    }

    private LogLogPlot plot(TrendMetric metric) {
        return new LogLogPlot(
                metric.title() + ", by number of keys",
                "keys",
                "",
                outcome.load().sizes().stream().map(Integer::doubleValue).toList(),
                ReportLabels::brief,
                ReportLabels::brief,
                outcome.names().stream().map(name -> series(metric, name)).toList());
    }

    private Series series(TrendMetric metric, String name) {
        return new Series(
                name,
                false,
                metric.trend(outcome, name).stream()
                        .map(value -> value.isNaN() ? OptionalDouble.empty() : OptionalDouble.of(value))
                        .toList());
    }
}
