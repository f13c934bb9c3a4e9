package kvstore.site;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The order of the pages: the start pages, the weeks, the guide to the production code, the pages linked from the
 * documentation index (ordered by their last link), and the modules. A week lists its part of the {@link MainPath}
 * first. Unlinked pages go at the end of their part.
 */
final class ReadingOrder {
    /** A titled group of pages. */
    record Part(String title, List<String> pages) {
        Part {
            pages = List.copyOf(pages);
        }
    }

    private static final Pattern WEEK = Pattern.compile("docs/week([0-9]+)/.+");
    private static final String GUIDE = "docs/internals/README.md";
    private static final Pattern NUMBERED = Pattern.compile("[0-9]+-.+");

    private final Map<String, MarkdownPage> pages;
    private final List<String> mainPath;
    private final Set<String> rest;
    private final List<Part> parts = new ArrayList<>();
    private final List<String> all;

    /** @param pages all pages by path, including the start pages */
    ReadingOrder(Map<String, MarkdownPage> pages) {
        this.pages = pages;
        this.mainPath = MainPath.of(pages);
        this.rest = new LinkedHashSet<>(pages.keySet().stream().sorted().toList());
        parts.add(new Part("Begin here", taken(List.of(Repository.FIRST_PAGE, Repository.MAP))));
        weeks().forEach((week, chapters) -> parts.add(new Part("Week " + week, taken(chapters))));
        Set<String> guide = new LinkedHashSet<>();
        addWithItsDirectory(GUIDE, guide);
        parts.add(new Part("Production code", taken(List.copyOf(guide))));
        parts.add(new Part("Reference", taken(reference())));
        parts.add(new Part("Modules", taken(List.copyOf(rest))));
        parts.removeIf(part -> part.pages().isEmpty());
        this.all = parts.stream().flatMap(part -> part.pages().stream()).toList();
    }

    List<Part> parts() {
        return List.copyOf(parts);
    }

    /** Returns the successor that a page names itself, or else the next page of the parts. */
    Optional<String> next(MarkdownPage page) {
        return MainPath.after(page).filter(pages::containsKey).or(() -> neighbour(all, page, 1));
    }

    /** Returns the previous page of the main path, or else the previous page of the parts. */
    Optional<String> previous(MarkdownPage page) {
        return neighbour(mainPath, page, -1).or(() -> neighbour(all, page, -1));
    }

    private static Optional<String> neighbour(List<String> order, MarkdownPage page, int step) {
        int at = order.indexOf(page.path());
        return at >= 0 && at + step >= 0 && at + step < order.size()
                ? Optional.of(order.get(at + step))
                : Optional.empty();
    }

    private List<String> taken(List<String> wanted) {
        return wanted.stream().filter(rest::remove).toList();
    }

    private SortedMap<Integer, List<String>> weeks() {
        SortedMap<Integer, List<String>> weeks = new TreeMap<>();
        for (String page : rest) {
            Matcher week = WEEK.matcher(page);
            if (week.matches()) {
                weeks.computeIfAbsent(Integer.valueOf(week.group(1)), number -> new ArrayList<>())
                        .add(page);
            }
        }
        Comparator<String> order = Comparator.comparingInt(this::placeOnMainPath)
                .thenComparingInt(ReadingOrder::rank)
                .thenComparing(Comparator.naturalOrder());
        weeks.values().forEach(chapters -> chapters.sort(order));
        return weeks;
    }

    private int placeOnMainPath(String page) {
        return mainPath.contains(page) ? mainPath.indexOf(page) : mainPath.size();
    }

    /** Sorts the overview first, then the numbered chapters, then the remaining pages. */
    private static int rank(String chapter) {
        String name = Paths.nameOf(chapter);
        return name.equals(Repository.FIRST_PAGE) ? 0 : NUMBERED.matcher(name).matches() ? 1 : 2;
    }

    private List<String> reference() {
        Set<String> named = new LinkedHashSet<>();
        for (String page : linksOf(Repository.MAP)) {
            addWithItsDirectory(page, named);
        }
        for (String page : rest) {
            if (page.startsWith("docs/")) {
                addWithItsDirectory(page, named);
            }
        }
        return List.copyOf(named);
    }

    /** Adds a page. A directory's README comes first and is followed by the other pages in that directory. */
    private void addWithItsDirectory(String page, Set<String> named) {
        String directory = Paths.directoryOf(page);
        boolean isOverview = Paths.nameOf(page).equals(Repository.FIRST_PAGE) && directory.startsWith("docs/");
        String overview = Paths.inside(directory, Repository.FIRST_PAGE);
        if (!isOverview) {
            if (directory.startsWith("docs/") && rest.contains(overview) && !named.contains(overview)) {
                addWithItsDirectory(overview, named);
            }
            named.add(page);
            return;
        }
        named.add(page);
        List<String> inside = new ArrayList<>(linksOf(page));
        rest.stream().filter(other -> !inside.contains(other)).forEach(inside::add);
        inside.stream()
                .filter(other -> Paths.directoryOf(other).equals(directory))
                .forEach(named::add);
    }

    /** Returns the pages that a page links to, ordered by the last link to each. */
    private List<String> linksOf(String page) {
        Set<String> links = new LinkedHashSet<>();
        MarkdownPage read = pages.get(page);
        if (read != null) {
            for (String link : read.links()) {
                read.resolve(link).filter(pages::containsKey).ifPresent(target -> {
                    links.remove(target);
                    links.add(target);
                });
            }
        }
        return List.copyOf(links);
    }
}
