package kvstore.bench;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.bench.growth.GrowthNotes;
import kvstore.bench.growth.GrowthPages;
import kvstore.bench.growth.GrowthPlot;
import kvstore.bench.growth.GrowthReport;
import kvstore.bench.report.Json;
import kvstore.bench.sidebyside.HtmlReport;
import kvstore.bench.sidebyside.MarkdownReport;
import kvstore.bench.sidebyside.ReadmeTable;
import kvstore.bench.sidebyside.Results;
import org.jspecify.annotations.Nullable;

/**
 * A directory of benchmark reports. Results are saved as JSON, and the pages are generated from them and from separate
 * notes files. Notes can therefore be added after a run, and the pages regenerated without measuring again.
 */
public record ReportDirectory(Path directory) {
    static final String SIDE_BY_SIDE = "report.json";
    static final String SIZES = "sizes.json";

    private static final Map<String, Class<? extends Record>> FILES = new TreeMap<>(Map.of(
            SIDE_BY_SIDE, Results.class,
            SIZES, GrowthReport.class));

    /**
     * Checks before a benchmark starts that its report can be written.
     *
     * @param made the results file that the run will replace; its current contents are not checked
     * @param readme the page to insert the table into, or null
     * @throws IllegalArgumentException if the directory or the page is not writable
     * @throws IOException if an input file of the pages cannot be read
     */
    void check(String made, @Nullable Path readme) throws IOException {
        OutputPaths.directory("--report", directory);
        if (readme != null) {
            OutputPaths.file("--readme", readme);
            ReadmeTable.requireMarks(Files.readString(readme));
        }
        for (Map.Entry<String, Class<? extends Record>> file : FILES.entrySet()) {
            if (!file.getKey().equals(made)) {
                load(file.getKey(), file.getValue());
            }
        }
        for (String notes : List.of("notes.md", "sizes-notes.md")) {
            text(notes);
        }
    }

    /** Checks that the directory contains results to render. */
    void checkRenderable(@Nullable Path readme) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IllegalArgumentException("there is no directory " + directory
                    + " with a report; a run with --report " + directory + " makes one");
        }
        if (FILES.keySet().stream().noneMatch(file -> Files.exists(directory.resolve(file)))) {
            throw new IllegalArgumentException(directory + " has none of " + String.join(", ", FILES.keySet())
                    + ", of which pages are made; a run with --report " + directory + " leaves them there");
        }
        if (readme != null && !Files.exists(directory.resolve(SIDE_BY_SIDE))) {
            throw new IllegalArgumentException("the table for --readme is made of " + directory.resolve(SIDE_BY_SIDE)
                    + ", which is not there; benchmarks/run --report " + directory + " makes it");
        }
        check("", readme);
    }

    void save(String file, Object measured) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(file), Json.write(measured));
    }

    /**
     * Writes every page for which results exist.
     *
     * @param readme an additional page to insert the table into, or null
     */
    public void render(@Nullable Path readme) throws IOException {
        Results results = load(SIDE_BY_SIDE, Results.class);
        if (results != null) {
            Files.writeString(directory.resolve("report.md"), MarkdownReport.of(results, text("notes.md")));
            Files.writeString(directory.resolve("report.html"), HtmlReport.of(results));
            if (readme != null) {
                Files.writeString(readme, ReadmeTable.of(results).putInto(Files.readString(readme)));
            }
        }
        GrowthReport growth = load(SIZES, GrowthReport.class);
        if (growth != null) {
            GrowthPages pages = new GrowthPages(growth, GrowthNotes.parse(text("sizes-notes.md")));
            Files.writeString(directory.resolve("sizes.md"), pages.markdown());
            Files.writeString(directory.resolve("sizes.html"), pages.html());
            for (GrowthPlot figure : growth.figures()) {
                Files.writeString(
                        directory.resolve(figure.file()), pages.plot(figure).standalone());
            }
        }
    }

    private <T extends Record> @Nullable T load(String file, Class<T> type) throws IOException {
        Path json = directory.resolve(file);
        return Files.exists(json) ? Json.read(json, type) : null;
    }

    private String text(String file) throws IOException {
        Path text = directory.resolve(file);
        try {
            return Files.exists(text) ? Files.readString(text) : "";
        } catch (CharacterCodingException e) {
            throw new IOException(text + " is no text in UTF-8; save it as such", e);
        }
    }
}
