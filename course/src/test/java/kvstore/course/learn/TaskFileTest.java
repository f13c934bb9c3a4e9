package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.lab.Promise;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TaskFileTest {

    private static final List<String> ONE = List.of(
            "task one",
            "title The first",
            "chapter docs/a.md",
            "step 3",
            "hint Think of it.",
            "promise P5",
            "tests",
            "  a.BTest#c",
            "  a.BTest#d");

    @Test
    void aTaskHasAllThatItsLinesSay() {
        assertThat(TaskFile.parse("t", ONE))
                .containsExactly(new Task(
                        "one",
                        "The first",
                        new Task.Place("docs/a.md", 3),
                        new Task.Hints(List.of("Think of it."), Map.of()),
                        Promise.P5,
                        List.of("a.BTest#c", "a.BTest#d"),
                        Task.Start.UNWRITTEN,
                        Track.MAIN,
                        List.of(),
                        List.of(),
                        Map.of(),
                        List.of()));
    }

    @Test
    void aTestsOwnHintReplacesTheHintOfItsTask() {
        List<String> lines = new ArrayList<>(ONE);
        lines.add("    Look at d.");

        Task task = TaskFile.parse("t", lines).get(0);

        assertThat(task.tests()).map(task.hints()::forTest).containsExactly("Think of it.", "Look at d.");
    }

    @Test
    void taskHasTheTestsOfItsStages() {
        List<String> lines = new ArrayList<>(ONE.subList(0, ONE.indexOf("tests")));
        lines.addAll(List.of("stage a", "tests", "  a.BTest#c", "stage b", "step 4", "tests", "  a.BTest#d"));

        Task task = TaskFile.parse("t", lines).get(0);

        assertThat(task.tests()).containsExactly("a.BTest#c", "a.BTest#d");
        assertThat(task.stages()).map(Task::name).containsExactly("one/a", "one/b");
        assertThat(task.stages()).map(Task::exercise).containsOnly("one");
        assertThat(task.stages())
                .map(stage -> stage.place().toString())
                .containsExactly("docs/a.md, step 3", "docs/a.md, step 4");
    }

    @Test
    void stageInheritsTheHintsOnlyIfItHasNone() {
        List<String> lines = new ArrayList<>(ONE.subList(0, ONE.indexOf("tests")));
        lines.addAll(List.of("hint More.", "stage a", "tests", "stage b", "hint First.", "hint Second.", "tests"));

        assertThat(TaskFile.parse("t", lines).getFirst().stages())
                .map(task -> task.hints().general())
                .containsExactly(List.of("Think of it.", "More."), List.of("First.", "Second."));
    }

    @ParameterizedTest
    @EnumSource(names = {"WEEK1", "WEEK2", "WEEK3", "WEEK7", "WEEK8", "WEEK9"})
    void hardTasksHaveTwoOrThreeHintsOfTheirOwn(Week week) throws IOException {
        List<Task> hard = TaskFile.of(week).stream()
                .filter(task -> task.track() == Track.OWN || task.name().matches(".*-budget|snapshot|project"))
                .flatMap(task -> task.parts().stream())
                .toList();

        assertThat(hard)
                .allSatisfy(task ->
                        assertThat(task.hints().general()).as(task.name()).hasSizeBetween(2, 3));
        assertThat(hard).flatMap(task -> task.hints().general()).doesNotHaveDuplicates();
    }

    @Test
    void theFinalTestIsParsedSeparatelyFromTheTasks() {
        List<String> lines = new ArrayList<>(ONE);
        lines.addAll(List.of("", "final Random runs", "hint Read it.", "properties a=1 b=2", "tests", "  a.CTest#e"));

        assertThat(TaskFile.parse("t", lines)).isEqualTo(TaskFile.parse("t", ONE));
        assertThat(TaskFile.parseFinalTests("t", lines))
                .containsEntry(
                        Track.MAIN,
                        new FinalTest("Random runs", "Read it.", List.of("a=1", "b=2"), List.of("a.CTest#e")));
    }

    @Test
    void tasksKeepTheirOrder() {
        List<String> lines = new ArrayList<>(ONE);
        lines.add("");
        ONE.forEach(line -> lines.add(line.replace("task one", "task two")));

        assertThat(TaskFile.parse("t", lines)).extracting(Task::name).containsExactly("one", "two");
    }

    @Test
    void aLineThatSaysNothingIsRefusedWithItsPlace() {
        List<String> lines = new ArrayList<>(ONE);
        lines.set(1, "titel The first");

        assertThatThrownBy(() -> TaskFile.parse("t", lines)).hasMessageContaining("t:2");
    }

    @Test
    void aTaskThatLacksALineIsRefused() {
        assertThatThrownBy(() -> TaskFile.parse("t", ONE.subList(0, 4))).hasMessageContaining("task=one, line=hint");
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    void everyTaskLeadsToAStepOfItsChapter(Week week) throws IOException {
        for (Task task : TaskFile.of(week)) {
            List<String> chapter = Files.readAllLines(
                    StarterHarness.root().resolve(task.place().chapter()));
            assertThat(chapter)
                    .as("step of %s", task.name())
                    .anyMatch(
                            line -> line.matches("\\*\\*(Step )?" + task.place().step() + "[.:] .*"));
        }
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    void markersAndTasksAreTheSame(Week week) throws IOException {
        Exercises exercises = Exercises.of(week, StarterHarness.root());

        assertThat(exercises.tasks())
                .allSatisfy(task -> assertThat(exercises.solution(task))
                        .as("places of %s", task.name())
                        .isNotEmpty());
    }

    @Test
    void aMarkerWithoutATaskIsRefused() {
        assertThatThrownBy(() -> Exercises.of(Week.WEEK1, StarterHarness.root(), List.of()))
                .hasMessageStartingWith("a marker without a task: task=week1/");
    }

    @Test
    void aTaskWithoutAMarkerIsRefused() throws IOException {
        List<Task> tasks = new ArrayList<>(TaskFile.of(Week.WEEK1));
        tasks.addAll(TaskFile.parse("t", ONE));

        assertThatThrownBy(() -> Exercises.of(Week.WEEK1, StarterHarness.root(), tasks))
                .hasMessage("a task without a marker: task=week1/one");
    }

    @Test
    void eachTrackHasItsOwnTasksAndFinalTest() {
        List<String> lines = new ArrayList<>(ONE);
        lines.addAll(List.of("final Simple", "hint Read it.", "tests", "  a.CTest#e", "track own"));
        lines.addAll(ONE);
        lines.addAll(List.of("final Own", "hint Read it.", "tests", "  a.CTest#f"));

        assertThat(TaskFile.parse("t", lines)).extracting(Task::track).containsExactly(Track.MAIN, Track.OWN);
        assertThat(TaskFile.parseFinalTests("t", lines).values())
                .extracting(FinalTest::title)
                .containsExactly("Simple", "Own");
    }

    @Test
    void testWithoutItsOwnHintShowsEverySentenceOfTheTasks() {
        Task.Hints hints = new Task.Hints(List.of("Flush first. Recover last."), Map.of());

        assertThat(hints.forTest("a.BTest#c")).isEqualTo("Flush first. Recover last.");
    }

    @ParameterizedTest
    @EnumSource(names = {"WEEK4", "WEEK5", "WEEK6", "WEEK7", "WEEK8"})
    void noFailedTestOfTheMainPathRevealsTheWholeHint(Week week) throws IOException {
        assertThat(TaskFile.of(week))
                .filteredOn(task -> task.track() == Track.MAIN)
                .allSatisfy(task -> assertThat(task.hints().byTest()).containsOnlyKeys(task.tests()));
    }

    @Test
    void everyTestOfTheSimpleEnginesHasItsOwnHint() throws IOException {
        for (Week week : List.of(Week.WEEK1, Week.WEEK2, Week.WEEK3)) {
            assertThat(TaskFile.of(week))
                    .filteredOn(task -> task.name().startsWith("simple-"))
                    .isNotEmpty()
                    .allSatisfy(task -> assertThat(task.hints().byTest()).containsOnlyKeys(task.tests()));
        }
    }
}
