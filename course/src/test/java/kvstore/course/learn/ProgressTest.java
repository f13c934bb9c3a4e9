package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final Task first = task("first", "a.BTest#c", "a.BTest#d");
    private final Task second = task("second", "a.BTest#e");

    @Test
    void aTaskIsDoneWhenAllOfItsTestsAreGreen() {
        Progress progress = progress(green("a.BTest#c"), green("a.BTest#d"), red("a.BTest#e"));

        assertThat(progress.isDone(first)).isTrue();
        assertThat(progress.next()).contains(second);
    }

    @Test
    void theFirstThatIsNotDoneIsNextEvenIfALaterOneIsDone() {
        Progress progress = progress(green("a.BTest#c"), red("a.BTest#d"), green("a.BTest#e"));

        assertThat(progress.next()).contains(first);
        assertThat(progress.green(first)).isEqualTo(1);
        assertThat(progress.firstBroken(first)).contains("a.BTest#d");
    }

    @Test
    void ofSeveralRedTestsTheFirstInTheTasksListIsShown() {
        Progress progress = progress(red("a.BTest#d"), red("a.BTest#c"));

        assertThat(progress.firstBroken(first)).contains("a.BTest#c");
    }

    @Test
    void aTestThatIsGoneIsNotGreen() {
        Progress progress = progress(green("a.BTest#c"), green("a.BTest#e"));

        assertThat(progress.isDone(first)).isFalse();
        assertThat(progress.failure("a.BTest#d")).startsWith("this test is missing in your copy");
    }

    @Test
    void aTestThatWasSkippedIsNotGreen() {
        Progress progress = progress(
                green("a.BTest#c"), new TestResult("a.BTest#d", TestResult.Outcome.SKIPPED, ""), green("a.BTest#e"));

        assertThat(progress.isDone(first)).isFalse();
    }

    private Progress progress(TestResult... verdicts) {
        return new Progress(List.of(first, second), List.of(verdicts));
    }

    private static Task task(String name, String... tests) {
        String text = "task " + name + "\ntitle A\nchapter a.md\nstep 1\nhint B\npromise P5\ntests\n  "
                + String.join("\n  ", tests);
        return TaskFile.parse("t", text.lines().toList()).getFirst();
    }

    private static TestResult green(String test) {
        return new TestResult(test, TestResult.Outcome.GREEN, "");
    }

    private static TestResult red(String test) {
        return new TestResult(test, TestResult.Outcome.RED, "no");
    }
}
