package kvstore.course.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import kvstore.cli.command.CommandContext;
import kvstore.course.compare.engines.ComparisonPage;
import kvstore.course.compare.engines.Report;
import kvstore.course.page.ReportFile;
import kvstore.lab.bugs.SourceTree;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code kv compare} that choose its outputs. */
final class ReportFlags {
    private static final String HTML = ".html";
    private static final String MARKDOWN = ".md";
    private static final String PLOT = ".svg";
    private static final String JSON = ".json";
    private static final Path STANDARD_OUTPUT = Path.of("-");

    @Option(names = "--details", description = "Also print all counts, and each workload's rate and percentiles.")
    boolean details;

    @Option(names = "--report", paramLabel = "FILE.html", description = "Write a self-contained page with plots.")
    @Nullable
    Path html;

    @Option(
            names = "--md",
            paramLabel = "FILE.md",
            description = "Write a Markdown page, with its plot beside it as FILE.svg.")
    @Nullable
    Path markdown;

    @Option(
            names = "--json",
            paramLabel = "FILE.json",
            description =
                    "Write all measurements. With -, they go to standard output, and the tables to standard error.")
    @Nullable
    Path json;

    @Option(
            names = "--baseline",
            paramLabel = "FILE.json",
            description = "Compare each engine with its earlier --json.")
    @Nullable
    Path baseline;

    @Option(names = "--replace", description = "Overwrite existing files.")
    boolean replace;

    /** Checks that the files can be written, so that a bad path cannot lose the results. */
    void check() throws IOException {
        if (html != null) {
            new ReportFile("--report", html).check(HTML, replace);
        }
        if (markdown != null) {
            new ReportFile("--md", markdown).check(MARKDOWN, replace);
            new ReportFile("--md", markdown).beside(MARKDOWN, PLOT).check(PLOT, replace);
        }
        if (json != null && !json.equals(STANDARD_OUTPUT)) {
            new ReportFile("--json", json).check(JSON, replace);
        }
    }

    void print(CommandContext context, String tables) throws IOException {
        if (STANDARD_OUTPUT.equals(json)) {
            context.environment().err().print(tables);
        } else {
            context.out().print(tables);
            context.out().flush();
        }
    }

    void writeJson(CommandContext context, String text) throws IOException {
        if (STANDARD_OUTPUT.equals(json)) {
            context.out().print(text);
            context.out().flush();
        } else if (json != null) {
            new ReportFile("--json", json).write(text);
        }
    }

    void writePages(Report report) throws IOException {
        if (html != null) {
            new ReportFile("--report", html).write(ComparisonPage.html(report, docsFrom(html)));
        }
        if (markdown != null) {
            ReportFile plot = new ReportFile("--md", markdown).beside(MARKDOWN, PLOT);
            plot.write(ComparisonPage.chart(report));
            String plotName = String.valueOf(plot.path().getFileName());
            new ReportFile("--md", markdown).write(ComparisonPage.markdown(report, docsFrom(markdown), plotName));
        }
    }

    /** Returns the URL of the manual. It is relative for a page in the repository, so that the two can move together. */
    private static String docsFrom(Path page) {
        Path root;
        try {
            root = SourceTree.find().root();
        } catch (
                IOException _) { // an installed program has no sources; the link then names the place in the repository
            return "docs/";
        }
        Path directory =
                Objects.requireNonNull(page.toAbsolutePath().normalize().getParent());
        if (directory.startsWith(root)) {
            int depth = directory.getNameCount() - root.getNameCount();
            return "../".repeat(depth) + "docs/";
        }
        return root.resolve("docs").toUri().toASCIIString().replace("(", "%28").replace(")", "%29");
    }
}
