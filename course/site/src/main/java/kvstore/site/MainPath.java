package kvstore.site;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The main path of the course: the pages that a reader reaches from week 1 by following each page's {@code next} link.
 * A week's introduction without such a link continues with the first of its chapters that it links to.
 */
final class MainPath {
    private static final String START = "docs/week1/README.md";
    private static final Pattern INTRODUCTION = Pattern.compile("docs/week[0-9]+/README\\.md");
    private static final Pattern CHAPTER_LINK = Pattern.compile("[0-9]+-[^/]+");

    private MainPath() {}

    /** Returns the pages in order. The path ends at a page without a successor, or before a page would repeat. */
    static List<String> of(Map<String, MarkdownPage> pages) {
        Set<String> path = new LinkedHashSet<>();
        Optional<MarkdownPage> page = Optional.ofNullable(pages.get(START));
        while (page.isPresent() && path.add(page.get().path())) {
            page = after(page.get()).map(pages::get);
        }
        return List.copyOf(path);
    }

    /** Returns the path of the page that a page names as its successor. */
    static Optional<String> after(MarkdownPage page) {
        return page.linkLabelled("next").or(() -> firstChapter(page)).flatMap(page::resolve);
    }

    private static Optional<String> firstChapter(MarkdownPage page) {
        return INTRODUCTION.matcher(page.path()).matches()
                ? page.links().stream().filter(CHAPTER_LINK.asMatchPredicate()).findFirst()
                : Optional.empty();
    }
}
