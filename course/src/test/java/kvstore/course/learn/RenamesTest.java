package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.repeat.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenamesTest {
    private static final String PACKAGE = "week12-etcd/src/main/java/kvstore/etcd/mvcc/";

    private final Path directory;
    private final Exercises exercises;

    RenamesTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        exercises = Exercises.of(Week.WEEK12, StarterHarness.root());
        new Starter(exercises, exercises.root()).writeTo(directory, Track.TUNED);
    }

    @Test
    void solutionFollowsItsRenamedFile() throws IOException {
        String solved =
                Files.readString(file("MvccKeys")).replaceFirst("throw new Unsupported.*", "return MvccKeys.mine();");
        Files.delete(file("MvccKeys"));
        Files.writeString(file("KeySpace"), solved.replace("MvccKeys", "KeySpace"));

        updateFromTheRelease();

        assertThat(Student.text(file("MvccKeys"))).isEqualTo(solved).contains("mine()");
        assertThat(file("KeySpace")).doesNotExist();
    }

    @Test
    @GateTest
    void backupHoldsTheOriginalOfAFileThatIsRenamedAndMerged() throws IOException {
        String old = Files.readString(file("History")).replace("MvccKeys", "KeySpace") + "// outdated\n";
        Files.writeString(file("History"), old);

        updateFromTheRelease();

        assertThat(directory.resolve("backup/1/" + PACKAGE + "History.java")).hasContent(old);
    }

    @Test
    void studentsOwnFileGetsTheNewNames() throws IOException {
        Files.writeString(file("Mine"), "KeySpace café; MyKeySpace other;");

        updateFromTheRelease();

        assertThat(Files.readString(file("Mine"))).isEqualTo("MvccKeys café; MyKeySpace other;");
    }

    @Test
    void currentCopyMayUseAnOldName() throws IOException {
        Files.writeString(file("Mine"), "KeySpace keys;");

        CopyUpdate.open(exercises, directory, note -> {});

        assertThat(file("Mine")).hasContent("KeySpace keys;");
    }

    private void updateFromTheRelease() throws IOException {
        Files.delete(directory.resolve(Baseline.FILE));
        Files.delete(directory.resolve(Checksums.FILE));
        CopyUpdate.open(exercises, directory, note -> {});
    }

    private Path file(String name) {
        return directory.resolve(PACKAGE + name + ".java");
    }
}
