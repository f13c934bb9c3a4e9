package kvstore.bench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import kvstore.bench.process.MachineInfo;

/** Collects the rounds of two stores, and renders their medians, their spreads and the ratio of the medians. */
public final class RatioTable {
    private final String store;
    private final String peer;
    private final Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();

    public RatioTable(String store, String peer) {
        this.store = store;
        this.peer = peer;
    }

    /** Adds one round's result. The column is one of the two names passed to the constructor. */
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
        Table table = new Table("", List.of(store, peer, "ratio"));
        rows.forEach((row, columns) -> {
            Sample ours = Sample.of(columns.getOrDefault(store, List.of()), Double::doubleValue);
            Sample theirs = Sample.of(columns.getOrDefault(peer, List.of()), Double::doubleValue);
            double ratio = ours.median().orElse(Double.NaN) / theirs.median().orElse(Double.NaN);
            table.row(
                    row,
                    List.of(
                            Numbers.withSpread(ours),
                            Numbers.withSpread(theirs),
                            Numbers.ratio(OptionalDouble.of(ratio))));
        });
        MarkdownPage page = new MarkdownPage();
        page.table(table);
        page.paragraph(caption);
        return page.end();
    }
}
