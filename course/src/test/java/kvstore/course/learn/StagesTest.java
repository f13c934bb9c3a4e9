package kvstore.course.learn;

import static kvstore.course.learn.Week.WEEK7;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.cli.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a report points to the methods of one stage, and not to those of its whole exercise. */
class StagesTest {
    private final Student student;
    private final Exercises exercises;

    StagesTest(@TempDir Path directory) throws IOException {
        student = new Student(directory);
        exercises = Exercises.of(WEEK7, StarterHarness.root());
    }

    @Test
    void stagesDivideThePlacesOfTheirExercise() throws IOException {
        Learning.of(WEEK7, exercises.root()).start(student.copy(WEEK7));

        for (Task task : exercises.tasks(Track.MAIN)) {
            List<String> ofStages = new ArrayList<>();
            for (Task stage : task.parts()) {
                assertThat(places(stage)).as(stage.name()).isNotEmpty();
                assertThat(places(stage).equals(places(task)))
                        .as(stage.name())
                        .isEqualTo(task.stages().isEmpty());
                ofStages.addAll(places(stage));
            }
            assertThat(ofStages).as(task.name()).hasSameElementsAs(places(task));
        }
    }

    @Test
    @LongTest
    void mistakeThatOnlyALaterExerciseFindsIsTracedToItsStageWithAHint() throws IOException {
        student.solve(WEEK7);
        String methods = String.join("|", exercises.named("commit").tests()).replaceAll("[\\w.]+#", "");
        Student.edit(
                student.source(WEEK7, "raft/Leader"),
                "receivers\\(\\).forEach\\(this::replicate\\);",
                "assert StackWalker.getInstance().walk(s -> s.noneMatch(f -> f.getMethodName().matches(\"" + methods
                        + "\"))); $0");
        Run run = new Run(student.directory());

        run.kv("learn", "check", "week7", "--into=" + student.copy(WEEK7));

        assertThat(run.output())
                .containsOnlyOnce("fix   replicate/")
                .contains("  hint   ")
                .doesNotContain("next  replicate");
    }

    private List<String> places(Task task) throws IOException {
        return NextStep.lines(exercises, task, WorkingCopy.in(student.copy(WEEK7), WEEK7, exercises.root())).stream()
                .filter(line -> line.startsWith("  write"))
                .toList();
    }
}
