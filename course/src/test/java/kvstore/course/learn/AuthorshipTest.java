package kvstore.course.learn;

import static kvstore.course.learn.Week.WEEK1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorshipTest {
    private static final String STORE = "naive/map/NaiveStore";

    private final Student student;
    private final Exercises exercises;
    private final Learning learning;

    AuthorshipTest(@TempDir Path directory) throws IOException {
        student = new Student(directory);
        exercises = Exercises.of(WEEK1, StarterHarness.root());
        learning = Learning.of(WEEK1, exercises.root());
        learning.start(student.copy(WEEK1));
    }

    @Test
    void typedSolutionIsTheStudentsEvenIfItEqualsOurs() throws IOException {
        type("naive-write");
        learning.put("naive-replay", student.copy(WEEK1));

        assertThat(stateOf("naive-write")).isEqualTo(CopyState.State.OWN);
        assertThat(stateOf("naive-replay")).isEqualTo(CopyState.State.REFERENCE);
    }

    @Test
    void insertedSolutionCanBeTakenOutAndTyped() throws IOException {
        learning.put("naive-write", student.copy(WEEK1));
        learning.start("naive-write", student.copy(WEEK1));

        type("naive-write");

        assertThat(stateOf("naive-write")).isEqualTo(CopyState.State.OWN);
    }

    @Test
    void copyWithoutALogKeepsItsCreditAndRecordsWhatFollows() throws IOException {
        type("naive-write");
        Files.delete(student.copy(WEEK1).resolve(Authorship.FILE));
        assertThat(stateOf("naive-write")).isEqualTo(CopyState.State.REFERENCE);

        type("naive-replay");

        assertThat(stateOf("naive-replay")).isEqualTo(CopyState.State.OWN);
    }

    @Test
    void fillingInAWeekKeepsWhatTheStudentHasWritten() throws IOException {
        type("naive-write");
        student.prepend(WEEK1, STORE, "naive-write", "// mine");

        assertThat(learning.putAll(student.copy(WEEK1))).contains("Already written, and kept: naive-write");

        assertThat(student.source(WEEK1, STORE)).content().contains("// mine");
        for (Task task : exercises.required(Track.MAIN)) {
            assertThat(stateOf(task.name())).isNotEqualTo(CopyState.State.STUB);
        }
    }

    @Test
    void fillingInAWeekBacksUpOnlyABegunExercise() throws IOException {
        Path source = student.source(WEEK1, STORE);
        Files.writeString(source, Files.readString(source).replaceFirst("throw new Unsupported", "int begun; $0"));

        assertThat(learning.putAll(student.copy(WEEK1)))
                .filteredOn(line -> line.contains("your version is in"))
                .singleElement()
                .asString()
                .endsWith("NaiveStore.java.mine");

        try (Stream<Path> files = Files.walk(student.copy(WEEK1))) {
            assertThat(files.filter(file -> file.toString().contains(".java.mine")))
                    .singleElement()
                    .satisfies(backup -> assertThat(backup).content().contains("int begun;"));
        }
    }

    private void type(String task) throws IOException {
        Task named = exercises.named(task);
        Path source = student.source(WEEK1, STORE);
        SolutionInserter inserter =
                new SolutionInserter(exercises, WorkingCopy.in(student.copy(WEEK1), WEEK1, exercises.root()));
        Files.writeString(source, inserter.solved(exercises.files(named).get(0), Files.readString(source), named));
    }

    private CopyState.State stateOf(String task) throws IOException {
        return CopyUpdate.open(exercises, student.copy(WEEK1), note -> {})
                .state(exercises)
                .of(exercises.named(task));
    }
}
