package kvstore.site;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Generates the search index. It is a script, because a page opened from disk can load scripts but cannot fetch data.
 * Each entry holds a section's URL, page title, heading and text. Each term of the glossary is an entry of its own.
 */
final class SearchIndex {
    private static final String GLOSSARY = "docs/course/glossary.md";

    private SearchIndex() {}

    static String of(Collection<MarkdownPage> pages, LinkTargets targets) {
        List<List<String>> sections = new ArrayList<>();
        for (MarkdownPage page : pages) {
            String place = targets.place(page.path()).orElseThrow();
            for (Section section : page.path().equals(GLOSSARY) ? page.definitions() : page.sections()) {
                String anchor = section.level() > 1 ? "#" + section.id() : "";
                sections.add(List.of(place + anchor, page.title(), section.title(), section.text()));
            }
        }
        return "window.kvSearchIndex = " + new Gson().toJson(sections) + ";\n";
    }
}
