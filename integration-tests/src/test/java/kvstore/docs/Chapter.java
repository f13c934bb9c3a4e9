package kvstore.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A chapter of a week, {@code docs/weekN/NN-name.md}, with its sections.
 *
 * @param sections the lines under each second-level heading, in order; a repeated heading appears once
 */
record Chapter(Page page, int week, int number, Map<String, List<String>> sections) {
    private static final Pattern FILE = Pattern.compile("docs/week([0-9]+)/([0-9]{2})-[a-z0-9-]+\\.md");
    private static final String HEADING = "## ";

    /** Returns the chapters of the weeks in reading order. */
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

    /** Returns the chapters of each directory. */
    static List<List<Chapter>> byDirectory() throws IOException {
        return List.copyOf(all().stream()
                .collect(Collectors.groupingBy(
                        chapter -> chapter.page().file().resolveSibling(""), LinkedHashMap::new, Collectors.toList()))
                .values());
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

    String fileName() {
        return String.valueOf(page.file().getFileName());
    }

    @Override
    public String toString() {
        return Documentation.name(page);
    }
}
