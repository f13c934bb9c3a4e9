package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.repeat.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyUpdateTest {
    private static final String STORE = "week1-wal/src/main/java/kvstore/naive/map/NaiveStore.java";

    private final Path directory;
    private final Exercises exercises;
    private final List<String> notes = new ArrayList<>();

    CopyUpdateTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        exercises = Exercises.of(Week.WEEK1, StarterHarness.root());
        new Starter(exercises, exercises.root()).writeTo(directory);
    }

    @Test
    void editsAreLeftAloneWhileTheRepositoryIsUnchanged() throws IOException {
        String own = edit(STORE, "final class", "/* mine */ final class");

        update();

        assertThat(directory.resolve(STORE)).hasContent(own);
        assertThat(notes).isEmpty();
    }

    @Test
    void fileWithoutABaseKeepsItsSolutionAndIsBackedUp() throws IOException {
        String solved = edit(STORE, "throw new Unsupported.*", "return; // mine");
        String old = edit(STORE, "final class", "/* outdated */ final class");
        Files.delete(directory.resolve(Baseline.FILE));
        edit(Checksums.FILE, "\\w+( .*/NaiveStore.java)", "0$1");

        update();

        assertThat(Student.text(directory.resolve(STORE))).isEqualTo(solved);
        assertThat(directory.resolve("backup/1").resolve(STORE)).hasContent(old);
    }

    @Test
    void onlyFilesThatTheRepositoryRemovedMoveToTheBackup() throws IOException {
        Path removed = Files.writeString(directory.resolve("week1-wal/src/Removed.java"), "ours");
        Path own = Files.writeString(removed.resolveSibling("Own.java"), "mine");
        Files.delete(directory.resolve(Baseline.FILE));
        edit(Checksums.FILE, "^", "0 src/Removed.java\n");

        update();

        assertThat(removed).doesNotExist();
        assertThat(directory.resolve("backup/1/week1-wal/src/Removed.java")).hasContent("ours");
        assertThat(own).hasContent("mine");
    }

    @Test
    @GateTest
    void releasedCopyGetsCurrentModulePathsAndSelectsItsOwnModule() throws IOException {
        edit("pom.xml", "</project>", "<!-- mine --></project>");
        edit("pom.xml", "integration-tests/test-support", "test-support");
        Path config = Files.writeString(directory.resolve(".mvn/maven.config"), "-P!static-analysis\n-o\n");
        Files.delete(directory.resolve(Baseline.FILE));
        Files.delete(directory.resolve(Checksums.FILE));

        update();

        assertThat(directory.resolve("pom.xml"))
                .content()
                .contains("<!-- mine -->", "/integration-tests/test-support<");
        assertThat(Files.readAllLines(config)).contains("-o", "--projects=:week1-wal", "--also-make");
    }

    @Test
    void wrapperIsNamedOnlyWithoutAnInstalledMaven() throws IOException {
        Path copy = directory.resolve("learn/week1");
        assertThat(Path.of(MavenFiles.command(directory.toString(), copy, directory)))
                .isEqualTo(Path.of("../../mvnw"));

        Files.createFile(directory.resolve("mvn"));

        assertThat(MavenFiles.command(directory.toString(), copy, directory)).isEqualTo("mvn");
    }

    private void update() throws IOException {
        CopyUpdate.open(exercises, directory, notes::add);
    }

    private String edit(String file, String pattern, String replacement) throws IOException {
        String before = Files.readString(directory.resolve(file));
        String after = before.replaceFirst(pattern, replacement);
        assertThat(after).isNotEqualTo(before);
        Files.writeString(directory.resolve(file), after);
        return after;
    }
}
