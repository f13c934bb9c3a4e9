package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.suite.Suites;
import kvstore.suite.TestId;
import org.junit.jupiter.api.Test;

/** Checks {@code .ci/suites} against the sources, so that a new or renamed test cannot drop out of CI. */
class SuiteCoverageTest {
    private final Suites suites = Suites.read();
    private final Map<TestId, Path> sources;

    SuiteCoverageTest() throws IOException {
        sources = Documentation.testSources();
    }

    @Test
    void everyTestBelongsToAPart() {
        assertThat(sources.keySet().stream().map(suites::partOf).distinct())
                .containsExactlyInAnyOrder("engine", "cluster", "course", "interop");
    }

    @Test
    void everyModuleWithIntegrationTestsRunsThem() {
        assertThat(sources.keySet().stream()
                        .filter(test -> test.name().endsWith("IT"))
                        .map(TestId::module)
                        .distinct())
                .allSatisfy(module -> assertThat(Documentation.root().resolve(pomWithThePluginsOf(module)))
                        .content()
                        .contains("<goal>integration-test</goal>"));
    }

    private static String pomWithThePluginsOf(String module) throws IOException {
        String libraries = "packages/library/pom.xml";
        String own = module + "/pom.xml";
        return Files.readString(Documentation.root().resolve(own)).contains(libraries) ? libraries : own;
    }

    @Test
    void everyRuleNamesExistingTests() throws IOException {
        for (Suites.Rule rule : suites.rules()) {
            String[] nameAndMethod = rule.tests().name().split("#", 2);
            TestId named = new TestId(rule.tests().module(), nameAndMethod[0]);
            List<Path> files = sources.entrySet().stream()
                    .filter(source -> named.contains(source.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();

            assertThat(files).as("%s in .ci/suites", rule).isNotEmpty();
            if (nameAndMethod.length == 2) {
                assertThat(Files.readString(files.get(0)))
                        .as("%s in .ci/suites", rule)
                        .contains(" " + nameAndMethod[1] + "(");
            }
        }
    }
}
