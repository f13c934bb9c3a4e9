package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;

/** Checks that what a chapter links to, cites or names exists. {@link DocumentationIT} checks the commands' output. */
class ChaptersTest {
    private static final Pattern PROMISE = Pattern.compile("\\bP[0-9]{1,2}(?:\\.[0-9]+)?\\b");
    private static final Pattern STATED_PROMISE =
            Pattern.compile("(?:\\*\\*|^## )(P[0-9]{1,2}(?:\\.[0-9]+)?) ", Pattern.MULTILINE);
    private static final Pattern SOURCE = Pattern.compile("`(?:[a-z]+/)*([A-Z][A-Za-z0-9]*\\.java)`");
    private static final Pattern BYTES = Pattern.compile("\\b[0-9a-f]{2}(?: [0-9a-f]{2}){3,}\\b");

    static List<Chapter> chapters() throws IOException {
        return Chapter.all();
    }

    static List<Page> guide() throws IOException {
        return Documentation.pages().stream()
                .filter(page -> Documentation.name(page).startsWith("docs/internals/"))
                .toList();
    }

    static List<List<Chapter>> weeks() throws IOException {
        return Chapter.byDirectory();
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void linksLeadSomewhere(Chapter chapter) throws IOException {
        Links.check(chapter.page());
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void citedPromisesAreStatedInTheContracts(Chapter chapter) throws IOException {
        Set<String> cited = found(PROMISE, chapter.section("The rules you must keep"));

        assertThat(statedPromises()).as("promises in docs/contracts").containsAll(cited);
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void testsThatAreNamedExist(Chapter chapter) throws IOException {
        Map<String, List<Path>> sources = Documentation.sources();
        for (NamedTest test : NamedTest.in(chapter.spokenLines())) {
            List<Path> files = sources.getOrDefault(test.className() + ".java", List.of());
            assertThat(files).as("the test %s, which %s names", test, chapter).isNotEmpty();
            if (test.method().isPresent()) {
                List<String> texts = new ArrayList<>(); // two modules may each have a test of that name
                for (Path file : files) {
                    texts.add(Files.readString(file));
                }
                assertThat(texts)
                        .as("the test %s, which %s names", test, chapter)
                        .anyMatch(text -> text.contains(" " + test.method().get() + "("));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void sourcesThatAreNamedExist(Chapter chapter) throws IOException {
        Set<String> written = chapter.page().blocks().stream()
                .map(block -> block.marker().replaceFirst("^file: ", ""))
                .collect(Collectors.toSet());
        Map<String, List<Path>> sources = Documentation.sources();
        for (String named : found(SOURCE, chapter.spokenLines())) {
            String file = named.replaceAll(".*/|`", "");
            assertThat(written.contains(file) || sources.containsKey(file))
                    .as("%s, which %s names, is a source or a block of the chapter", file, chapter)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void chapterLinksTheFilesThatItDiscusses(Chapter chapter) throws IOException {
        Set<String> linked = chapter.spokenLines().stream()
                .flatMap(line -> Links.in(line).stream())
                .map(link -> link.to().replaceAll(".*/|#.*", ""))
                .filter(file -> file.endsWith(".java"))
                .collect(Collectors.toSet());
        Set<String> named = chapter.spokenLines().stream()
                .flatMap(line -> SOURCE.matcher(line).results())
                .map(source -> source.group(1))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        chapter.page().blocks().forEach(block -> named.remove(block.marker().replaceFirst("^file: ", "")));

        assertThat(linked).as("sources that %s links to", chapter).isNotEmpty().containsAll(named);
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void weekIsNumberedWithoutGapsAndLinksItsModuleAndItsPartOfTheGuide(List<Chapter> week) throws IOException {
        String overview = Files.readString(week.getFirst().page().file().resolveSibling("README.md"));

        assertThat(week.getFirst().number()).isBetween(0, 1);
        assertThat(week.getLast().number() - week.getFirst().number()).isEqualTo(week.size() - 1);
        assertThat(overview).containsPattern("\\(\\.\\./\\.\\./week[0-9]+-[a-z]+/README\\.md\\)");
        assertThat(Links.in(overview))
                .filteredOn(link -> link.to().contains("/internals/"))
                .hasSize(1);
    }

    @Test
    void guideHasAtMost25000Words() throws IOException {
        int words = 0;
        for (Page page : guide()) {
            words += Files.readString(page.file()).strip().split("\\s+", -1).length;
        }

        assertThat(words).isBetween(1, 25_000);
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void noSectionIsEmpty(Chapter chapter) {
        chapter.sections()
                .forEach((heading, lines) -> assertThat(lines)
                        .as("the section '%s' of %s", heading, chapter)
                        .anyMatch(line -> !line.isBlank() && !line.startsWith("[previous]")));
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void readmeOfAWeekLinksToEachOfItsChapters(List<Chapter> week) throws IOException {
        Page readme = Page.read(week.get(0).page().file().resolveSibling("README.md"));

        assertThat(readme.file())
                .content()
                .contains(week.stream().map(chapter -> "(" + chapter.fileName()).toList());
        Links.check(readme);
    }

    @Test
    void picturesAreValidDescribedAndSelfContained() throws Exception {
        DocumentBuilder parser = svgParser();
        List<Page> pages = new ArrayList<>(guide());
        chapters().forEach(chapter -> pages.add(chapter.page()));
        for (Page page : pages) {
            for (String line : page.prose().values()) {
                for (Links.Link link : Links.in(line)) {
                    if (link.to().endsWith(".svg") && !link.isElsewhere()) {
                        checkPicture(parser, link.target(page));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void bytesInPicturesAreThoseThatTheCommandsPrint(Chapter chapter) throws IOException {
        String printed = Files.readString(chapter.page().file());
        for (Links.Link link : Links.in(printed)) {
            if (link.to().endsWith(".svg") && !link.isElsewhere()) {
                List<String> drawn = Files.readAllLines(link.target(chapter.page()));
                assertThat(found(BYTES, drawn))
                        .as("bytes drawn in %s, which the chapter shows", link.to())
                        .allSatisfy(bytes -> assertThat(printed).contains(bytes));
            }
        }
    }

    private static void checkPicture(DocumentBuilder parser, Path file) throws Exception {
        Document svg;
        try (InputStream in = Files.newInputStream(file)) {
            svg = parser.parse(in);
        }
        assertThat(svg.getDocumentElement().getTagName()).as("%s", file).isEqualTo("svg");
        assertThat(svg.getDocumentElement().getAttribute("viewBox"))
                .as("viewBox of %s", file)
                .isNotBlank();
        boolean told = !svg.getDocumentElement().getAttribute("aria-label").isBlank()
                || svg.getElementsByTagName("title").getLength() > 0;
        assertThat(told).as("%s has a title or an aria-label", file).isTrue();
        assertThat(svg.getElementsByTagName("script").getLength())
                .as("scripts in %s", file)
                .isZero();
        assertThat(svg.getElementsByTagName("image").getLength())
                .as("images in %s", file)
                .isZero();
    }

    /** Returns a parser that loads no external resources. */
    private static DocumentBuilder svgParser() throws Exception {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        return factory.newDocumentBuilder();
    }

    private static Set<String> found(Pattern pattern, List<String> lines) {
        Set<String> found = new LinkedHashSet<>();
        for (String line : lines) {
            pattern.matcher(line).results().forEach(match -> found.add(match.group()));
        }
        return found;
    }

    private static Set<String> statedPromises() throws IOException {
        Set<String> stated = new LinkedHashSet<>();
        try (DirectoryStream<Path> pages =
                Files.newDirectoryStream(Documentation.root().resolve("docs/contracts"), "*.md")) {
            for (Path page : pages) {
                STATED_PROMISE.matcher(Files.readString(page)).results().forEach(match -> stated.add(match.group(1)));
            }
        }
        return stated;
    }
}
