package kvstore.course.learn;

import static kvstore.course.learn.Week.WEEK1;
import static kvstore.course.learn.Week.WEEK7;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kvstore.cli.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what an editor finds in a working copy. */
class WorkspaceTest {
    private final Student student;
    private final Path root;

    WorkspaceTest(@TempDir Path directory) throws IOException {
        student = new Student(directory);
        root = StarterHarness.root();
    }

    @Test
    void newCopyOffersNoSolutionOfItsWeek() throws IOException {
        assertThat(Learning.of(WEEK7, root).start(student.copy(WEEK7)))
                .anyMatch(line -> line.contains("open " + student.copy(WEEK7)));

        assertOffersNoSolution();
    }

    @Test
    @LongTest
    void copyOfVersion07OffersNoSolutionAfterItsUpdate() throws IOException {
        Version07.restore(WEEK7, student);

        CopyUpdate.open(Exercises.of(WEEK7, root), student.copy(WEEK7), note -> {});

        assertOffersNoSolution();
    }

    @Test
    @LongTest
    void generatedTestRepeatsTheFailureAndIsNoSourceOfTheCopy() throws Exception {
        student.solve(WEEK1);
        student.prepend(
                WEEK1, "naive/map/NaiveStore", "naive-write", "if (key != null) throw new IOException(\"marker\");");
        WorkingCopy copy = WorkingCopy.in(student.copy(WEEK1), WEEK1, root);
        List<String> sources = copy.sources();
        Run run = new Run(student.directory());

        run.kv("learn", "check", "week1", "naive-write", "--into=" + student.copy(WEEK1));

        assertThat(run.output()).contains("  debug  " + copy.shown(LastFailure.file(WEEK1)));
        assertThat(copy.sources()).isEqualTo(sources);
        Path classes = student.directory().resolve("classes");
        assertThat(copy.build()
                        .compile(List.of("debug.LastFailure", "kvstore.naive.map.NaiveStoreTest"), List.of(), classes))
                .isEmpty();
        assertThat(copy.build().testRun(classes).of(List.of("debug.LastFailure"), verdict -> {}))
                .singleElement()
                .satisfies(verdict -> assertThat(verdict.text()).contains("marker", "NaiveStore.java"));
    }

    @Test
    void stubOfTheProjectHasNoImportOfOurSolution() throws IOException {
        Learning.of(Week.WEEK9, root).start(student.copy(Week.WEEK9));

        assertThat(student.source(Week.WEEK9, "simple/cluster/GroupRouter"))
                .content()
                .contains("server.Handler;")
                .doesNotContain("Lock");
    }

    private void assertOffersNoSolution() throws IOException {
        Path copy = student.copy(WEEK7);
        assertThat(Files.readString(copy.resolve(WEEK7.pom())))
                .contains(SupportJar.FILE)
                .doesNotContain("/target/week7-raft");
        try (ZipFile jar = new ZipFile(copy.resolve(SupportJar.FILE).toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .contains("kvstore/raft/sim/SimulatedCluster.class")
                    .noneMatch(name -> name.startsWith("kvstore/raft/Elections"));
        }
        assertThat(MavenFiles.modulesOf(copy))
                .containsOnlyOnce("./week7-raft")
                .noneMatch(module -> module.matches(".*\\.\\./(.*/)?(week7|week9|week1\\d)-.*"));
    }
}
