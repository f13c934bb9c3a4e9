package kvstore.site;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReadingOrderTest {
    private final Map<String, MarkdownPage> pages = new TreeMap<>();

    @Test
    void weeksComeWithTheirChaptersByNumberAndThenWhatTheMapNames() {
        page("README.md", "");
        page("docs/README.md", "[words](glossary.md) [labs](labs/README.md) [design](design.md) [words](glossary.md)");
        page("docs/week2/README.md", "");
        page("docs/week1/README.md", "");
        page("docs/week1/02-tail.md", "");
        page("docs/week1/01-record.md", "");
        page("docs/week1/more.md", "");
        page("docs/glossary.md", "");
        page("docs/design.md", "");
        page("docs/labs/README.md", "[soak](soak.md) [crash](crash.md)");
        page("docs/labs/bugs.md", "");
        page("docs/labs/crash.md", "");
        page("docs/labs/soak.md", "");
        page("docs/unnamed.md", "");
        page("week1-wal/README.md", "");

        assertThat(new ReadingOrder(pages).parts())
                .extracting(ReadingOrder.Part::title)
                .containsExactly("Begin here", "Week 1", "Week 2", "Reference", "Modules");
        assertThat(new ReadingOrder(pages).parts())
                .flatExtracting(ReadingOrder.Part::pages)
                .containsExactly(
                        "README.md",
                        "docs/README.md",
                        "docs/week1/README.md",
                        "docs/week1/01-record.md",
                        "docs/week1/02-tail.md",
                        "docs/week1/more.md",
                        "docs/week2/README.md",
                        "docs/labs/README.md",
                        "docs/labs/soak.md",
                        "docs/labs/crash.md",
                        "docs/labs/bugs.md",
                        "docs/design.md",
                        "docs/glossary.md",
                        "docs/unnamed.md",
                        "week1-wal/README.md");
    }

    @Test
    void nextAndPreviousSkipThePagesThatTheLinksSkip() {
        page("docs/week1/README.md", "[first](01-record.md) [optional](02-tuning.md)");
        page("docs/week1/01-record.md", "[next](project.md#goal)");
        page("docs/week1/02-tuning.md", "");
        page("docs/week1/project.md", "[next](../week2/README.md)");
        page("docs/week2/README.md", "");

        ReadingOrder order = new ReadingOrder(pages);

        assertThat(order.next(at("docs/week1/README.md"))).contains("docs/week1/01-record.md");
        assertThat(order.next(at("docs/week1/01-record.md"))).contains("docs/week1/project.md");
        assertThat(order.next(at("docs/week1/project.md"))).contains("docs/week2/README.md");
        assertThat(order.previous(at("docs/week2/README.md"))).contains("docs/week1/project.md");
        assertThat(order.parts().get(0).pages()).endsWith("docs/week1/project.md", "docs/week1/02-tuning.md");
    }

    @Test
    void guideFollowsTheWeeksInTheOrderOfItsIndex() {
        page("docs/week1/README.md", "");
        page("docs/internals/README.md", "[log](log.md) [week](../week1/README.md) [cluster](cluster.md)");
        page("docs/internals/cluster.md", "");
        page("docs/internals/log.md", "");

        assertThat(new ReadingOrder(pages).parts().get(1).pages())
                .containsExactly("docs/internals/README.md", "docs/internals/log.md", "docs/internals/cluster.md");
    }

    @Test
    void mainPathEndsBeforeItRepeats() {
        page("docs/week1/README.md", "[next](primer.md) [first](01-record.md)");
        page("docs/week1/primer.md", "[next](README.md)");

        assertThat(MainPath.of(pages)).containsExactly("docs/week1/README.md", "docs/week1/primer.md");
    }

    private MarkdownPage at(String path) {
        return requireNonNull(pages.get(path));
    }

    private void page(String path, String text) {
        pages.put(path, MarkdownPage.of(path, "# " + path + "\n\n" + text + "\n"));
    }
}
