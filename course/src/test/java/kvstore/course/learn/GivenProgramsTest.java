package kvstore.course.learn;

import static kvstore.course.learn.Week.WEEK2;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the exercises that start with a slow or a broken program instead of a stub. */
class GivenProgramsTest {
    private final Student student;

    GivenProgramsTest(@TempDir Path directory) {
        student = new Student(directory);
    }

    @ParameterizedTest
    @CsvSource({"WEEK1, fsync-budget", "WEEK2, debug-store", "WEEK3, write-budget"})
    void engineIsUsedAndExportedWhileTheExerciseIsOpen(Week week, String name) throws IOException {
        student.solve(week);
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        WorkingCopy copy = WorkingCopy.in(student.copy(week), week, exercises.root());
        Task task = exercises.named(name);

        new SolutionInserter(exercises, copy).taken(task);

        assertThat(copy.state(exercises).of(task)).isEqualTo(CopyState.State.STUB);
        assertThat(copy.state(exercises).unwritten(Track.MAIN)).isEmpty();
        List<ExportedWeek> exported = ExportedWeek.startedIn(student.directory(), exercises.root(), note -> {});
        assertThat(exported.get(0).isWritten()).isTrue();
        assertThat(exported.get(0).blockedTests(exported)).isEqualTo(task.tests());
    }

    @Test
    void brokenProgramHasNoTraceOfItsBugAndCountsAsWrittenOnceEdited() throws IOException {
        Exercises exercises = Exercises.of(WEEK2, StarterHarness.root());
        Learning.of(WEEK2, exercises.root()).start(student.copy(WEEK2));
        Path source = student.source(WEEK2, "naive/tables/TableStore");
        assertThat(source).content().doesNotContain("flaw", "descendingKeySet", Task.NOT_DONE);

        Student.edit(source, "keySet\\(\\)", "descendingKeySet()");

        WorkingCopy copy = CopyUpdate.open(exercises, student.copy(WEEK2), note -> {});
        assertThat(copy.state(exercises).of(exercises.named("debug-store"))).isNotEqualTo(CopyState.State.STUB);
    }
}
