package kvstore.bench.plot;

import java.util.List;
import java.util.Locale;
import kvstore.base.Html;

/** Horizontal bars with error bars, each below its label, so that the plot stays legible on a phone. */
public record IntervalPlot(String title, List<Bar> bars) {
    private static final int WIDTH = 340;
    private static final int MARGIN = 4;
    private static final int ROW_HEIGHT = 34;
    private static final int TITLE_HEIGHT = 32;
    private static final int TEXT_HEIGHT = 14;
    private static final int BAR_HEIGHT = 10;

    private static final String STYLE = """
            <style>
            svg { background: #fff; } text { font: 12px system-ui, sans-serif; fill: #1d2433; }
            .own { fill: #7db4e0; } .spread { stroke: #1d2433; }
            </style>
            """;

    /** One bar, with the ends of its error bar, and its value as it is printed. */
    public record Bar(String name, double value, double low, double high, String text) {}

    public IntervalPlot {
        bars = List.copyOf(bars);
    }

    /** Renders inline SVG without the title. The page must define the CSS classes {@code own} and {@code spread}. */
    public String inline() {
        return String.format(
                Locale.ROOT,
                "<svg viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">%n%s</svg>",
                WIDTH,
                height(),
                Html.escape(title),
                bars(0));
    }

    /** Renders an SVG file with the plots below each other. */
    public static String document(List<IntervalPlot> plots) {
        StringBuilder body = new StringBuilder();
        int top = 0;
        for (IntervalPlot plot : plots) {
            top += TITLE_HEIGHT;
            body.append("<g font-weight=\"bold\">" + Svg.text(MARGIN, top - 6, "start", plot.title) + "</g>\n")
                    .append(plot.bars(top));
            top += plot.height();
        }
        return String.format(
                Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\">%n%s%s</svg>%n",
                WIDTH,
                top,
                STYLE,
                body);
    }

    private int height() {
        return bars.size() * ROW_HEIGHT;
    }

    private String bars(int top) {
        double most = bars.stream().mapToDouble(Bar::high).max().orElse(0);
        double scale = most <= 0 ? 0 : (WIDTH - 2 * MARGIN) / most;
        StringBuilder svg = new StringBuilder();
        int y = top + TEXT_HEIGHT;
        for (Bar bar : bars) {
            svg.append(Svg.text(MARGIN, y, "start", bar.name())).append(Svg.text(WIDTH - MARGIN, y, "end", bar.text()));
            double upper = y + MARGIN;
            svg.append(String.format(
                    Locale.ROOT,
                    "<rect class=\"own\" x=\"%d\" y=\"%.0f\" width=\"%.1f\" height=\"%d\"/>%n",
                    MARGIN,
                    upper,
                    Math.max(1, bar.value() * scale),
                    BAR_HEIGHT));
            if (bar.high() > bar.low()) {
                double left = MARGIN + bar.low() * scale;
                double right = MARGIN + bar.high() * scale;
                svg.append(Svg.line("spread", left, right, upper + BAR_HEIGHT / 2.0, upper + BAR_HEIGHT / 2.0))
                        .append(Svg.line("spread", left, left, upper, upper + BAR_HEIGHT))
                        .append(Svg.line("spread", right, right, upper, upper + BAR_HEIGHT));
            }
            y += ROW_HEIGHT;
        }
        return svg.toString();
    }
}
