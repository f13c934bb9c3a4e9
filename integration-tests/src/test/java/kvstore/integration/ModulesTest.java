package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import kvstore.repeat.Project;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Keeps the course and the production store apart. The rules are checked in the POMs, because a module can import only
 * its dependencies. {@link LayersIT} has the rules between packages.
 */
class ModulesTest {
    private static final List<String> COMMON = List.of("common", "protocol", "test-support");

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
        List<String> allowed = new ArrayList<>(List.of("kvstore-embedded"));
        storeAndLibraries().forEach(other -> allowed.add(other.replaceFirst(".*/", "")));

        assertThat(dependencies(module, "[not(scope='test')]")).isSubsetOf(allowed);
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void weekIsSmallEnoughToReadEveryFile(String week) throws IOException {
        long lines = 0;
        try (Stream<Path> files = Files.walk(Project.root().resolve(week + "/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                lines += Files.readAllLines(file).size();
            }
        }

        assertThat(lines).as("main lines of %s", week).isBetween(1L, week.endsWith("raft") ? 3_500L : 2_000L);
    }

    private static Stream<String> modules() {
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
