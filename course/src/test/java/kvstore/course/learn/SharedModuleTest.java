package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Week.WEEK7;
import static kvstore.course.learn.Week.WEEK8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.cli.terminal.AtomicFile;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how copies of weeks 7 and 8 follow each other and the repository. */
@LongTest
class SharedModuleTest {
    private static final String LEADER = "raft/Leader";

    private final Student student;
    private final List<String> notes = new ArrayList<>();

    SharedModuleTest(@TempDir Path directory) {
        student = new Student(directory);
    }

    @Test
    void newWeek8HasTheStudentsWeek7AndItsOwnStubs() throws IOException {
        student.solve(WEEK7);
        student.prepend(WEEK7, LEADER, "old-terms", "// my commit");

        List<String> lines = Learning.of(WEEK8, StarterHarness.root()).start(student.copy(WEEK8));

        assertThat(lines).anyMatch(line -> line.equals("Your code: week7"));
        assertThat(student.source(WEEK8, LEADER)).content().contains("// my commit", Task.notDone(WEEK8, "read"));
        assertThat(student.copy(WEEK8).resolve("backup")).doesNotExist();
    }

    @Test
    void laterChangesOfWeek7AreMergedWithTheSolutionsOfWeek8() throws IOException {
        student.solve(WEEK7, WEEK8);
        student.prepend(WEEK8, LEADER, "read", "// my read");
        student.prepend(WEEK7, LEADER, "old-terms", "new Extra();");
        Files.writeString(student.source(WEEK7, "raft/Extra"), "package kvstore.raft; class Extra {}");

        update(WEEK8);

        assertThat(student.source(WEEK8, LEADER)).content().contains("new Extra();", "// my read");
        assertThat(student.source(WEEK8, "raft/Extra")).exists();
    }

    @Test
    void week8KeepsTheMergedCodeWhileWeek7HasAStub() throws IOException {
        student.solve(WEEK7);
        student.prepend(WEEK7, LEADER, "old-terms", "// my commit");
        student.solve(WEEK8);
        Learning.of(WEEK7, StarterHarness.root()).start("vote", student.copy(WEEK7));

        update(WEEK8);

        assertThat(student.source(WEEK8, LEADER))
                .content()
                .contains("// my commit")
                .doesNotContain(Task.NOT_DONE);
    }

    @Test
    void week8KeepsTheMergedCodeIfWeek7IsMovedAway() throws IOException {
        student.solve(WEEK7);
        Files.writeString(student.source(WEEK7, "raft/Extra"), "package kvstore.raft; class Extra {}");
        student.solve(WEEK8);
        Files.move(student.copy(WEEK7), student.directory().resolve("elsewhere"));

        update(WEEK8);
        update(WEEK8);

        assertThat(student.source(WEEK8, "raft/Extra")).exists();
    }

    @Test
    void copyFromBeforeAnExerciseGrewKeepsItsSolutions() throws IOException {
        student.solve(WEEK7);
        student.prepend(WEEK7, LEADER, "old-terms", "// my commit");
        Path file = student.source(WEEK7, LEADER);
        String solved = Files.readString(file);
        Student.edit(file, "(?s) *// exercise week7/replicate\n(.*?\n) *// exercise ends\n", "$1");
        Files.delete(student.copy(WEEK7).resolve(Baseline.FILE));
        Path checksums = student.copy(WEEK7).resolve(Checksums.FILE);
        Files.writeString(checksums, Files.readString(checksums).replaceAll("(?m)^\\w+", "0"));

        update(WEEK7);

        assertThat(Student.text(file)).isEqualTo(solved);
        assertThat(notes).anyMatch(note -> note.contains("keeps our code: replicate"));
    }

    @Test
    void editOutsideTheMarkersOfWeek8SurvivesAChangeOfWeek7() throws IOException {
        student.solve(WEEK7, WEEK8);
        Student.edit(student.source(WEEK8, LEADER), "void leave\\(\\) \\{", "$0\n// my line");
        student.prepend(WEEK7, LEADER, "old-terms", "// my commit");

        update(WEEK8);

        assertThat(student.source(WEEK8, LEADER)).content().contains("// my line", "// my commit");
    }

    @Test
    void week7WithTabsAndCrlfReachesWeek8() throws IOException {
        student.solve(WEEK7);
        student.prepend(WEEK7, LEADER, "old-terms", "    // my commit");
        Path file = student.source(WEEK7, LEADER);
        Files.writeString(file, Files.readString(file).replace("    ", "\t").replace("\n", "\r\n"));

        student.solve(WEEK8);

        assertThat(Student.text(student.source(WEEK8, LEADER))).isEqualTo(Files.readString(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"main/java/mine/Debug.java", "main/resources/mine.txt", "test/java/mine/MyTest.java"})
    void ownFileOfWeek7ReachesWeek8(String file) throws IOException {
        student.solve(WEEK7);
        String name = "week7-raft/src/" + file;
        AtomicFile.install(student.copy(WEEK7).resolve(name), "// mine".getBytes(UTF_8));

        student.solve(WEEK8);

        assertThat(Student.text(student.copy(WEEK8).resolve(name))).isEqualTo("// mine");
    }

    private void update(Week week) throws IOException {
        CopyUpdate.open(Exercises.of(week, StarterHarness.root()), student.copy(week), notes::add);
    }
}
