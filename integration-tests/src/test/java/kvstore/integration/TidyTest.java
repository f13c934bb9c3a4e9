package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.repeat.Project;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Style checks that the formatter does not cover. */
class TidyTest {
    private static final int MAX_LINES = 500;
    private static final Pattern UNFINISHED = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|X" + "XX)\\b");

    /** Matches locale-sensitive calls: digits and upper case differ in some locales. */
    private static final Pattern OF_ONE_LANGUAGE = Pattern.compile(
            "String\\.format\\(\\s*+(?!Locale)|\\.formatted\\(|\\.printf\\(\\s*+(?!Locale)|\\.to(Lower|Upper)Case\\(\\)");

    /** Matches the non-prose lines of a page: code, tables, headings, HTML and images. */
    private static final Pattern NOT_PROSE = Pattern.compile("(?s:```.*?```)|(?m:^ *([|#<]|!\\[).*$)");

    private static final Pattern TARGET_OF_A_LINK = Pattern.compile("\\]\\([^)]*\\)");
    private static final int MAX_WIDTH = 140;

    private static final List<Path> SOURCES = new ArrayList<>();

    @BeforeAll
    static void findSources() throws IOException {
        for (Path module : Project.modules()) {
            try (Stream<Path> files = Files.walk(module.resolve("src"))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(SOURCES::add);
            }
        }
    }

    @Test
    void mavenInTheDirectoryOfAWeekBuildsThatWeekFromTheRoot() throws IOException {
        String shared = Files.readString(Project.root().resolve(".mvn/maven.config"));
        for (Path module : Project.modules()) {
            String name = Project.relative(module);
            if (name.matches("common|week[^/]*")) {
                assertThat(module.resolve(".mvn/maven.config"))
                        .hasContent(shared + "--file=../pom.xml\n--projects=:" + name);
            }
        }
    }

    @Test
    void noFileIsTooLong() throws IOException {
        for (Path source : SOURCES) {
            assertThat(Files.readAllLines(source).size())
                    .as("lines of %s", source)
                    .isLessThanOrEqualTo(MAX_LINES);
        }
        assertThat(SOURCES).hasSizeGreaterThan(40);
    }

    @Test
    void linesOfPagesHaveOneWidth() throws IOException {
        try (Stream<Path> pages = Files.walk(Project.root().resolve("docs"))) {
            for (Path page : pages.filter(file -> file.toString().endsWith(".md")
                            && !file.toString().contains("/benchmarks/")) // written by programs
                    .toList()) {
                String prose = NOT_PROSE.matcher(Files.readString(page)).replaceAll("");
                assertThat(TARGET_OF_A_LINK.matcher(prose).replaceAll("]").lines())
                        .as("lines of %s; wrap them at %d characters", page, MAX_WIDTH)
                        .allMatch(line -> line.length() <= MAX_WIDTH);
            }
        }
    }

    @Test
    void nothingIsLeftUnfinished() throws IOException {
        for (Path source : SOURCES) {
            assertThat(UNFINISHED.matcher(Files.readString(source)).find())
                    .as("%s has something left to do", source)
                    .isFalse();
        }
    }

    @Test
    void theProgramWritesTheSameInEveryLanguage() throws IOException {
        for (Path source : SOURCES) {
            if (source.toString().contains("/src/main/")) {
                assertThat(OF_ONE_LANGUAGE.matcher(Files.readString(source)).results())
                        .as(
                                "%s formats text as this machine's language has it; use String.format(Locale.ROOT, …)",
                                source)
                        .isEmpty();
            }
        }
    }

    /** Integration tests print concurrently. A single println is atomic, but a printf is not. */
    @Test
    void integrationTestsPrintAtomically() throws IOException {
        for (Path source : SOURCES) {
            if (source.toString().contains("/integration-tests/")) {
                assertThat(Files.readString(source))
                        .as("prints of %s", source)
                        .doesNotContain("System.out" + ".printf");
            }
        }
    }

    @Test
    void everyPackageIsDescribed() throws IOException {
        Set<String> packages = new TreeSet<>();
        Set<String> described = new TreeSet<>();
        for (Path source : SOURCES) {
            if (Project.relative(source).contains("/src/test/resources/")) {
                continue; // input of a test, such as a learner's solution
            }
            String name = source.toString().replaceAll(".*/java/|/[^/]*$", "");
            packages.add(name);
            if (source.endsWith("package-info.java") && Files.readString(source).contains("@NullMarked")) {
                described.add(name);
            }
        }

        assertThat(described).isEqualTo(packages);
    }

    /** The compiler of Eclipse and VS Code rejects a second declaration, although javac accepts it. */
    @Test
    void noModuleDeclaresAPackageTwice() {
        assertThat(SOURCES.stream()
                        .filter(source -> source.endsWith("package-info.java"))
                        .map(source -> Project.relative(source).replace("/src/test/", "/src/main/")))
                .doesNotHaveDuplicates();
    }
}
