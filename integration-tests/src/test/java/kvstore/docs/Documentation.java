package kvstore.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.repeat.Project;
import kvstore.suite.TestId;

/** The project's directory and the pages in it. */
final class Documentation {
    private static final Pattern TEST_SOURCE = Pattern.compile("(?!learn/|.*/target/).*/src/test/java/.*");
    private static final Map<String, List<Path>> SOURCES = new HashMap<>();

    private Documentation() {}

    static Path root() {
        return Project.root();
    }

    /** The README files of the project and its modules, the changelog, and everything in {@code docs}. */
    static List<Page> pages() throws IOException {
        List<Path> files = new ArrayList<>();
        Project.modules().stream()
                .map(module -> module.resolve("README.md"))
                .filter(Files::exists)
                .forEach(files::add);
        files.add(root().resolve("README.md"));
        files.add(root().resolve("store/README.md"));
        files.add(root().resolve("CHANGELOG.md"));
        try (Stream<Path> below = Files.walk(root().resolve("docs"))) {
            below.filter(file -> file.toString().endsWith(".md")).forEach(files::add);
        }
        List<Page> pages = new ArrayList<>();
        for (Path file :
                files.stream().distinct().sorted(Comparator.naturalOrder()).toList()) {
            pages.add(Page.read(file));
        }
        return pages;
    }

    /** Finds the source file of a class in any module. */
    static Optional<Path> sourceOf(String className) {
        String file = className.replace('.', '/') + ".java";
        return Project.modules().stream()
                .map(module -> module.resolve("src"))
                .flatMap(sources ->
                        Stream.of("main/java", "support/java", "test/java").map(sources::resolve))
                .map(directory -> directory.resolve(file))
                .filter(Files::exists)
                .findFirst();
    }

    /** Returns all Java sources of the project by file name, which need not be unique. The result is cached. */
    static synchronized Map<String, List<Path>> sources() throws IOException {
        if (SOURCES.isEmpty()) {
            SOURCES.putAll(findSources());
        }
        return SOURCES;
    }

    /** Returns the source file of each class in the modules' test directories. */
    static Map<TestId, Path> testSources() throws IOException {
        return sources().values().stream()
                .flatMap(List::stream)
                .filter(file -> TEST_SOURCE
                        .matcher(root().relativize(file).toString().replace('\\', '/'))
                        .matches())
                .collect(Collectors.toMap(TestId::ofSource, file -> file));
    }

    private static Map<String, List<Path>> findSources() throws IOException {
        Map<String, List<Path>> sources = new HashMap<>();
        List<Path> modules = new ArrayList<>(directoriesIn(root()));
        modules.addAll(directoriesIn(root().resolve("store")));
        modules.addAll(directoriesIn(root().resolve("packages")));
        for (Path module : modules) {
            if (Files.exists(module.resolve("pom.xml"))) {
                // Skips the module directory itself, where tools that attach to a running test create temporary files.
                for (Path part : directoriesIn(module)) {
                    if (!part.endsWith("target")) {
                        addSources(part, sources);
                    }
                }
            }
        }
        return sources;
    }

    private static List<Path> directoriesIn(Path directory) throws IOException {
        try (Stream<Path> names = Files.list(directory)) {
            return names.filter(Files::isDirectory).toList();
        }
    }

    private static void addSources(Path directory, Map<String, List<Path>> sources) throws IOException {
        try (Stream<Path> below = Files.walk(directory)) {
            below.filter(file -> file.toString().endsWith(".java")
                            && root().relativize(file).toString().contains("src/"))
                    .sorted()
                    .forEach(file -> sources.computeIfAbsent(
                                    String.valueOf(file.getFileName()), name -> new ArrayList<>())
                            .add(file));
        }
    }

    /**
     * Returns the source text of the matching classes under a project directory.
     *
     * @param className may contain {@code *} as a wildcard
     */
    static List<String> sources(String directory, String className) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> below = Files.walk(root().resolve(directory))) {
            for (Path file : below.toList()) {
                if (String.valueOf(file.getFileName()).matches(className.replace("*", ".*") + "\\.java")) {
                    texts.add(Files.readString(file));
                }
            }
        }
        return texts;
    }

    /** Returns a page's path relative to the project directory. */
    static String name(Page page) {
        return root().relativize(page.file()).toString();
    }
}
