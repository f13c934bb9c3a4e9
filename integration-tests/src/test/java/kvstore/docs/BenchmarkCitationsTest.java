package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that a paragraph that links to benchmark results names only rows or columns of the linked sections. A new
 * run can rename or remove a row if its benchmark has changed.
 */
class BenchmarkCitationsTest {
    private static final Pattern LINK = Pattern.compile("\\]\\([./a-z]*benchmarks/(\\w+\\.md)#?([^)]*)\\)");

    /** A JMH method or a workload in backticks, or any text in quotes after the word "row". */
    private static final Pattern CITATION = Pattern.compile(
            "(?<=`)([a-z][a-z0-9]*[A-Z]\\w*|(fill|read|seek|delete|ycsb-)[a-z]+|overwrite)(?=`)|(?<=row \")[^\"]+");

    @Test
    void everyCitedRowIsPublished() throws IOException {
        List<String> stale = new ArrayList<>();
        for (Page page : Documentation.pages()) {
            // Each table row and list item is a paragraph of its own.
            for (String paragraph : Files.readString(page.file()).split("\n(?=\n|\\||- )", -1)) {
                unpublished(paragraph).forEach(row -> stale.add(Documentation.name(page) + ": " + row));
            }
        }

        assertThat(stale).as("cited rows that the linked results lack").isEmpty();
    }

    @Test
    void missingRowsAreNoticed() throws IOException {
        assertThat(unpublished(
                        "[See](../benchmarks/report.md) `readrandom`, `readrand`, `oldPart` and the row\n\"old row\"."))
                .containsExactly("readrand", "oldPart", "old row");
    }

    @Test
    void rowOfAnotherSectionDoesNotCount() throws IOException {
        assertThat(unpublished("[See](../benchmarks/report.md#parts) `readrandom`."))
                .containsExactly("readrandom");
    }

    private static List<String> unpublished(String paragraph) throws IOException {
        List<MatchResult> links = LINK.matcher(paragraph).results().toList();
        if (links.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (MatchResult link : links) {
            lines.addAll(section(link.group(1), link.group(2)));
        }
        return CITATION.matcher(paragraph.replace('\n', ' '))
                .results()
                .map(MatchResult::group)
                .filter(row -> lines.stream()
                        .noneMatch(Pattern.compile("\\| ([^|]*, )?" + Pattern.quote(row) + "[ ,]")
                                .asPredicate()))
                .toList();
    }

    /** Returns the lines between a heading and the next one, or the whole page if the anchor is empty. */
    private static List<String> section(String page, String anchor) throws IOException {
        List<String> lines = Files.readAllLines(
                Documentation.root().resolve("docs/benchmarks").resolve(page));
        if (anchor.isEmpty()) {
            return lines;
        }
        return lines.stream()
                .dropWhile(line -> !Page.anchorOf(line.replaceFirst("^#+ ", "")).equals(anchor))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .toList();
    }
}
