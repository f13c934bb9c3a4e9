package kvstore.bench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import kvstore.bench.process.MachineInfo;

/** Collects the rounds of several stores, and renders their medians, their spreads and ratios of the medians. */
public final class RatioTable {
    private final List<String> stores;
    private final List<Ratio> ratios;
    private final Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();

    /** A column that divides the median of one store by that of another. */
    public record Ratio(String title, String store, String peer) {
        public static Ratio of(String store, String peer) {
            return new Ratio(store + " ÷ " + peer, store, peer);
        }
    }

    public RatioTable(String store, String peer) {
        this(List.of(store, peer), List.of(new Ratio("ratio", store, peer)));
    }

    public RatioTable(List<String> stores, List<Ratio> ratios) {
        this.stores = stores;
        this.ratios = ratios;
    }

    /** Adds one round's result. The column is one of the stores passed to the constructor. */
    public void add(String row, String column, double value) {
        rows.computeIfAbsent(row, absent -> new LinkedHashMap<>())
                .computeIfAbsent(column, absent -> new ArrayList<>())
                .add(value);
    }

    /** Returns the caption that names the rounds, the machine and the command. */
    public static String caption(int rounds, MachineInfo machine, String command) {
        return "Median of " + rounds + " rounds, ± half their range. " + Provenance.of(machine, command);
    }

    /** Returns the table in Markdown, followed by a caption. */
    public String markdown(String caption) {
        List<String> header = new ArrayList<>(stores);
        ratios.forEach(ratio -> header.add(ratio.title()));
        Table table = new Table("", header);
        rows.forEach((row, columns) -> {
            List<String> cells = new ArrayList<>();
            stores.forEach(store -> cells.add(Numbers.withSpread(sample(columns, store))));
            for (Ratio ratio : ratios) {
                double ours = sample(columns, ratio.store()).median().orElse(Double.NaN);
                double theirs = sample(columns, ratio.peer()).median().orElse(Double.NaN);
                cells.add(Numbers.ratio(OptionalDouble.of(ours / theirs)));
            }
            table.row(row, cells);
        });
        MarkdownPage page = new MarkdownPage();
        page.table(table);
        page.paragraph(caption);
        return page.end();
    }

    private static Sample sample(Map<String, List<Double>> columns, String store) {
        return Sample.of(columns.getOrDefault(store, List.of()), Double::doubleValue);
    }
}
