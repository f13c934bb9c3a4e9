package kvstore.lab.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BugInjectorTest {
    static Stream<String> names() {
        return Bug.all().stream().map(Bug::name);
    }

    @ParameterizedTest
    @MethodSource("names")
    @GateTest
    void everyBugFitsTheSourcesAsTheyAre(String name) throws IOException {
        List<String> diff = new BugInjector(SourceTree.find()).diff(Bug.named(name));

        assertThat(diff).anyMatch(line -> line.startsWith("- ") || line.startsWith("+ "));
    }

    @Test
    void everyTestNamedByABugExists() throws IOException {
        SourceTree sources = SourceTree.find();

        for (TestedBug bug : TestedBug.ofModules()) {
            String[] test = bug.test().split("#", -1);
            String file = bug.testModule() + "/src/test/java/" + test[0].replace('.', '/') + ".java";
            assertThat(sources.read(file).orElse(""))
                    .as(
                            "%s is to find the bug %s; if it has another name now, change %s.bug",
                            file, bug.name(), bug.name())
                    .contains(" void " + test[1] + "(");
        }
    }

    @Test
    @LongTest
    void plantedEngineIsLoadedBesideTheOriginal() throws IOException {
        PlantedBug bug = PlantedBug.named("tombstone-dropped");

        List<StorageEngine> engines = new BugInjector(SourceTree.find()).plant(bug);

        assertThat(engines).singleElement().satisfies(engine -> {
            assertThat(engine.name()).isEqualTo("lsm");
            assertThat(engine.getClass())
                    .isNotEqualTo(StorageEngine.named("lsm").getClass());
        });
    }

    @Test
    void aSharedClassCannotBeChanged() {
        assertThatThrownBy(() -> new EngineLoader(Map.of("kvstore.io.RealDisk", new byte[0])))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("class=kvstore.io.RealDisk");
    }

    @Test
    void aSourceThatDoesNotCompileIsReported() {
        assertThatThrownBy(() -> InMemoryCompiler.compile("typo", Map.of("A.java", "class A { int }")))
                .isInstanceOf(BugNotPlantedException.class)
                .hasMessageContainingAll("typo", "does not compile");
    }
}
