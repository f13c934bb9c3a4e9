package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressTextTest {
    @Test
    void timeoutsAndSkippedTestsAreNotReportedAsMistakes(@TempDir Path directory) throws IOException {
        assertThat(reportOfTimeout(directory, ""))
                .containsSubsequence(
                        "?     naive-write",
                        " not run)",
                        "?     naive-replay",
                        "(1 timed out)",
                        "Timed out: ",
                        "busy machine")
                .doesNotContain("  hint ", "  cause ", "failing", "next  ");
    }

    @Test
    void deadlockIsNotAttributedToABusyMachine(@TempDir Path directory) throws IOException {
        assertThat(reportOfTimeout(directory, "blocked: no thread has made progress for 15 s"))
                .contains("Deadlock: ", "never released")
                .doesNotContain("busy machine");
    }

    private static String reportOfTimeout(Path directory, String message) throws IOException {
        Exercises exercises = Exercises.of(Week.WEEK1, StarterHarness.root());
        new Starter(exercises, exercises.root()).writeTo(directory);
        List<Task> tasks = exercises.tasks().subList(0, 2);
        String slow = tasks.get(1).tests().get(0);
        List<TestResult> verdicts = tasks.stream()
                .flatMap(task -> task.tests().stream())
                .map(test -> new TestResult(
                        test, test.equals(slow) ? TestResult.Outcome.TIMED_OUT : TestResult.Outcome.SKIPPED, message))
                .toList();
        Check.Result result = new Check.Result(
                List.of(), new Progress(tasks, verdicts), Optional.empty(), Optional.empty(), List.of());

        List<String> lines =
                new ProgressText(exercises, WorkingCopy.in(directory, Week.WEEK1, exercises.root()), result).lines();
        return String.join("\n", lines);
    }
}
