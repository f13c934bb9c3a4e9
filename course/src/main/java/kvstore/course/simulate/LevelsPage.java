package kvstore.course.simulate;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import kvstore.base.Html;
import kvstore.course.page.Page;
import kvstore.simulate.Amplification;
import kvstore.simulate.History;
import kvstore.simulate.Load;
import kvstore.simulate.Step;

/** Renders a simulation as a self-contained HTML page, with a slider over its steps and light and dark themes. */
public final class LevelsPage {
    private static final Page PAGE = new Page(LevelsPage.class);

    private LevelsPage() {}

    /**
     * Returns the HTML page.
     *
     * @param text the command's text output, as a fallback for the graphics
     */
    public static String of(String title, Load load, History history, String text) throws IOException {
        List<Step> steps = history.kept();
        String charts = CostChart.of("Bytes written per byte put", steps, Amplification::writeAmplification)
                + CostChart.of("Bytes kept per live byte", steps, Amplification::spaceAmplification)
                + CostChart.of("Tables that a get may look into", steps, Amplification::readAmplification);
        String summary = history.steps() == steps.size()
                ? "All " + steps.size() + " steps, flushes and compactions."
                : "Of " + history.steps() + " steps, flushes and compactions, " + steps.size() + " are shown.";
        return PAGE.of(
                "levels.html",
                Map.of(
                        "title", Html.escape(title),
                        "style", PAGE.resource("levels.css"),
                        "summary", summary,
                        "charts", charts,
                        "text", Html.escape(text),
                        "trace", HistoryJson.json(load, history),
                        "script", PAGE.resource("levels.js")));
    }
}
