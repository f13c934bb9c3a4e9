package kvstore.bench.report;

import java.util.List;

/** Builder of a report in Markdown or HTML. Text may contain {@code `code`}, {@code **bold**} and {@code [links](url)}. */
public interface Page {
    void heading(String text);

    /** Appends text unless it is blank. An empty line in the text starts a new paragraph. */
    void paragraph(String text);

    /** Appends a list unless it is empty. */
    void list(List<String> items);

    void table(Table table);

    /** Appends a table that is collapsed to its summary by default. */
    void folded(String summary, Table table);

    /** Returns the finished page, ending in a single newline. */
    String end();
}
