package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Week.WEEK1;
import static kvstore.course.learn.Week.WEEK2;
import static kvstore.course.learn.Week.WEEK9;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.Run;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportTest {
    private final Student student;
    private final Path project;
    private final Run run;

    ExportTest(@TempDir Path directory) {
        student = new Student(directory.resolve("learn"));
        project = directory.resolve("my store");
        run = new Run(directory.resolve("unused"));
    }

    @Test
    void directoryWithFilesIsRefused() throws IOException {
        Files.createDirectories(project.resolve("photos"));

        assertThat(export()).isNotZero();

        assertThat(run.errors()).contains("is not an empty directory");
        assertThat(Exercises.sources(project, "")).isEmpty();
    }

    @Test
    void exportWithoutAWorkingCopySaysHowToBegin() {
        assertThat(export()).isNotZero();

        assertThat(run.errors()).contains("kv learn start week1");
        assertThat(project).doesNotExist();
    }

    @Test
    @GateTest
    void directoryInsideAWorkingCopyIsRefused() throws IOException {
        student.solve(WEEK1);

        assertThat(run.kv("learn", "export", student.copy(WEEK1) + "/store", "--from=" + student.directory()))
                .isEqualTo(2);

        assertThat(run.errors()).contains("inside your copy of week1");
    }

    @Test
    @GateTest
    void projectHasOnlyTheNeededCodeAndNamesItsAuthors() throws IOException {
        student.solve(WEEK1);
        AtomicFile.write(
                student.source(WEEK1, "mine/Trace"), "package kvstore.mine; public class Trace {}".getBytes(UTF_8));
        student.prepend(WEEK1, "simple/log/WriteAheadLog", "simple-append", "new kvstore.mine.Trace();");

        assertThat(export()).as(run::errors).isZero();

        assertThat(Exercises.sources(project, ""))
                .contains("src/test/java/kvstore/io/sim/SimulatedDisk.java")
                .noneMatch(file -> file.matches(".*/(wal|lsm|raft|server)/.*"));
        assertThat(project.resolve("pom.xml")).content().doesNotContain("grpc", "<parent>", "<exclude>", "${");
        assertThat(project.resolve("README.md"))
                .content()
                .containsPattern("simple-append.*\\*me\\*")
                .containsPattern("simple-read.*the course")
                .contains("- [Trace.java]", "No licence has been chosen");
    }

    @Test
    @LongTest
    void compilerErrorLeavesNoDirectory() throws IOException {
        student.solve(WEEK1);
        student.prepend(WEEK1, "simple/log/WriteAheadLog", "simple-append", "oops");

        assertThat(export()).isNotZero();

        assertThat(run.errors()).contains("WriteAheadLog.java:");
        assertThat(project).doesNotExist();
    }

    @Test
    @LongTest
    void unfinishedWeekKeepsItsStubsAndTheShellRunsTheWeekBefore() throws IOException {
        student.solve(WEEK1);
        Learning.of(WEEK2, StarterHarness.root()).start(student.copy(WEEK2));

        assertThat(export()).as(run::errors).isZero();

        assertThat(project.resolve("src/main/java/kvstore/simple/lsm/SimpleLsm.java"))
                .content()
                .contains(Task.NOT_DONE);
        ExportedStore store = new ExportedStore(project);
        assertThat(store.verify()).contains("SimpleMapCrashTest").doesNotContain("SimpleLsmTest");
        store.shell("put fig very ripe\n");
        assertThat(store.shell("GET fig\n")).contains("very ripe");
    }

    @Test
    @LongTest
    void finalProjectIsExportedWithItsRouterAndTests() throws IOException {
        student.solve(WEEK9);

        assertThat(export()).as(run::errors).isZero();

        assertThat(project.resolve("pom.xml")).content().contains("StartShards");
        assertThat(new ExportedStore(project).verify()).contains("ProjectModelTest");
    }

    private int export() {
        return run.kv("learn", "export", project.toString(), "--from=" + student.directory());
    }
}
