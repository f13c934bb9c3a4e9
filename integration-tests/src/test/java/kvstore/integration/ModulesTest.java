package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Keeps the course and the production store apart. Most rules are checked in the POMs, because a module can import only
 * its dependencies. {@link LayersIT} has the rules between packages.
 */
class ModulesTest {
    private static final List<String> COMMON = List.of("common", "protocol", "test-support");
    private static final List<String> SERVERS = List.of("server", "redis", "cluster", "operations", "etcd", "admin");
    private static final String MAIN = "[not(scope='test')]";

    static List<String> weeks() {
        return modules().filter(module -> module.startsWith("week")).toList();
    }

    static List<String> storeAndLibraries() {
        return modules()
                .filter(module -> module.matches("store/.*|common.*|embedded|client|kafka-streams"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void weekDependsOnlyOnCommonAndEarlierWeeks(String week) throws Exception {
        List<String> allowed = new ArrayList<>(COMMON);
        weeks().stream().filter(other -> number(other) < number(week)).forEach(allowed::add);

        assertThat(dependencies(week, "")).contains("common").isSubsetOf(allowed);
    }

    @ParameterizedTest
    @MethodSource("storeAndLibraries")
    void mainCodeOfTheStoreDependsOnNoWeek(String module) throws Exception {
        List<String> allowed = new ArrayList<>(List.of("kvstore-api", "kvstore-embedded"));
        storeAndLibraries().forEach(other -> allowed.add(other.replaceFirst(".*/", "")));

        assertThat(dependencies(module, MAIN)).isSubsetOf(allowed);
    }

    @ParameterizedTest
    @MethodSource("storeAndLibraries")
    void notEvenATestOfTheStoreDependsOnTheCommandLine(String module) throws Exception {
        assertThat(dependencies(module, "")).doesNotContain("cli", "admin");
    }

    @Test
    void commandsForServersDependOnNoWeekDirectly() throws Exception {
        assertThat(dependencies("cli/admin", MAIN)).contains("cli").doesNotContainAnyElementsOf(weeks());
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void weekIsSmallEnoughToReadEveryFile(String week) throws IOException {
        assertThat(mainLines(week)).as("main lines of %s", week).isBetween(1, week.endsWith("raft") ? 3_500 : 2_000);
    }

    @ParameterizedTest
    @CsvSource({"cli, 15500", "common, 12500"})
    void sharedModuleStaysWithinItsBudget(String module, int maxLines) throws IOException {
        assertThat(mainLines(module)).as("main lines of %s", module).isBetween(1, maxLines);
    }

    /** Both directories compile together, and may share a package, so the compiler cannot enforce this. */
    @ParameterizedTest
    @MethodSource("weeks")
    void weekUsesNoSupportCode(String week) throws IOException {
        List<Source> support = new ArrayList<>();
        for (String module : weeks()) {
            support.addAll(sources(module, "support"));
        }

        assertThat(support).isNotEmpty();
        for (Source main : sources(week, "main")) {
            assertThat(support.stream().filter(main::uses).map(Source::name))
                    .as("support classes that %s uses", main.name())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("modules")
    void onlyTestsDependOnTheChecks(String module) throws Exception {
        assertThat(dependencies(module, MAIN + "[classifier='checks']")).isEmpty();
        assertThat(sources(module, "main"))
                .filteredOn(source -> source.code().contains("import kvstore.simple.check."))
                .extracting(Source::name)
                .isEmpty();
    }

    @Test
    void cliDependsOnNoServer() throws Exception {
        assertThat(transitiveDependencies("cli")).contains("client").doesNotContainAnyElementsOf(SERVERS);
    }

    @Test
    void clientDependsOnNoServerAndNoEngine() throws Exception {
        assertThat(transitiveDependencies("store/client")).containsOnly("common", "protocol", "base");
    }

    /** A Java file. Its code has no comments or strings. */
    private record Source(String packageName, String name, String code) {
        private static final Pattern PROSE = Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*|\"[^\"\\n]*\"");

        static Source read(Path root, Path file) throws IOException {
            return new Source(
                    root.relativize(file.resolveSibling("")).toString().replace(File.separatorChar, '.'),
                    file.getFileName().toString().replace(".java", ""),
                    PROSE.matcher(Files.readString(file)).replaceAll(""));
        }

        boolean uses(Source other) {
            String reference =
                    packageName.equals(other.packageName) ? other.name : other.packageName + "." + other.name;
            return code.contains(reference)
                    && Pattern.compile("\\b" + reference + "\\b").matcher(code).find();
        }
    }

    private static List<Source> sources(String module, String kind) throws IOException {
        Path root = Project.root().resolve(module + "/src/" + kind + "/java");
        List<Source> sources = new ArrayList<>();
        for (Path file : filesIn(root)) {
            sources.add(Source.read(root, file));
        }
        return sources;
    }

    private static int mainLines(String module) throws IOException {
        int lines = 0;
        for (Path file : filesIn(Project.root().resolve(module + "/src/main/java"))) {
            lines += Files.readAllLines(file).size();
        }
        return lines;
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.exists(directory) ? Files.walk(directory) : Stream.empty()) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static Set<String> transitiveDependencies(String module) throws Exception {
        Set<String> all = new TreeSet<>();
        for (String artifact : dependencies(module, MAIN)) {
            all.add(artifact);
            // The directory "client" has the library kvstore-client.
            String directory = artifact.equals("client")
                    ? "store/client"
                    : modules()
                            .filter(other -> ("/" + other).endsWith("/" + artifact))
                            .findFirst()
                            .orElseThrow();
            all.addAll(transitiveDependencies(directory));
        }
        return all;
    }

    static Stream<String> modules() {
        return Project.modules().stream().map(Project::relative);
    }

    private static int number(String week) {
        return Integer.parseInt(week.replaceAll("\\D", ""));
    }

    /** Returns the modules that a POM or one of its profiles depends on, and that match an XPath predicate. */
    private static List<String> dependencies(String module, String predicate) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Project.root().resolve(module + "/pom.xml").toFile());
        NodeList found = (NodeList) XPathFactory.newInstance()
                .newXPath()
                .evaluate("//dependency[groupId='kvstore']" + predicate + "/artifactId", pom, XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> found.item(i).getTextContent())
                .toList();
    }
}
