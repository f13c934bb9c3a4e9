package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Week.WEEK1;
import static kvstore.course.learn.Week.WEEK2;
import static kvstore.course.learn.Week.WEEK9;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import kvstore.StoreLockedException;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cli.terminal.AtomicFile;
import kvstore.programs.ChildProcess;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.simple.lsm.SimpleLsmEngine;
import kvstore.waiting.Eventually;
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
        AtomicFile.install(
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
        assertReadmeExplains("sorted map");
    }

    @Test
    @GateTest
    void week2HasAtMost4200MainLinesAndExplainsItsDesignBeforeItsAuthors() throws IOException {
        student.solve(WEEK1, WEEK2);

        assertThat(export()).as(run::errors).isZero();

        int lines = 0;
        for (String file : Exercises.sources(project, "src/main")) {
            lines += Files.readAllLines(project.resolve(file)).size();
        }
        assertThat(lines).isBetween(1_000, 4_200);
        assertThat(Exercises.sources(project, "src/test"))
                .as("the tests do not bring back the full storage API")
                .noneMatch(file -> file.matches(".*/(KeyValueStore|RealDisk)\\.java"));
        assertReadmeExplains("sstable_0.db");
    }

    @Test
    @LongTest
    void week2PassesItsCrashTestsLocksItsDirectoryAndRecoversFromAKill() throws Exception {
        student.solve(WEEK1, WEEK2);
        assertThat(export()).as(run::errors).isZero();
        ExportedStore store = new ExportedStore(project);
        assertThat(store.verify()).contains("SimpleMapCrashTest", "SimpleLsmCrashTest", "NaiveLsm");
        Path data = project.resolve("data");
        Path output = project.resolve("output");

        Process shell = store.start().redirectOutput(output.toFile()).start();
        try {
            shell.getOutputStream().write("PUT a 1\nPUT b 2\nFLUSH\nDELETE a\nPUT c 3\nSTATS\n".getBytes(UTF_8));
            shell.getOutputStream().flush();
            Eventually.isTrue(() -> Files.readString(output).contains("num_sstables: 1"));

            assertThat(ChildProcess.run(store.start(), Duration.ofMinutes(1)).output())
                    .contains("is already open");
            assertThatThrownBy(() -> new SimpleLsmEngine().open(data, StoreOptions.defaults()))
                    .isInstanceOf(StoreLockedException.class);
        } finally {
            ChildProcess.kill(shell);
        }

        for (String file : List.of("wal.log", "sstable_0.db")) {
            assertThat(run.kv("inspect", data.resolve(file).toString()))
                    .as(run::errors)
                    .isZero();
        }
        assertThat(store.shell("SCAN\n").lines().skip(1)).containsExactly("b 2", "c 3");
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
    void finalProjectIsExportedWithItsRouterAndTestsBesideAnUnfinishedEarlierWeek() throws IOException {
        Learning.of(WEEK2, StarterHarness.root()).start(student.copy(WEEK2));
        student.solve(WEEK9);

        assertThat(export()).as(run::errors).isZero();

        assertThat(project.resolve("pom.xml")).content().contains("ClusterMain");
        assertThat(run.output()).contains("It starts a router and three Raft groups.");
        assertThat(run.output()).contains("Your code: week9\nOur code: week1, week2 (");
        assertThat(new ExportedStore(project).verify()).contains("ProjectModelTest");
        assertReadmeExplains("client --> router");
    }

    private void assertReadmeExplains(String inPicture) throws IOException {
        String readme = Files.readString(project.resolve("README.md"));
        assertThat(readme).containsSubsequence("## Design", "```text", inPicture, "## Who wrote what");
        assertThat(Pattern.compile("]\\((.+?)\\)").matcher(readme).results())
                .allSatisfy(link -> assertThat(project.resolve(link.group(1))).exists());
    }

    private int export() {
        return run.kv("learn", "export", project.toString(), "--from=" + student.directory());
    }
}
