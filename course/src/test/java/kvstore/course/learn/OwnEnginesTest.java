package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kvstore.course.learn.WrongBodyHarness.Stage;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shows that the tests of the own engines demand the contract and no design. The second solutions
 * in the resource directory {@code own} share no format, file or recovery step with the guided engines.
 */
@LongTest
class OwnEnginesTest {
    /** The guided exercises' planted bugs that the tests of the contract do not notice. */
    private static final Set<String> UNNOTICED = Set.of(
            // These keep the contract.
            "an unknown kind is a delete",
            "the offset is truncated to 32 bits",
            "the sequence number is ignored",
            "tombstones are dropped",
            "each level is searched from the head",
            "all nodes have height 1",
            "a missing table is ignored",
            // These need a file of 2 GiB, or of a size that only the design knows.
            "the cast precedes the division",
            "the chunk's offset overflows",
            "an empty last chunk gets a checksum");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @ParameterizedTest
    @EnumSource(names = {"WEEK1", "WEEK2", "WEEK3"})
    void secondSolutionPassesAndItsPlantedBugsFail(Week week) throws IOException {
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        Task own = exercises.ownTask().orElseThrow();
        SecondSolution second = SecondSolution.of(week, own);
        List<WrongBody> bugs = WrongBodyFile.of(week, own);
        assertThat(bugs).as("planted bugs of %s", own.name()).isNotEmpty();
        SoftAssertions softly = new SoftAssertions();
        try (WrongBodyHarness harness = new WrongBodyHarness(exercises, directory)) {
            assertThat(harness.red(second.compiled(harness, SecondSolution.CORRECT), own.tests()))
                    .as("failed tests of the second solution")
                    .isEmpty();
            for (WrongBody bug : Sample.oneIn(6, bugs)) {
                softly.assertThat(harness.red(second.compiled(harness, bug), List.of(bug.foundBy())))
                        .as("failed tests where '%s'", bug.what())
                        .containsExactly(bug.foundBy());
            }
        }
        softly.assertAll();
    }

    /** The reference solution delegates to the guided engine, so a bug planted there is a bug of this exercise too. */
    @ParameterizedTest
    @EnumSource(names = {"WEEK1", "WEEK2"})
    void plantedBugsOfTheGuidedEngineFail(Week week) throws IOException {
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        Task own = exercises.ownTask().orElseThrow();
        List<Map.Entry<Task, WrongBody>> bugs = new ArrayList<>();
        for (Task guided : exercises.tasks(Track.MAIN)) {
            for (WrongBody bug : WrongBodyFile.of(week, guided)) {
                if (guided.name().startsWith("simple-") && !UNNOTICED.contains(bug.what())) {
                    bugs.add(Map.entry(guided, bug));
                }
            }
        }
        SoftAssertions softly = new SoftAssertions();
        try (WrongBodyHarness harness = new WrongBodyHarness(exercises, directory)) {
            for (Map.Entry<Task, WrongBody> bug : Sample.oneIn(8, bugs)) {
                List<Path> classes = harness.with(bug.getValue(), bug.getKey(), Stage.COMPLETE);
                softly.assertThat(failsAny(harness, classes, own.tests()))
                        .as(
                                "%s notices that in %s, '%s'",
                                own.name(), bug.getKey().name(), bug.getValue().what())
                        .isTrue();
            }
        }
        softly.assertAll();
    }

    private static boolean failsAny(WrongBodyHarness harness, List<Path> classes, List<String> tests)
            throws IOException {
        for (String test : tests) {
            if (!harness.red(classes, List.of(test)).isEmpty()) {
                return true;
            }
        }
        return false;
    }
}
