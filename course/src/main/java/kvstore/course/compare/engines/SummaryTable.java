package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;

/** A table of metrics at one size, with a column for each contender. Four fit into 80 columns. */
record SummaryTable(ComparisonResult outcome, List<String> names, int size, UnaryOperator<String> spelling) {
    private static final int LABEL_COLUMNS = 26;
    private static final int MIN_CELL_COLUMNS = 13;
    private static final int MAX_CELL_COLUMNS = 16;
    private static final int VALUE_COLUMNS = 6;
    private static final int MAX_CONTENDERS = (ComparisonText.COLUMNS - LABEL_COLUMNS) / MIN_CELL_COLUMNS;

    List<String> lines(String corner, List<Metric> metrics) {
        List<String> lines = new ArrayList<>();
        names.stream().gather(Gatherers.windowFixed(MAX_CONTENDERS)).forEach(some -> {
            lines.addAll(header(corner, some));
            metrics.forEach(metric -> lines.add(row(metric, some)));
        });
        return lines;
    }

    /** A name that is wider than its column is broken after a colon or an equals sign. */
    private List<String> header(String corner, List<String> some) {
        List<List<String>> parts = some.stream()
                .map(name -> name.length() < cellColumns() ? List.of(name) : List.of(name.split("(?<=[:=])")))
                .toList();
        int height = parts.stream().mapToInt(List::size).max().orElse(1);
        List<String> lines = new ArrayList<>();
        for (int above = height - 1; above >= 0; above--) {
            StringBuilder line = new StringBuilder(above == 0 ? corner : "");
            for (int column = 0; column < parts.size(); column++) {
                List<String> name = parts.get(column);
                String part = above < name.size() ? name.get(name.size() - 1 - above) : "";
                append(line, column, part, Math.min(part.length(), VALUE_COLUMNS - 1));
            }
            lines.add(line.toString());
        }
        return lines;
    }

    private String row(Metric metric, List<String> some) {
        StringBuilder line = new StringBuilder(" " + spelling.apply(metric.label()));
        for (int column = 0; column < some.size(); column++) {
            String cell = spelling.apply(metric.cell(outcome, some.get(column), size));
            append(line, column, cell, Math.min(cell.split(" ", -1)[0].length(), VALUE_COLUMNS));
        }
        return line.toString();
    }

    private int cellColumns() {
        return names.size() < MAX_CONTENDERS ? MAX_CELL_COLUMNS : MIN_CELL_COLUMNS;
    }

    /** Aligns the first {@code aligned} characters of a cell to the right. A cell that overflows keeps a leading space. */
    private void append(StringBuilder line, int column, String cell, int aligned) {
        int start = LABEL_COLUMNS + column * cellColumns() + VALUE_COLUMNS - aligned;
        line.repeat(' ', Math.max(1, start - line.length())).append(cell);
    }
}
