package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kvstore.repeat.LongTest;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a student can solve the exercises of each track in the order in which the chapters present them. */
class ChapterOrderTest {
    private static final Comparator<Task> CHAPTER_ORDER = Comparator.comparing(Task::track)
            .thenComparing(task -> task.place().chapter())
            .thenComparingInt(task -> task.place().step());

    @ParameterizedTest
    @EnumSource(Week.class)
    void everyStepShowsTheCommandThatChecksItsTask(Week week) throws IOException {
        assertThat(TaskFile.of(week).stream().flatMap(task -> task.parts().stream()))
                .allSatisfy(task -> assertThat(textOfStep(task))
                        .as("%s", task.place())
                        .containsPattern("kv learn check " + week + " " + task.name() + "(?![\\w-])"));
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    void requiredTasksAreListedInChapterOrder(Week week) throws IOException {
        List<Task> required =
                TaskFile.of(week).stream().filter(task -> !task.optional()).toList();

        assertThat(required)
                .map(Task::name)
                .containsExactlyElementsOf(
                        required.stream().sorted(CHAPTER_ORDER).map(Task::name).toList());
    }

    /** Omits the long tests of a step: they take minutes, and some need a JVM of their own. */
    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void referenceSolutionsPassEachStepInChapterOrder(Week week, @TempDir Path directory) throws IOException {
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        Set<String> open = exercises.openAtFirst();
        SoftAssertions softly = new SoftAssertions();
        try (WrongBodyHarness harness = new WrongBodyHarness(exercises, directory)) {
            for (Task task : exercises.tasks().stream().sorted(CHAPTER_ORDER).toList()) {
                open.remove(task.name());
                softly.assertThat(
                                harness.redInQuickTests(harness.withStubs(open).classes(), task.tests()))
                        .as("failed tests of %s at %s", task.name(), task.place())
                        .isEmpty();
            }
        }
        softly.assertAll();
    }

    /** Returns the text from each paragraph with the task's step number up to the next step or section. */
    private static String textOfStep(Task task) throws IOException {
        Pattern step = Pattern.compile(
                "(?ms)^\\*\\*(Step )?" + task.place().step() + "[.:] .*?(?=^\\*\\*(Step )?\\d+[.:] |^## |\\z)");
        String chapter =
                Files.readString(StarterHarness.root().resolve(task.place().chapter()));
        return String.join(
                "\n", step.matcher(chapter).results().map(MatchResult::group).toList());
    }
}
