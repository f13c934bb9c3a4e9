package kvstore.bench.sidebyside;

import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import kvstore.bench.plot.BarPlot;
import kvstore.bench.report.HtmlPage;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Sample;
import kvstore.bench.store.Subjects;

/** Renders the results as an HTML page with plots. */
public final class HtmlReport {
    private HtmlReport() {}

    public static String of(Results results) {
        HtmlPage page = new HtmlPage("Side by side");
        page.paragraph("Made by `" + results.command() + "`. "
                + results.machine().describe() + "." + results.machine().warning());
        page.paragraph(SettingsText.of(results));
        page.paragraph(
                "Operations a second, median of " + results.rounds() + " rounds; the thin line runs from the worst"
                        + " round to the best. The number after it is the ratio to RocksDB without filters.");
        page.plots(() -> Stream.concat(Metric.rates().stream(), Stream.of(Metric.RECOVERY))
                .forEach(metric -> plot(results, metric, page)));
        return page.end();
    }

    private static void plot(Results results, Metric metric, HtmlPage page) {
        List<BarPlot.Bar> bars = metric.measuredBy(results).stream()
                .map(store -> bar(results, metric, store))
                .toList();
        if (!bars.isEmpty()) {
            page.figure(metric.title(), new BarPlot(metric.title(), bars).inline());
        }
    }

    private static BarPlot.Bar bar(Results results, Metric metric, String store) {
        Sample rounds = results.sample(store, metric.name());
        double median = rounds.median().orElse(0);
        OptionalDouble ratio = results.ratio(store, Subjects.ROCKSDB, metric.name());
        String number = String.format(Locale.ROOT, "%,.0f", median)
                + (ratio.isEmpty() ? "" : " (" + Numbers.ratio(ratio) + "×)");
        return new BarPlot.Bar(
                store, Subjects.isOwn(store), median, rounds.spread().orElse(0), number);
    }
}
