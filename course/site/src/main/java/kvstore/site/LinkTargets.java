package kvstore.site;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Maps repository paths to site paths, and tracks the linked files that the site must include.
 *
 * <pre>
 * docs/README.md                docs/index.html        a page
 * docs/course/glossary.md       docs/course/glossary.html
 * docs/compare/compare.md       docs/compare/compare.md.html, because compare.html already exists
 * docs/compare/compare.svg      unchanged              images and HTML files
 * common/src/…/Disk.java        common/src/…/Disk.java.html    a source file
 * common                        common/index.html      a directory listing
 * </pre>
 */
final class LinkTargets {
    private static final Set<String> AS_THEY_ARE = Set.of("html", "svg", "png", "gif", "jpg", "webp", "css", "js");

    private final Repository repository;
    private final Set<String> pages;
    private final Set<String> asked = new HashSet<>();
    private final Deque<String> due = new ArrayDeque<>();

    LinkTargets(Repository repository, Set<String> pages) {
        this.repository = repository;
        this.pages = pages;
    }

    boolean isPage(String path) {
        return pages.contains(path);
    }

    /** Whether a file is copied unchanged instead of being rendered. */
    static boolean isCopied(String path) {
        String name = Paths.nameOf(path);
        return AS_THEY_ARE.contains(name.substring(name.lastIndexOf('.') + 1));
    }

    /** Returns the site path for a repository path; empty if there is no such file or directory. */
    Optional<String> place(String path) {
        if (isPage(path)) {
            return Optional.of(placeOfPage(path));
        }
        if (repository.isDirectory(path)) {
            String readme = Paths.inside(path, Repository.FIRST_PAGE);
            return isPage(readme) ? place(readme) : Optional.of(Paths.inside(path, "index.html"));
        }
        if (!repository.isFile(path)) {
            return Optional.empty();
        }
        return Optional.of(isCopied(path) ? path : path + ".html");
    }

    private String placeOfPage(String path) {
        if (Paths.nameOf(path).equals(Repository.FIRST_PAGE)) {
            return Paths.inside(Paths.directoryOf(path), "index.html");
        }
        String html = path.substring(0, path.length() - ".md".length()) + ".html";
        return repository.isFile(html) ? path + ".html" : html;
    }

    /** Returns the site path of a link target, and queues the target for inclusion in the site. */
    Optional<String> ask(String path) {
        Optional<String> place = place(path);
        boolean comesAnyway = isPage(path) || isPage(Paths.inside(path, Repository.FIRST_PAGE));
        if (place.isPresent() && !comesAnyway && asked.add(path)) {
            due.add(path);
        }
        return place;
    }

    /** Whether the path is included in the site. */
    boolean isThere(String path) {
        return isPage(path) || asked.contains(path);
    }

    /** Removes and returns the next queued link target, if any. Pages are never queued. */
    Optional<String> next() {
        return Optional.ofNullable(due.poll());
    }
}
