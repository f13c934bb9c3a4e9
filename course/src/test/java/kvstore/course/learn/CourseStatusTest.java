package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cli.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CourseStatusTest {
    private final Student student;

    CourseStatusTest(@TempDir Path directory) {
        student = new Student(directory);
    }

    @Test
    void withoutCopiesTheNextStepIsWeek1() throws IOException {
        assertThat(status()).contains("week12  elective, not started", "Next: ./kv learn start week1 ");
    }

    @Test
    void insertedSolutionIsNamedAndTheFirstStubIsNext() throws IOException {
        Learning learning = Learning.of(Week.WEEK5, StarterHarness.root());
        learning.start(student.copy(Week.WEEK5));
        learning.put("simple-ring", student.copy(Week.WEEK5));

        assertThat(status())
                .contains(
                        "week5   1 of ",
                        "ours: simple-ring\n",
                        "Next: " + TaskFile.of(Week.WEEK5).get(1).name());
    }

    @Test
    @LongTest
    void weekIsPassedFromItsCheckUntilItsNextEdit() throws IOException {
        student.solve(Week.WEEK5);
        assertThat(new Run(student.directory()).kv("learn", "check", "week5", "--into=" + student.copy(Week.WEEK5)))
                .isZero();
        assertThat(status()).contains("passed; ours: all", "Next: ./kv learn start week6");

        student.prepend(Week.WEEK5, "simple/sharding/Ring", "simple-ring", "mine();");

        assertThat(status())
                .contains("to check", "Next: ./kv learn check week5")
                .doesNotContain("simple-ring");
    }

    @Test
    @LongTest
    void week9IsTheFinalProject() throws IOException {
        Exercises exercises = Exercises.of(Week.WEEK9, StarterHarness.root());
        assertThat(Learning.of(Week.WEEK9, exercises.root()).start(student.copy(Week.WEEK9)))
                .anyMatch(line -> line.contains("docs/week9/project.md"));
        assertThat(status()).contains("week9   final project 0 of 1 written\n", "Next: project");
    }

    @Test
    void conflictIsTheNextStep() throws IOException {
        student.solve(Week.WEEK5);
        student.prepend(Week.WEEK5, "simple/sharding/Ring", "simple-ring", LineMerge.CONFLICT);

        assertThat(status()).contains("week5   needs your attention", "Next: your edits conflict", "Ring.java:");
    }

    @Test
    void missingDirectoryIsRefused() {
        assertThatThrownBy(() -> CourseStatus.of(StarterHarness.root(), student.copy(Week.WEEK1)))
                .hasMessageContaining("name the one that contains week1");
    }

    private String status() throws IOException {
        return String.join("\n", CourseStatus.of(StarterHarness.root(), student.directory()));
    }
}
