package kvstore.bench.report;

import java.util.List;
import java.util.regex.Pattern;
import kvstore.base.Html;

/** A self-contained HTML page without scripts or external fonts. It follows the reader's dark mode preference. */
public final class HtmlPage implements Page {
    private static final String STYLE = """
            :root { color-scheme: light dark; --ink: #1d2433; --paper: #fff; --own: #1769aa; --other: #9aa7b8; --soft: #667; }
            @media (prefers-color-scheme: dark) {
              :root { --ink: #e6e9ef; --paper: #14171c; --own: #5cb0f0; --other: #566173; --soft: #9aa; }
            }
            body { font: 16px/1.5 system-ui, sans-serif; color: var(--ink); background: var(--paper); max-width: 60rem;
                   margin: 0 auto; padding: 1rem; }
            .plots { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr)); gap: 1.5rem; }
            figure { margin: 0; } figcaption { font-weight: 600; }
            svg { width: 100%; height: auto; } svg text { font: 11px system-ui, sans-serif; fill: var(--ink); }
            svg .label { text-anchor: end; } .own { fill: var(--own); } .other { fill: var(--other); }
            .spread { stroke: var(--ink); stroke-width: 1; } .axis { stroke: var(--soft); stroke-width: 1; }
            .scroll { overflow-x: auto; background: linear-gradient(to left, var(--paper) 40%, transparent) right / 3rem 100% no-repeat local,
                      linear-gradient(to left, var(--soft), transparent) right / 0.8rem 100% no-repeat scroll; }
            table { border-collapse: collapse; font-size: 0.875rem; margin: 0.4rem 0; }
            th, td { padding: 0.15rem 0.7rem 0.15rem 0; text-align: right; white-space: nowrap; }
            th:first-child, td:first-child { text-align: left; } thead th { border-bottom: 1px solid var(--soft); }
            polyline { fill: none; stroke-width: 2; } code { overflow-wrap: anywhere; }
            summary { cursor: pointer; } a { color: var(--own); }
            @media (max-width: 30rem) { th, td { white-space: normal; padding-right: 0.4rem; } th { overflow-wrap: anywhere; } }
            .legend { display: flex; flex-wrap: wrap; gap: 0.2rem 1.2rem; margin: 0.5rem 0; }
            .legend svg { width: 40px; height: 10px; vertical-align: middle; }
            """;

    private static final Pattern MARKED = Pattern.compile("`([^`]*)`|\\*\\*(.+?)\\*\\*|\\[([^]]+)]\\(([^) ]+)\\)");

    private final StringBuilder page = new StringBuilder();

    public HtmlPage(String title) {
        html(Html.pageStart(title, STYLE));
    }

    /** Appends markup without escaping it. */
    public void html(String markup) {
        page.append(markup);
    }

    @Override
    public void heading(String text) {
        html(element("h2", text) + "\n");
    }

    @Override
    public void paragraph(String text) {
        for (String paragraph : text.strip().split("\\n\\s*\\n", -1)) {
            if (!paragraph.isBlank()) {
                html(element("p", paragraph) + "\n");
            }
        }
    }

    @Override
    public void list(List<String> items) {
        if (!items.isEmpty()) {
            html("<ul>\n");
            items.forEach(item -> html(element("li", item) + "\n"));
            html("</ul>\n");
        }
    }

    @Override
    public void table(Table table) {
        html("<div class=\"scroll\"><table><thead><tr>");
        table.header().forEach(cell -> html("<th scope=\"col\">" + inline(cell) + "</th>"));
        html("</tr></thead><tbody>\n");
        for (List<String> row : table.rows()) {
            html("<tr>");
            row.forEach(cell -> html(element("td", cell)));
            html("</tr>\n");
        }
        html("</tbody></table></div>\n");
    }

    @Override
    public void folded(String summary, Table table) {
        html("<details>" + element("summary", summary) + "\n");
        table(table);
        html("</details>\n");
    }

    /** Appends a caption and, below it, a plot given as markup. */
    public void figure(String caption, String plot) {
        html("<figure>" + element("figcaption", caption) + "\n" + plot + "</figure>\n");
    }

    /** Lays out the figures that the action appends side by side. */
    public void plots(Runnable figures) {
        html("<div class=\"plots\">\n");
        figures.run();
        html("</div>\n");
    }

    @Override
    public String end() {
        return page + Html.PAGE_END;
    }

    private static String element(String tag, String text) {
        return "<" + tag + ">" + inline(text) + "</" + tag + ">";
    }

    private static String inline(String text) {
        return MARKED.matcher(Html.escape(text))
                .replaceAll(found -> found.group(1) != null
                        ? "<code>$1</code>"
                        : found.group(2) != null ? "<b>$2</b>" : "<a href=\"$4\">$3</a>");
    }
}
