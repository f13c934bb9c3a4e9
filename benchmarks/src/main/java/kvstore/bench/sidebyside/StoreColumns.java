package kvstore.bench.sidebyside;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Page;
import kvstore.bench.report.Table;

/**
 * Builds result tables with one column per store. Rows without any values are omitted.
 *
 * @param titles the column titles by store name, in column order
 */
public record StoreColumns(Results results, Map<String, String> titles) {
    /** The stores shown in the documentation, with their display names. */
    public static final Map<String, String> KNOWN = new LinkedHashMap<>();

    static {
        KNOWN.put("leveled", "`leveled`");
        KNOWN.put("lsm", "`lsm`");
        KNOWN.put("map", "`map`");
        KNOWN.put("rocksdb-bloom", "RocksDB");
        KNOWN.put("lmdb", "LMDB");
        KNOWN.put("mvstore", "MVStore");
    }

    /** Returns columns for the given stores, titled with their command-line names. */
    static StoreColumns of(Results results, List<String> stores) {
        Map<String, String> titles = new LinkedHashMap<>();
        stores.forEach(store -> titles.put(store, store));
        return new StoreColumns(results, titles);
    }

    /** Returns columns for the given stores that were measured, titled with their display names. */
    public static StoreColumns known(Results results, Collection<String> stores) {
        Map<String, String> titles = new LinkedHashMap<>(KNOWN);
        titles.keySet().retainAll(stores);
        titles.keySet().retainAll(results.names());
        return new StoreColumns(results, titles);
    }

    public Table table(String corner) {
        return new Table(corner, List.copyOf(titles.values()));
    }

    /** Returns the cells of a row. */
    List<String> cells(Function<String, String> ofStore) {
        return titles.keySet().stream().map(ofStore).toList();
    }

    /** Returns a row of a metric's medians, multiplied by a unit conversion factor. */
    public List<String> medians(String metric, double factor) {
        return cells(store -> Numbers.plain(results.median(store, metric), factor));
    }

    /** Returns a table with a row per metric. {@code cell} maps a store name and a metric name to the cell's text. */
    public Table table(List<Metric> metrics, BiFunction<String, String, String> cell) {
        Table table = table("");
        metrics.forEach(metric -> table.rowIfAny(metric.title(), cells(store -> cell.apply(store, metric.name()))));
        return table;
    }

    public Table rates() {
        return table(Metric.rates(), (store, metric) -> Numbers.rate(results.median(store, metric)));
    }

    /** Returns the table of cold start metrics. */
    public Table coldStart() {
        return table(
                List.of(Metric.COLD_OPEN, Metric.COLD_GETS, Metric.COLD_FIRST),
                (store, metric) -> Numbers.plain(results.median(store, metric)));
    }

    /** Returns the latency table. It omits readseq, for which only whole scans are timed. */
    public Table latencies() {
        List<Metric> timed = Metric.rates().stream()
                .filter(metric -> !metric.name().equals("readseq"))
                .toList();
        return table(
                timed,
                (store, metric) -> Stream.of(".p50", ".p99", ".p999")
                        .map(part -> results.median(store, metric + part))
                        .filter(OptionalDouble::isPresent)
                        .map(Numbers::plain)
                        .collect(Collectors.joining(" / ")));
    }

    /** Appends the section that lists the measured versions. */
    public void describeStores(Page page) {
        page.heading("The stores");
        page.list(results.stores().entrySet().stream()
                .filter(store -> titles.containsKey(store.getKey()))
                .map(store -> ("**" + titles.get(store.getKey()) + "**: "
                                + store.getValue().version() + ". "
                                + store.getValue().note())
                        .strip())
                .toList());
    }
}
