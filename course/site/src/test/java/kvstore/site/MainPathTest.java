package kvstore.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Test;

/** Follows the {@code next} links of the project's own course. */
class MainPathTest {
    private static final int WEEKS = 10;

    private final Map<String, MarkdownPage> pages = new TreeMap<>();
    private final List<String> path;

    MainPathTest() throws IOException {
        for (String page : Repository.at(Project.root()).pages()) {
            if (page.startsWith("docs/week")) {
                pages.put(page, MarkdownPage.read(Project.root(), page));
            }
        }
        path = MainPath.of(pages);
    }

    @Test
    void linksLeadThroughEachIntroductionAndTheFinalProjectToTheLastPage() {
        List<String> introductions = new ArrayList<>();
        for (int week = 1; week <= WEEKS; week++) {
            introductions.add("docs/week" + week + "/README.md");
        }

        assertThat(path)
                .containsSubsequence(introductions)
                .containsSequence("docs/week1/00-naive-store.md", "docs/week1/bytes.md")
                .containsSubsequence("docs/week9/README.md", "docs/week9/project.md", "docs/week10/README.md")
                .endsWith("docs/week10/finish.md");
    }

    @Test
    void linksReachEveryRequiredChapterAndNoOptionalPage() {
        List<String> required = pages.values().stream()
                .filter(page -> Paths.nameOf(page.path()).matches("[0-9]+-.+") && !isOptional(page))
                .map(MarkdownPage::path)
                .toList();

        assertThat(path).containsAll(required);
        assertThat(pages.values())
                .filteredOn(MainPathTest::isOptional)
                .map(MarkdownPage::path)
                .isNotEmpty()
                .doesNotContainAnyElementsOf(path);
    }

    private static boolean isOptional(MarkdownPage page) {
        return page.path().matches("docs/week1[12]/.*")
                || page.sections().get(0).text().contains(" Optional: ");
    }
}
