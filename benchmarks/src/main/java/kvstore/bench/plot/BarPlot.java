package kvstore.bench.plot;

import java.util.List;
import java.util.Locale;
import kvstore.base.Html;

/**
 * A horizontal bar chart with error bars from the worst round to the best. The enclosing page must define the CSS
 * classes {@code label}, {@code own}, {@code other} and {@code spread}.
 *
 * @param title the accessible label
 */
public record BarPlot(String title, List<Bar> bars) {
    private static final int BAR_HEIGHT = 18;
    private static final int LEAST_LABEL_WIDTH = 90;
    private static final double LETTER_WIDTH = 6.3;
    private static final int NUMBER_WIDTH = 110;
    private static final int PLOT_WIDTH = 250;

    /**
     * One bar.
     *
     * @param own whether the bar is highlighted
     * @param value the bar's length
     * @param spread the half-width of the error bar, as a fraction of the value
     * @param text the label after the bar
     */
    public record Bar(String name, boolean own, double value, double spread, String text) {}

    public BarPlot {
        bars = List.copyOf(bars);
    }

    /** Renders inline SVG. */
    public String inline() {
        double most = bars.stream().mapToDouble(Bar::value).max().orElse(1);
        StringBuilder svg = new StringBuilder(String.format(
                Locale.ROOT,
                "<svg viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">%n",
                labelWidth() + PLOT_WIDTH + NUMBER_WIDTH,
                bars.size() * (BAR_HEIGHT + 6),
                Html.escape(title)));
        for (int i = 0; i < bars.size(); i++) {
            bar(svg, bars.get(i), i * (BAR_HEIGHT + 6), most <= 0 ? 0 : PLOT_WIDTH / most);
        }
        return svg.append("</svg>").toString();
    }

    private int labelWidth() {
        int longest = bars.stream().mapToInt(bar -> bar.name().length()).max().orElse(0);
        return Math.max(LEAST_LABEL_WIDTH, (int) (longest * LETTER_WIDTH) + 8);
    }

    private void bar(StringBuilder svg, Bar bar, int top, double scale) {
        double width = bar.value() * scale;
        int middle = top + BAR_HEIGHT / 2;
        int left = labelWidth();
        double best = left + Math.min(width * (1 + bar.spread()), PLOT_WIDTH);
        svg.append(String.format(
                Locale.ROOT,
                "<text x=\"%d\" y=\"%d\" class=\"label\">%s</text>"
                        + "<rect x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"%d\" class=\"%s\"/>"
                        + "<line x1=\"%.1f\" x2=\"%.1f\" y1=\"%d\" y2=\"%d\" class=\"spread\"/>"
                        + "<text x=\"%.1f\" y=\"%d\">%s</text>%n",
                left - 6,
                middle + 4,
                Html.escape(bar.name()),
                left,
                top,
                width,
                BAR_HEIGHT,
                bar.own() ? "own" : "other",
                left + width * (1 - bar.spread()),
                best,
                middle,
                middle,
                left + width + 6,
                middle + 4,
                Html.escape(bar.text())));
    }
}
