package kvstore.course.learn;

import static kvstore.course.learn.Week.WEEK5;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what becomes of the production code in a copy of version 0.9 or earlier. */
class DeeperTrackTest {
    private static final String RING = "week5-hashing/src/main/java/kvstore/hashing/Ring.java";
    private static final String TESTS = "week5-hashing/src/test/java/mine/";

    private final Student student;
    private final Path copy;
    private final Path retired;

    DeeperTrackTest(@TempDir Path directory) throws IOException {
        student = new Student(directory);
        copy = student.copy(WEEK5);
        retired = copy.resolve(DeeperTrack.DIRECTORY);
        Learning.of(WEEK5, StarterHarness.root()).start(copy);
        write(RING, "my solution");
    }

    @Test
    void filesMoveWithTheirTestsAndTheUpdateSaysSoOnce() throws IOException {
        write(TESTS + "RingTest.java", "import kvstore.hashing.Ring;");
        write(TESTS + "RouterTest.java", "import kvstore.simple.sharding.Ring;");

        assertThat(update())
                .filteredOn(note -> note.contains(DeeperTrack.DIRECTORY))
                .hasSize(1);

        assertThat(Exercises.sources(retired, "")).containsExactly(RING, TESTS + "RingTest.java");
        assertThat(retired.resolve(RING)).hasContent("my solution");
        assertThat(copy.resolve(RING)).doesNotExist();
        assertThat(copy.resolve(TESTS + "RouterTest.java")).exists();
        assertThat(update()).isEmpty();
    }

    @Test
    void fileThatGitBringsBackOverwritesNoOtherVersion() throws IOException {
        update();
        write(RING, "an older solution");

        update();

        assertThat(retired.resolve(RING)).hasContent("my solution");
        assertThat(retired.resolve(RING + ".2")).hasContent("an older solution");
    }

    @Test
    void statusMovesNothing() throws IOException {
        CourseStatus.of(StarterHarness.root(), student.directory());

        assertThat(copy.resolve(RING)).exists();
        assertThat(retired).doesNotExist();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(copy.resolve(name).getParent());
        Files.writeString(copy.resolve(name), text);
    }

    private List<String> update() throws IOException {
        List<String> notes = new ArrayList<>();
        CopyUpdate.open(Exercises.of(WEEK5, StarterHarness.root()), copy, notes::add);
        return notes;
    }
}
