package kvstore.course.raft;

import com.google.gson.Gson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import kvstore.base.Html;
import kvstore.course.page.Page;
import kvstore.raft.trace.RunTrace;
import kvstore.raft.trace.Variant;

/**
 * Renders a simulated run as a self-contained HTML page. Clicking a step shows which rules decided it, and what would
 * have happened had its message been lost.
 */
public final class RunPage {
    private static final Page PAGE = new Page(RunPage.class);

    private RunPage() {}

    /**
     * Returns the HTML page.
     *
     * @param title the page title
     * @param failed whether the last step violated a check
     * @param variants alternative runs in which one message is lost, delayed or duplicated
     * @param command the command that replays the run, for further editing
     * @param text the command's text output, as a fallback for the graphics
     */
    public static String of(
            String title, boolean failed, RunTrace trace, List<Variant> variants, String command, String text)
            throws IOException {
        return PAGE.of(
                "run.html",
                Map.of(
                        "title", Html.escape(title),
                        "kind", failed ? "failed" : "sound",
                        "style", PAGE.resource("run.css"),
                        "command", Html.escape(command),
                        "text", Html.escape(text),
                        "trace", new Gson().toJson(trace),
                        "variants", new Gson().toJson(variants),
                        "script", PAGE.resource("run.js")));
    }
}
