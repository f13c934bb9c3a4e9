package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the starter code compiles and fails exactly the tests that the tasks list. */
class StarterTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    static List<Week> someWeeks() {
        return Sample.oneIn(6, List.of(Week.values()));
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void exactlyTheTestsOfTheTasksAreRed(Week week) throws Exception {
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        StarterHarness harness = new StarterHarness(week, directory);
        Set<String> listed = new TreeSet<>();
        exercises.tasks().forEach(task -> listed.addAll(task.tests()));

        List<TestResult> verdicts = harness.verdicts(harness.compiled(exercises, exercises.names()));

        Set<String> red = StarterHarness.red(verdicts);
        red.removeIf(test -> exercises.finalTests().contains(test) && !listed.contains(test));
        assertThat(red).containsExactlyInAnyOrderElementsOf(listed);
        assertThat(exercises.tasks())
                .allSatisfy(task -> assertThat(task.tests())
                        .as("tests of %s", task.name())
                        .isNotEmpty()
                        .doesNotHaveDuplicates());
    }

    @ParameterizedTest
    @MethodSource("someWeeks")
    void withAllSolutionsPutBackTheSourcesAreOurs(Week week) throws IOException {
        Path root = StarterHarness.root();
        Exercises exercises = Exercises.of(week, root);
        new Starter(exercises, root).writeTo(directory.resolve("copy"));
        WorkingCopy copy = WorkingCopy.in(directory.resolve("copy"), week, root);

        List<Task> guided = exercises.tasks().stream()
                .filter(task -> task.track() != Track.OWN)
                .toList();

        for (Task task : guided) {
            new SolutionInserter(exercises, copy).of(task);
        }

        List<String> given = copy.sources().stream()
                .filter(name -> !name.endsWith("/FirstTest.java") && !name.contains(".java.mine"))
                .toList();
        guided.forEach(task -> assertThat(given).containsAll(exercises.files(task)));
        for (String name : given) {
            assertThat(copy.file(name))
                    .as(name)
                    .hasSameBinaryContentAs(copy.origins().path(name));
        }
        assertThat(Files.exists(copy.module().resolve("pom.xml"))).isTrue();
    }
}
