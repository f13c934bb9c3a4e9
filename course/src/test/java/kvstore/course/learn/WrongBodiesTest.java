package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import kvstore.course.learn.WrongBodyHarness.Stage;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Mutation tests for the exercises: the tests must reject wrong solutions, such as an empty body, a missing check or a
 * misplaced field, and accept alternative correct ones.
 *
 * <p>Each wrong solution names the test that catches it; if the name is omitted, the failure message lists the tests
 * that do. A test of the task runs as a student would have it, with earlier tasks solved and later ones unsolved. A
 * method of the week's final test runs with all other tasks solved. The named tests must pass with the reference
 * solution. In week 1 all of the task's tests must; those of later weeks take minutes, and some need a dedicated JVM.
 *
 * <p>An alternative solution must pass the tests of its task, the final test, and the tests of later tasks: in weeks 1
 * to 3 of those in the same file, and afterwards of all.
 *
 * <p>Weeks 1 to 3 have hundreds of wrong solutions. Except in a soak run, only a sample of their tasks is checked
 * completely; for each other task, only the last wrong solution is.
 */
@LongTest
class WrongBodiesTest {
    /** The number of attempts per wrong solution, because concurrency bugs do not fail on every run. */
    private static final int TRIES = 3;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @ParameterizedTest
    @EnumSource(Week.class)
    @Execution(ExecutionMode.CONCURRENT) // each week has a process of its own
    void wrongSolutionsFailAndCorrectOnesPass(Week week) throws Exception {
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        List<Task> tasks = selected(exercises);
        if (tasks.isEmpty()) {
            return;
        }
        List<Task> sample = Sample.oneIn(12, 8, tasks);
        SoftAssertions softly = new SoftAssertions();
        try (WrongBodyHarness harness = new WrongBodyHarness(exercises, directory)) {
            softly.assertThat(harness.redInFinalTest(List.of(), exercises.finalTests()))
                    .as("failures of the final test with the reference solutions")
                    .isEmpty();
            for (Task task : tasks) {
                boolean isComplete =
                        !week.hasEngine() || Setting.EXERCISES.text().isPresent() || sample.contains(task);
                new TaskCheck(exercises, harness, task, harness.solvedUpTo(task)).run(softly, isComplete);
            }
        }
        softly.assertAll();
    }

    private static List<Task> selected(Exercises exercises) {
        Optional<String> only = Setting.EXERCISES.text();
        return exercises.tasks().stream()
                .filter(task -> task.track() != Track.OWN) // our region only delegates; see OwnEnginesTest
                .filter(task ->
                        only.isEmpty() || (exercises.week() + "/" + task.name() + "/").startsWith(only.get() + "/"))
                .toList();
    }

    /**
     * The checks of one task.
     *
     * @param reached the stage in which this task is the last solved one
     */
    private record TaskCheck(Exercises exercises, WrongBodyHarness harness, Task task, Stage reached) {
        /** @param isComplete whether to check all wrong solutions and the reference solution */
        void run(SoftAssertions softly, boolean isComplete) throws IOException {
            List<WrongBody> bodies = WrongBodyFile.of(exercises.week(), task);
            softly.assertThat(bodies).as("wrong solutions of %s", task.name()).hasSizeGreaterThan(1);
            for (WrongBody wrong : bodies.subList(isComplete ? 0 : Math.max(0, bodies.size() - 1), bodies.size())) {
                softly.check(() -> assertRejected(wrong));
            }
            for (WrongBody alternative : WrongBodyFile.alternatives(exercises.week(), task)) {
                softly.check(() -> assertAccepted(alternative));
            }
            if (isComplete) {
                softly.check(() -> assertReferenceAccepted(bodies));
            }
        }

        private void assertRejected(WrongBody wrong) throws IOException {
            String test = wrong.foundBy();
            if (test.isEmpty()) {
                fail("%s: '%s' is found by %s", task.name(), wrong.what(), failedTests(wrong));
            }
            boolean isOwn = task.tests().contains(test);
            if (!isOwn) {
                assertThat(exercises.finalTests())
                        .as("the final test, since %s does not list the test", task.name())
                        .contains(test);
            }
            List<Path> classes = harness.with(wrong, task, isOwn ? reached : Stage.COMPLETE);
            Set<String> red = Set.of();
            for (int i = 0; i < TRIES && !red.contains(test); i++) {
                red = isOwn ? harness.red(classes, List.of(test)) : harness.redInFinalTest(classes, List.of(test));
            }
            assertThat(red)
                    .as("failed tests of %s where '%s'", task.name(), wrong.what())
                    .contains(test);
        }

        /** Returns the task's failing tests. If they all pass, returns the failing methods of the week's final test. */
        private Set<String> failedTests(WrongBody wrong) throws IOException {
            Set<String> own = harness.red(harness.with(wrong, task, reached), task.tests());
            return own.isEmpty()
                    ? harness.redInFinalTest(harness.with(wrong, task, Stage.COMPLETE), exercises.finalTests())
                    : own;
        }

        private void assertAccepted(WrongBody alternative) throws IOException {
            List<Path> classes = harness.with(alternative, task, Stage.COMPLETE);
            List<String> tests = exercises.tasks().stream()
                    .dropWhile(earlier -> !earlier.equals(task))
                    .filter(each -> !exercises.week().hasEngine()
                            || !Collections.disjoint(exercises.files(each), exercises.files(task)))
                    .flatMap(each -> each.tests().stream())
                    .distinct()
                    .toList();
            Set<String> red = new TreeSet<>(harness.red(classes, tests));
            red.addAll(harness.redInFinalTest(classes, exercises.finalTests()));
            assertThat(red)
                    .as("failed tests with the correct solution of %s where '%s'", task.name(), alternative.what())
                    .isEmpty();
        }

        /** Asserts that the task can be completed before the later ones. */
        private void assertReferenceAccepted(List<WrongBody> bodies) throws IOException {
            Set<String> tests = new TreeSet<>(task.tests());
            if (exercises.week() != Week.WEEK1) {
                tests.retainAll(bodies.stream().map(WrongBody::foundBy).toList());
            }
            assertThat(harness.red(reached.classes(), tests))
                    .as("failed tests of %s with the reference solution", task.name())
                    .isEmpty();
        }
    }
}
