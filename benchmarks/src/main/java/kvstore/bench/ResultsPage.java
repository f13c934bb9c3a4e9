package kvstore.bench;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import kvstore.bench.growth.GrowthReport;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Table;
import kvstore.bench.sidebyside.Metric;
import kvstore.bench.sidebyside.Results;
import kvstore.bench.sidebyside.StoreColumns;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;

/** Renders the page of published benchmark results. */
public final class ResultsPage {
    /** The read workloads shown for stores that are larger than their cache. */
    private static final List<String> LARGE = List.of("readrandom", "readmissing", "seekrandom", "readseq");

    private final Results results;
    private final GrowthReport sizes;
    private final StoreColumns columns;
    private final MarkdownPage page = new MarkdownPage("Benchmark results");

    private ResultsPage(Results results, GrowthReport sizes) {
        this.results = results;
        this.sizes = sizes;
        this.columns = StoreColumns.known(results, results.names());
    }

    /**
     * Renders the page.
     *
     * @param made the command, commit and date of the run
     * @param parts the section on component microbenchmarks; may be empty
     */
    public static String of(Results results, GrowthReport sizes, String made, String parts) {
        return new ResultsPage(results, sizes).write(made, parts);
    }

    private String write(String made, String parts) {
        Plan plan = results.plan();
        page.paragraph("Unless a table names another, all results come from one run: " + made
                + ". [How they are measured](README.md).");
        page.paragraph("**Machine:** " + results.machine().describe() + ".");
        page.paragraph(String.format(
                Locale.ROOT,
                "**Settings:** %,d keys of %d bytes with %s, no compression. Each store has a memtable of %d MiB and a cache of"
                        + " %d MiB, where it has one. Java runs with `%s`, and native memory uses large pages, too.",
                plan.count(),
                Keys.BYTES,
                plan.valuesTitle(),
                plan.memtableBytes() >> 20,
                plan.cacheBytes() >> 20,
                String.join(" ", results.jvmArguments())));
        rounds();
        results.failures().forEach(failure -> page.paragraph("**Failed:** " + failure));
        page.heading("With compression");
        page.paragraph(
                "`leveled` compresses by default, and [another table](README.md#with-compression) measures it that way.");
        page.heading("Operations a second");
        page.paragraph(
                "Only the fillsync rows wait for an fsync. In the others, a write survives the end of the process, but not"
                        + " a power loss. MVStore and LMDB have no log, so they do less.");
        page.table(columns.rates());
        page.paragraph(
                "The disk's fsync time changes within minutes, so the fillsync rows [vary severalfold between runs](README.md#limits).");
        page.heading("Latency");
        page.paragraph("Median / 99 % / 99.9 % of the operations, in µs. Every eighth operation is timed.");
        page.table(columns.latencies());
        page.heading("A new process");
        page.paragraph(
                "The tables above are of warm processes. Here a new one opens the full store, and gets random keys.");
        page.table(columns.coldStart());
        space();
        largeStores();
        page.paragraph("<!-- benchmarks/publish parts: begin -->\n" + parts + "<!-- benchmarks/publish parts: end -->");
        columns.describeStores(page);
        return page.end();
    }

    private void rounds() {
        Map<Integer, String> names = columns.titles().keySet().stream()
                .collect(Collectors.groupingBy(
                        store -> results.of(store).size(),
                        Collectors.mapping(columns.titles()::get, Collectors.joining(", "))));
        page.paragraph("**Rounds:** "
                + names.entrySet().stream()
                        .sorted(Map.Entry.<Integer, String>comparingByKey().reversed())
                        .map(each -> each.getValue()
                                + (each.getKey() == 1 ? ": one round" : ": median of " + each.getKey() + " rounds"))
                        .collect(Collectors.joining("; "))
                + ".");
    }

    private void space() {
        page.heading("Opening, disk and memory");
        Table table = columns.table("");
        table.rowIfAny("open after a kill, ms", columns.medians("recovery", 1));
        table.rowIfAny("writes kept after the kill, %", columns.medians("recovery.kept", 100));
        table.rowIfAny("on disk after fillrandom, MB", columns.medians("diskBytes", 1e-6));
        table.rowIfAny("on disk after overwrite, MB", columns.medians(Metric.OVERWRITTEN.name(), 1e-6));
        table.rowIfAny("most memory, without mapped files, MB", columns.medians("peakAnonymousBytes", 1e-6));
        table.rowIfAny("heap allocated by a get, bytes", columns.medians("readrandom.allocated", 1));
        page.table(table);
    }

    private void largeStores() {
        page.heading("More data than cache");
        page.paragraph(String.format(
                Locale.ROOT,
                "Operations a second (readseq: entries a second) of `leveled` / RocksDB, with a cache of %d MiB, memtables of %d MiB"
                        + " and a heap of `%s`. The files fit into memory, so this shows the cost of finding, checking and copying"
                        + " a block, not of the disk.",
                sizes.settings().cacheBytes() >> 20,
                sizes.settings().memtableBytes() >> 20,
                String.join(" ", sizes.jvmArguments())));
        Table table = new Table("keys and values, MB", LARGE);
        for (long step : sizes.settings().steps()) {
            table.row(
                    String.format(Locale.ROOT, "%,d", step / 1_000_000),
                    LARGE.stream().map(metric -> both(step, metric)).toList());
        }
        page.table(table);
        sizes.gaps().forEach(gap -> page.paragraph("**Failed:** " + gap.store() + ": " + gap.failure()));
    }

    private String both(long step, String metric) {
        return sizes.stores().stream()
                .map(store -> Numbers.rate(sizes.median(step, store.name(), metric)))
                .collect(Collectors.joining(" / "));
    }
}
