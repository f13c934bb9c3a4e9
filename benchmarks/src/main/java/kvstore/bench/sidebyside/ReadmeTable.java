package kvstore.bench.sidebyside;

import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Table;
import kvstore.bench.store.Compressions;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;

/**
 * The table of headline results in the README, inserted between two marker comments.
 *
 * @param origin the number of rounds and the command that produced them
 */
public record ReadmeTable(Results results, String origin) {
    public static final String BEGIN = "<!-- made by benchmarks/run: begin -->";
    public static final String END = "<!-- made by benchmarks/run: end -->";

    /** The stores that are shown, if they were measured. */
    public static final List<String> STORES = List.of("leveled", Subjects.ROCKSDB_FILTERED, "lmdb");

    /** The workloads that the table's rows require. */
    public static final List<Workload> WORKLOADS = List.of(
            Workload.FILLRANDOM,
            Workload.READRANDOM,
            Workload.READMISSING,
            Workload.READSEQ,
            Workload.FILLSYNC16,
            Workload.READCOLD);

    public static ReadmeTable of(Results results) {
        String rounds = results.rounds() + (results.rounds() == 1 ? " round" : " rounds");
        return new ReadmeTable(results, rounds + " of `" + results.command() + "`");
    }

    /**
     * Returns the page with the text between the markers replaced by this table.
     *
     * @throws IllegalArgumentException if the page lacks the markers
     */
    public String putInto(String readme) {
        requireMarks(readme);
        int begin = readme.indexOf(BEGIN);
        int end = readme.indexOf(END);
        return readme.substring(0, begin + BEGIN.length()) + "\n" + markdown() + readme.substring(end);
    }

    /**
     * Checks that a page contains the table's markers.
     *
     * @throws IllegalArgumentException if the page lacks the markers
     */
    public static void requireMarks(String readme) {
        int begin = readme.indexOf(BEGIN);
        if (begin < 0 || readme.indexOf(END) < begin) {
            throw new IllegalArgumentException(
                    "the page lacks the marks '" + BEGIN + "' and '" + END + "', between which the table is to stand");
        }
    }

    private String markdown() {
        Plan plan = results.plan();
        StoreColumns columns = StoreColumns.known(results, STORES);
        Table table = columns.table("operations a second");
        table.row("put, random keys", rates(columns, "fillrandom", 1));
        table.row("put and fsync, 16 threads", rates(columns, "fillsync16", 1));
        table.row("get, random keys", rates(columns, "readrandom", 1));
        table.rowIfAny("the same in the first half second of a process", rates(columns, Metric.COLD_GETS.name(), 2));
        table.row("get, absent keys", rates(columns, "readmissing", 1));
        table.row("scan, entries", rates(columns, "readseq", 1));
        MarkdownPage page = new MarkdownPage();
        page.table(table);
        page.paragraph(String.format(
                Locale.ROOT,
                "%,d keys of %d bytes with %s%s; median of %s. %s.",
                plan.count(),
                Keys.BYTES,
                plan.valuesTitle(),
                plan.compresses()
                        ? ", compressed with " + Compressions.title(plan.compression()) + " (not by LMDB)"
                        : "",
                origin,
                results.machine().describe()));
        return page.end();
    }

    private List<String> rates(StoreColumns columns, String metric, int perSecond) {
        return columns.cells(store -> {
            OptionalDouble rate = results.median(store, metric);
            return rate.isEmpty() ? "" : thousands(perSecond * rate.getAsDouble());
        });
    }

    private static String thousands(double rate) {
        if (rate >= 1e6) {
            return String.format(Locale.ROOT, rate >= 1e7 ? "%.1fM" : "%.2fM", rate / 1e6);
        }
        return String.format(Locale.ROOT, "%.0fk", rate / 1e3);
    }
}
