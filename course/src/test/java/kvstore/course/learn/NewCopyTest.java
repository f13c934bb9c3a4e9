package kvstore.course.learn;

import static kvstore.course.learn.Week.WEEK9;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kvstore.cli.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a new copy has only the code of the student's store. */
class NewCopyTest {
    private static final int MAX_JAVA_LINES = 3_500;

    private final Student student;
    private final Path root;

    NewCopyTest(@TempDir Path directory) throws IOException {
        student = new Student(directory);
        root = StarterHarness.root();
    }

    static Stream<Week> weeks() {
        return Week.ofOwnStore().stream().filter(week -> !week.hasNodes());
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void isSmallEvenAfterAnUpdate(Week week) throws IOException {
        WorkingCopy copy = start(week);

        long lines = 0;
        for (String name : copy.sources()) {
            lines += name.endsWith(".java") ? copy.files().read(name).lines().count() : 0;
        }

        assertThat(lines).isPositive().isLessThanOrEqualTo(MAX_JAVA_LINES);
    }

    @Test
    void plantedBugsAreInTheWeeksOwnCode() {
        assertThat(Week.values())
                .filteredOn(week -> !HiddenBug.of(week).isEmpty())
                .containsExactly(Week.WEEK7, Week.WEEK8, Week.WEEK11);
    }

    @Test
    void productionCodeHasNoExerciseMarker() throws IOException {
        Path store = root.resolve("store");

        assertThat(Exercises.sources(store, ""))
                .filteredOn(name -> name.endsWith(".java"))
                .isNotEmpty()
                .noneSatisfy(
                        name -> assertThat(Baseline.read(store.resolve(name))).contains("// exercise "));
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    void noFileOfAWeekIsTakenForTheDeeperTrack(Week week) throws IOException {
        assertThat(new Origins(week, root).names()).noneMatch(DeeperTrack.of(week)::contains);
    }

    @ParameterizedTest
    @MethodSource("weeks")
    @LongTest
    void compilesByItself(Week week) throws IOException {
        WorkingCopy copy = start(week);
        List<Path> sources = copy.sources().stream()
                .filter(name -> name.matches(".*/\\w+\\.java"))
                .map(copy::file)
                .toList();
        List<Path> support = List.of(copy.origins().support());

        assertThat(Compilation.compileWithNeeded(
                        sources, support, ClassPath.of(week.module(), root), copy.file("target"), copy.module()))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    void hasOnlyTheWeeksOwnFiles(Week week) throws IOException {
        WorkingCopy copy = start(week);

        assertThat(copy.sources())
                .filteredOn(name -> !name.endsWith("/FirstTest.java"))
                .allSatisfy(name -> assertThat(root.resolve(name)).exists());
        assertThat(copy.files().read(week.pom())).doesNotContain("<artifactId>wal<", "<artifactId>net<");
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    void noNameStandsForTwoOfOurFiles(Week week) throws IOException {
        Origins origins = new Origins(week, root);
        List<String> names = new ArrayList<>();
        for (Origins.Kind kind : Origins.Kind.values()) {
            names.addAll(origins.names(kind));
        }

        assertThat(names).doesNotHaveDuplicates();
    }

    @Test
    @LongTest
    void checkOfWeek9NeedsOnlyTheFinalProject() throws IOException {
        student.solve(WEEK9);
        Run run = new Run(student.directory());

        assertThat(run.kv("learn", "check", "week9", "--into=" + student.copy(WEEK9)))
                .as(run::output)
                .isZero();

        assertThat(run.output()).containsOnlyOnce("The final project is done.");
        assertThat(CourseStatus.of(root, student.directory()))
                .contains("week9   final project 1 of 1 written, passed; ours: all");
    }

    private WorkingCopy start(Week week) throws IOException {
        Learning.of(week, root).start(student.copy(week));
        return update(week);
    }

    private WorkingCopy update(Week week) throws IOException {
        return CopyUpdate.open(Exercises.of(week, root), student.copy(week), note -> {});
    }
}
