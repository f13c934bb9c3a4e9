package kvstore.bench.plot;

import java.util.List;
import java.util.Locale;
import kvstore.base.Html;

/**
 * A table of bars, with a row per contender and a column per metric. Each column has its own scale.
 *
 * @param groups related columns; a group starts a new band of rows, and wraps after three columns
 */
public record BarTable(String title, List<String> names, List<List<Column>> groups) {
    private static final int COLUMNS_PER_BAND = 3;
    private static final int LETTER_WIDTH = 7;
    private static final int COLUMN_WIDTH = 240;
    private static final int BAR_WIDTH = 160;
    private static final int BAR_HEIGHT = 14;
    private static final int ROW_HEIGHT = 22;
    private static final int TOP = 26;

    private static final String STYLE = """
            <style>
            .bars text { font: 12px system-ui, sans-serif; fill: #1d2433; }
            .bars rect { fill: #1769aa; } .bars .head { font-weight: 600; font-size: 11px; }
            @media (prefers-color-scheme: dark) { .bars text { fill: #e6e9ef; } .bars rect { fill: #5cb0f0; } }
            </style>
            """;

    /** Renders inline SVG. */
    public String inline() {
        return svg("");
    }

    /** Renders a standalone SVG file. */
    public String standalone() {
        return svg(" xmlns=\"http://www.w3.org/2000/svg\"");
    }

    private String svg(String attributes) {
        StringBuilder bands = new StringBuilder();
        int top = 0;
        for (List<Column> group : groups) {
            for (int first = 0; first < group.size(); first += COLUMNS_PER_BAND) {
                band(bands, group.subList(first, Math.min(group.size(), first + COLUMNS_PER_BAND)), top);
                top += TOP + names.size() * ROW_HEIGHT + 4;
            }
        }
        return String.format(
                Locale.ROOT,
                "<svg%s class=\"bars\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">%n%s%s</svg>%n",
                attributes,
                x(COLUMNS_PER_BAND),
                top,
                Html.escape(title),
                STYLE,
                bands);
    }

    private void band(StringBuilder svg, List<Column> columns, int top) {
        for (int column = 0; column < columns.size(); column++) {
            text(svg, x(column), top + 18, "head", columns.get(column).title());
        }
        for (int row = 0; row < names.size(); row++) {
            row(svg, columns, row, top + TOP + row * ROW_HEIGHT);
        }
    }

    private void row(StringBuilder svg, List<Column> columns, int row, int top) {
        text(svg, 2, top + BAR_HEIGHT - 3, "name", names.get(row));
        for (int i = 0; i < columns.size(); i++) {
            double width = columns.get(i).share(row) * BAR_WIDTH;
            svg.append(String.format(
                    Locale.ROOT,
                    "<rect x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"%d\"/>%n",
                    x(i),
                    top,
                    width,
                    BAR_HEIGHT));
            text(
                    svg,
                    x(i) + (int) width + 5,
                    top + BAR_HEIGHT - 3,
                    "value",
                    columns.get(i).cell(row));
        }
    }

    private int x(int column) {
        int longestName = names.stream().mapToInt(String::length).max().orElse(0);
        return (longestName + 2) * LETTER_WIDTH + column * COLUMN_WIDTH;
    }

    private static void text(StringBuilder svg, int x, int y, String kind, String text) {
        svg.append(String.format(
                Locale.ROOT, "<text x=\"%d\" y=\"%d\" class=\"%s\">%s</text>%n", x, y, kind, Html.escape(text)));
    }
}
