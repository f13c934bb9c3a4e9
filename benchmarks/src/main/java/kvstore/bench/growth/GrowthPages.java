package kvstore.bench.growth;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import kvstore.bench.plot.LogLogPlot;
import kvstore.bench.plot.Series;
import kvstore.bench.report.HtmlPage;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Page;
import kvstore.bench.report.Table;
import kvstore.bench.store.StoreInfo;
import kvstore.bench.store.Subjects;

/** Renders the results of {@code SizesCommand} as Markdown with linked plots, or as HTML with inline plots. */
public record GrowthPages(GrowthReport report, GrowthNotes notes) {
    private static final String TITLE = "How speed falls with the size of the data";
    private static final String AXIS = "Bytes of keys and values";

    public String markdown() {
        Page page = new MarkdownPage(TITLE);
        return write(page, figure -> page.paragraph("![" + figure.title() + "](" + figure.file() + ")"));
    }

    public String html() {
        HtmlPage page = new HtmlPage(TITLE);
        return write(page, figure -> page.html("<figure>\n" + plot(figure).inline() + "</figure>\n"));
    }

    private String write(Page page, Consumer<GrowthPlot> showPlot) {
        page.paragraph("Made by `" + report.command() + "`. " + settings());
        page.paragraph("Machine: " + report.machine().describe() + "."
                + report.machine().warning());
        checked().forEach(page::paragraph);
        page.paragraph(notes.beginning());
        for (GrowthPlot figure : report.figures()) {
            page.heading(capitalised(figure.title()));
            showPlot.accept(figure);
            page.paragraph(capitalised(figure.unit()) + "; " + report.settings().constant() + ".");
            page.paragraph(notes.of(figure));
            page.table(table(figure));
            page.list(gaps(figure));
        }
        return page.end();
    }

    public LogLogPlot plot(GrowthPlot figure) {
        List<Long> steps = report.settings().steps();
        List<Series> series = new ArrayList<>();
        for (StoreInfo store : report.stores()) {
            series.add(new Series(
                    store.name(),
                    Subjects.isOwn(store.name()),
                    steps.stream()
                            .map(step -> report.median(step, store.name(), figure.name()))
                            .toList()));
        }
        return new LogLogPlot(
                figure.title(),
                AXIS,
                figure.unit(),
                steps.stream().map(Long::doubleValue).toList(),
                GrowthPlot::step,
                GrowthPlot::rate,
                series);
    }

    /** Returns a sentence for each store that was checked by a full scan, with the largest size checked. */
    private List<String> checked() {
        return report.stores().stream()
                .flatMap(store -> report.most(store.name(), "checked").stream()
                        .mapToObj(entries -> String.format(
                                Locale.ROOT,
                                "%s: at each step a scan was checked, and had every entry once, in order, with its value;"
                                        + " the largest had %,.0f.",
                                store.name(),
                                entries)))
                .toList();
    }

    private String settings() {
        return String.format(
                Locale.ROOT,
                "A process for each store and step, `%s`, which warms up first; memtable %d MiB, cache %d MiB; each step is"
                        + " looked at for %d s, except that a store is filled however long it takes, and a small one several"
                        + " times; %s. Writes do not wait for an fsync. Both axes are logarithmic.",
                String.join(" ", report.jvmArguments()),
                report.settings().memtableBytes() >> 20,
                report.settings().cacheBytes() >> 20,
                report.settings().seconds(),
                report.rounds() == 1 ? "one round" : "medians of " + report.rounds() + " rounds");
    }

    /** Extra columns have a statistic of this project's engines that explains changes in throughput. */
    private Table table(GrowthPlot figure) {
        List<String> columns =
                new ArrayList<>(report.stores().stream().map(StoreInfo::name).toList());
        boolean fills = figure.name().equals("fillrandom");
        String statistic = fills ? "tables" : figure.name() + ".hits";
        List<String> ours = columns.stream()
                .filter(Subjects::isOwn)
                .filter(store -> report.most(store, statistic).orElse(0) > 0)
                .toList();
        ours.forEach(store -> columns.add((fills ? "tables of " : "blocks from the cache, %, ") + store));
        Table table = new Table(AXIS.toLowerCase(Locale.ROOT), columns);
        for (long step : report.settings().steps()) {
            List<String> cells = new ArrayList<>();
            for (StoreInfo store : report.stores()) {
                OptionalDouble value = report.median(step, store.name(), figure.name());
                cells.add(value.isEmpty() ? "–" : Numbers.rate(value));
            }
            for (String store : ours) {
                OptionalDouble value = report.median(step, store, statistic);
                cells.add(value.isEmpty() ? "–" : Long.toString(Math.round(value.getAsDouble() * (fills ? 1 : 100))));
            }
            table.row(String.format(Locale.ROOT, "%,d", step), cells);
        }
        return table;
    }

    private List<String> gaps(GrowthPlot figure) {
        return report.gaps().stream()
                .filter(gap -> !gap.figures().containsKey(figure.name()))
                .map(gap -> String.format(
                        Locale.ROOT,
                        "%s, %s %,d: %s",
                        gap.store(),
                        AXIS.toLowerCase(Locale.ROOT),
                        gap.step(),
                        gap.failure()))
                .distinct()
                .toList();
    }

    private static String capitalised(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
