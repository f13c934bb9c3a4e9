package kvstore.bench.sidebyside;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Table;
import kvstore.bench.store.Subjects;

/** Renders the results as a Markdown page. */
public final class MarkdownReport {
    private final Results results;
    private final StoreColumns columns;
    private final MarkdownPage page = new MarkdownPage("Side by side");

    private MarkdownReport(Results results) {
        this.results = results;
        this.columns = StoreColumns.of(results, results.names());
    }

    /**
     * Renders the page.
     *
     * @param notes commentary on the results; may be empty
     */
    public static String of(Results results, String notes) {
        return new MarkdownReport(results).page(notes);
    }

    private String page(String notes) {
        page.paragraph("Made by `" + results.command() + "`. " + SettingsText.of(results));
        page.paragraph("Machine: " + results.machine().describe() + "."
                + results.machine().warning());
        if (!results.failures().isEmpty()) {
            page.paragraph("**Failed, so that figures are missing or of fewer rounds:**");
            page.list(results.failures());
        }
        section("Operations a second", columns.rates());
        ratios(Subjects.ROCKSDB, "RocksDB without filters");
        ratios(Subjects.ROCKSDB_FILTERED, "RocksDB with Bloom filters");
        besideTheBest();
        section("Time of one operation, µs: median, 99 %, 99.9 %", columns.latencies());
        page.paragraph("Every eighth operation is timed by itself.");
        section("Time to open after a kill, ms", medians(List.of(Metric.RECOVERY), ""));
        section("A new process", columns.coldStart());
        section("Bytes of Java's heap allocated for one operation", medians(Metric.rates(), ".allocated"));
        space();
        columns.describeStores(page);
        if (!notes.isBlank()) {
            page.heading("Notes");
            page.paragraph(notes);
        }
        return page.end();
    }

    private void section(String title, Table table) {
        if (!table.isEmpty()) {
            page.heading(title);
            page.table(table);
        }
    }

    private Table medians(List<Metric> metrics, String part) {
        return columns.table(metrics, (store, metric) -> Numbers.plain(results.median(store, metric + part)));
    }

    /** Appends each store's ratios to a baseline, if the baseline was measured. */
    private void ratios(String baseline, String title) {
        List<String> others = new ArrayList<>(results.names());
        if (others.remove(baseline) && !others.isEmpty()) {
            page.heading("As a ratio to " + title);
            page.paragraph(
                    "The median of each round's ratio to `" + baseline + "`. For times and sizes, lower is better.");
            page.table(StoreColumns.of(results, others)
                    .table(
                            results.compared(),
                            (store, metric) -> Numbers.ratio(results.ratio(store, baseline, metric))));
        }
    }

    /** Compares this project's engines with the best other store in each row, if at least two others were measured. */
    private void besideTheBest() {
        List<String> own = results.names().stream().filter(Subjects::isOwn).toList();
        if (own.isEmpty() || results.names().size() - own.size() < 2) {
            return;
        }
        Map<Metric, String> best = new LinkedHashMap<>();
        results.compared().forEach(metric -> best(metric, own).ifPresent(store -> best.put(metric, store)));
        page.heading("As a ratio to the best of the others");
        page.paragraph(own.stream()
                .map(engine -> "`" + engine + "` in " + aheadIn(engine, best) + " of " + best.size())
                .collect(Collectors.joining(
                        ", ", "Of times and of bytes, less is better. Ahead of the best: ", " rows.")));
        Table table =
                new Table("", Stream.concat(own.stream(), Stream.of("the best")).toList());
        best.forEach((metric, other) -> {
            Stream<String> ratios =
                    own.stream().map(engine -> Numbers.ratio(results.ratio(engine, other, metric.name())));
            table.row(metric.title(), Stream.concat(ratios, Stream.of(other)).toList());
        });
        page.table(table);
    }

    private Optional<String> best(Metric metric, List<String> leftOut) {
        Comparator<String> byMedian = Comparator.comparingDouble(
                store -> results.median(store, metric.name()).orElseThrow());
        return metric.measuredBy(results).stream()
                .filter(store -> !leftOut.contains(store))
                .max(metric.moreIsBetter() ? byMedian : byMedian.reversed());
    }

    private long aheadIn(String engine, Map<Metric, String> best) {
        return best.entrySet().stream()
                .filter(row -> {
                    OptionalDouble ratio =
                            results.ratio(engine, row.getValue(), row.getKey().name());
                    return ratio.isPresent()
                            && (ratio.getAsDouble() > 1) == row.getKey().moreIsBetter();
                })
                .count();
    }

    private void space() {
        Table table = columns.table("");
        table.rowIfAny("on disk after fillrandom, MB", columns.medians("diskBytes", 1e-6));
        table.rowIfAny("on disk after overwrite, MB", columns.medians(Metric.OVERWRITTEN.name(), 1e-6));
        table.rowIfAny("peak resident memory, mapped files included, MB", columns.medians("peakResidentBytes", 1e-6));
        table.rowIfAny("peak resident memory without files, MB", columns.medians("peakAnonymousBytes", 1e-6));
        table.rowIfAny("kept after the kill, % of the writes", columns.medians("recovery.kept", 100));
        section("Space and memory", table);
    }
}
