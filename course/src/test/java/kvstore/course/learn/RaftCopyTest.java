package kvstore.course.learn;

import static kvstore.course.learn.Week.WEEK7;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the contents of a new copy of week 7 or 8, and the placeholders in it. */
class RaftCopyTest {
    /** 3,800 for the guided node and its tests, and 300 for the node that is debugged. */
    private static final int MAX_JAVA_LINES = 4_100;

    private final Student student;

    RaftCopyTest(@TempDir Path directory) {
        student = new Student(directory);
    }

    @ParameterizedTest
    @EnumSource(names = {"WEEK7", "WEEK8"})
    void showsTheNodeAndItsTestsWithoutTheSimulator(Week week) throws IOException {
        WorkingCopy copy = start(week);

        long lines = 0;
        for (String name : copy.sources()) {
            lines += copy.files().read(name).lines().count();
        }

        assertThat(copy.sources()).noneMatch(name -> name.contains("/main/java/kvstore/raft/sim/"));
        assertThat(lines).isPositive().isLessThanOrEqualTo(MAX_JAVA_LINES);
    }

    @Test
    void everyRegionOfATaskWithPlaceholdersHasOne() throws IOException {
        Exercises exercises = Exercises.of(WEEK7, StarterHarness.root());

        assertThat(exercises.tasks())
                .filteredOn(task -> !task.placeholders().isEmpty())
                .isNotEmpty()
                .allSatisfy(task -> {
                    assertThat(exercises.files(task)).hasSize(1);
                    assertThat(task.placeholders()).hasSameSizeAs(exercises.solution(task));
                });
    }

    @Test
    void placeholderCountsAsUnwritten() throws IOException {
        assertThat(unwritten(start(WEEK7))).contains("compare-logs");
    }

    @Test
    void replacedPlaceholderCountsAsWrittenAlthoughItsCommentStays() throws IOException {
        WorkingCopy copy = start(WEEK7);

        Student.edit(
                student.source(WEEK7, "raft/Elections"), "false(; // .*/compare-logs)", "request.lastTerm() < 1$1");

        assertThat(unwritten(copy)).doesNotContain("compare-logs");
    }

    @Test
    void placeholderWithCodeBesideItCountsAsWritten() throws IOException {
        WorkingCopy copy = start(WEEK7);

        Student.edit(
                student.source(WEEK7, "raft/Elections"),
                "(?m)^(.*false; // .*/compare-logs)",
                "if (request.lastTerm() < 1) { return true; }\n$1");

        assertThat(unwritten(copy)).doesNotContain("compare-logs");
    }

    private WorkingCopy start(Week week) throws IOException {
        Learning.of(week, StarterHarness.root()).start(student.copy(week));
        return CopyUpdate.open(Exercises.of(week, StarterHarness.root()), student.copy(week), note -> {});
    }

    private static List<String> unwritten(WorkingCopy copy) throws IOException {
        return copy.state(Exercises.of(WEEK7, StarterHarness.root())).unwritten(Track.MAIN);
    }
}
