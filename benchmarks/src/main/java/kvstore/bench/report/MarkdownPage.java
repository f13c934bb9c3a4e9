package kvstore.bench.report;

import java.util.List;

/** A Markdown page. */
public final class MarkdownPage implements Page {
    private final StringBuilder page = new StringBuilder();

    /** Creates a page fragment without a title. */
    public MarkdownPage() {}

    public MarkdownPage(String title) {
        paragraph("# " + title);
    }

    @Override
    public void heading(String text) {
        paragraph("## " + text);
    }

    @Override
    public void paragraph(String text) {
        if (!text.isBlank()) {
            page.append(text.strip()).append("\n\n");
        }
    }

    @Override
    public void list(List<String> items) {
        paragraph(String.join("\n", items.stream().map(item -> "- " + item).toList()));
    }

    @Override
    public void table(Table table) {
        row(table.header());
        page.append("|---|").append("---:|".repeat(table.header().size() - 1)).append('\n');
        table.rows().forEach(this::row);
        page.append('\n');
    }

    @Override
    public void folded(String summary, Table table) {
        paragraph("<details><summary>" + summary + "</summary>");
        table(table);
        paragraph("</details>");
    }

    private void row(List<String> cells) {
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    @Override
    public String end() {
        return page.toString().stripTrailing() + "\n";
    }
}
