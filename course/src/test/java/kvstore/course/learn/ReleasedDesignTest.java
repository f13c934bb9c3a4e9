package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An own design that passed in version 0.9 keeps its stages and its week, and gets the later stages as new work. */
@LongTest
class ReleasedDesignTest {
    private final Student student;
    private final Run run;

    ReleasedDesignTest(@TempDir Path directory) {
        student = new Student(directory);
        run = new Run(directory.resolve("unused"));
    }

    @Test
    void raftOfVersion09PassesItsStagesAndIsExportedWithoutTheNewTests() throws IOException {
        restore(Week.WEEK7, "raft", "raft/OwnRaft", "raft/PaperNode");

        assertThat(check(Week.WEEK7, "own-raft")).isEqualTo(1);

        assertThat(run.output()).contains("done  own-raft/random", "next  own-raft/snapshots");
        assertThat(exportedPom())
                .contains("OwnRaftSnapshotsTest", "OwnRaftCostTest")
                .doesNotContain("OwnRaftTest");
    }

    @Test
    void treeOfVersion09PassesItsStagesAndCompactsItsStoreOnceTheNewOnesPass() throws IOException {
        restore(Week.WEEK3, "leveled", "own-leveled/OwnLeveled", "own-leveled/FilteredRun", "Frames", "Journal");
        run.variable("KV_WORKING_COPY", student.copy(Week.WEEK3).toString());
        String store = student.directory().resolve("store").toString();

        assertThat(check(Week.WEEK3, "own-leveled")).isEqualTo(1);

        assertThat(run.output()).contains("done  own-leveled/merges", "next  own-leveled/sessions");
        assertThat(exportedPom()).contains("OwnLeveledUpkeepTest").doesNotContain("OwnLeveledTest");
        assertThat(run.kv("--mine", "-d", store, "put", "a", "1"))
                .as(run::errors)
                .isZero();

        for (String name : List.of("own-leveled/OwnLeveled", "Journal")) {
            Path newer = StarterHarness.root().resolve(SecondSolution.DIRECTORY + "/" + name + ".java");
            Files.writeString(placeOf(Week.WEEK3, "leveled", name), Files.readString(newer));
        }

        assertThat(check(Week.WEEK3, "own-leveled")).as(run::output).isZero();
        assertThat(exportedPom()).doesNotContain("OwnLeveledUpkeepTest");
        assertThat(run.kv("--mine", "-d", store, "compact")).as(run::errors).isZero();
        assertThat(run.errors()).doesNotContain("0 B of tables");
        assertThat(run.kv("--mine", "-d", store, "get", "a")).as(run::errors).isZero();
        assertThat(run.output()).contains("1");
    }

    /** Restores a copy of version 0.9, in which that version's second solution has passed. */
    private void restore(Week week, String folder, String... files) throws IOException {
        RecordedCopies.ALL_TRACKS_09.restore(week, student);
        Path root = StarterHarness.root();
        for (String name : files) {
            String text = Student.git(root, "show", "d253c4ba6:" + SecondSolution.DIRECTORY + "/" + name + ".java");
            Files.writeString(placeOf(week, folder, name), text);
        }
        Task design = Exercises.of(week, root).ownTask().orElseThrow();
        Authorship.record(WorkingCopy.in(student.copy(week), week, root), design, Authorship.Event.PASSED);
    }

    private Path placeOf(Week week, String folder, String name) {
        return student.source(week, "own/" + name.replaceFirst(".*/", folder + "/"));
    }

    private int check(Week week, String task) {
        return run.kv("learn", "check", week.toString(), task, "--into=" + student.copy(week));
    }

    private String exportedPom() throws IOException {
        Path export = Files.createTempDirectory(student.directory(), "export");
        Export.write(StarterHarness.root(), student.directory(), export, _ -> {});
        return Files.readString(export.resolve("pom.xml"));
    }
}
