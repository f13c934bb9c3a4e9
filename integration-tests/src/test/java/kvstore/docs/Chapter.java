package kvstore.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A chapter of the learning path: the page {@code docs/weekN/NN-name.md} and its sections.
 *
 * @param sections the lines under each second-level heading, in order; a repeated heading appears once
 */
record Chapter(Page page, int week, int number, Map<String, List<String>> sections) {
    private static final Pattern FILE = Pattern.compile("docs/week([0-9]+)/([0-9]{2})-[a-z0-9-]+\\.md");
    private static final String HEADING = "## ";

    /** Returns all chapters in reading order. */
    static List<Chapter> all() throws IOException {
        List<Chapter> chapters = new ArrayList<>();
        for (Page page : Documentation.pages()) {
            Matcher file = FILE.matcher(Documentation.name(page));
            if (file.matches()) {
                chapters.add(new Chapter(
                        page, Integer.parseInt(file.group(1)), Integer.parseInt(file.group(2)), sectionsOf(page)));
            }
        }
        chapters.sort(Comparator.comparingInt(Chapter::week).thenComparingInt(Chapter::number));
        return chapters;
    }

    /** Returns all chapters, each followed by its tuned page. */
    static List<Chapter> allWithTunedPages() throws IOException {
        List<Chapter> pages = new ArrayList<>();
        for (Chapter chapter : all()) {
            pages.add(chapter);
            chapter.tunedPage().ifPresent(pages::add);
        }
        return pages;
    }

    /** Returns the chapters by week number, omitting weeks without chapters. */
    static Map<Integer, List<Chapter>> byWeek() throws IOException {
        return all().stream().collect(Collectors.groupingBy(Chapter::week, LinkedHashMap::new, Collectors.toList()));
    }

    private static Map<String, List<String>> sectionsOf(Page page) throws IOException {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        List<String> lines = Files.readAllLines(page.file());
        List<String> section = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            boolean isProse = page.prose().containsKey(i + 1);
            if (isProse && lines.get(i).startsWith(HEADING)) {
                section = sections.computeIfAbsent(lines.get(i).substring(HEADING.length()), key -> new ArrayList<>());
            } else {
                section.add(lines.get(i));
            }
        }
        return sections;
    }

    /** The lines of a section; none if there is no such section. */
    List<String> section(String heading) {
        return sections.getOrDefault(heading, List.of());
    }

    /** Returns the page's non-blank prose lines, in order, without fenced blocks. */
    List<String> spokenLines() {
        return page.prose().keySet().stream()
                .sorted()
                .map(line -> String.valueOf(page.prose().get(line)))
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Whether the whole chapter belongs to the deeper track. */
    boolean isOptional() {
        return spokenLines().get(2).startsWith("*Optional:");
    }

    /** Returns the page that continues this chapter on the deeper track, if there is one. */
    Optional<Chapter> tunedPage() throws IOException {
        Path file = page.file().resolveSibling("tuned-" + fileName());
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Page tuned = Page.read(file);
        return Optional.of(new Chapter(tuned, week, number, sectionsOf(tuned)));
    }

    String fileName() {
        return String.valueOf(page.file().getFileName());
    }

    @Override
    public String toString() {
        return Documentation.name(page);
    }
}
