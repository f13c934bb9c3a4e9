package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Week.WEEK5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cli.terminal.AtomicFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that solutions follow their methods when an update rearranges the sources. */
class MovedExerciseTest {
    private static final String SYNC = method("sync()", "force();");
    private static final String MARK = method("mark()", "append();");
    private static final String MY_SYNC = method("sync()", "Log.myForce();");
    private static final String MY_MARK = method("mark()", "myAppend();");
    private static final String HELPER = "    void myAppend() {}\n";

    private final Path root;
    private final Path copy;

    MovedExerciseTest(@TempDir Path directory) throws IOException {
        root = directory.toRealPath();
        copy = root.resolve("learn/week5");
        for (String pom : List.of("pom.xml", "week5-hashing/pom.xml")) {
            AtomicFile.install(
                    root.resolve(pom), Files.readAllBytes(StarterHarness.root().resolve(pom)));
        }
        write(root, "Log", SYNC, MARK);
        write(root, "Other");
        new Starter(exercises(), root).writeTo(copy);
        write(copy, "Log", MY_SYNC, MY_MARK);
    }

    @Test
    void swappedMethodsKeepTheirBodies() throws IOException {
        write(root, "Log", MARK, SYNC);

        update();

        assertThat(own("Log")).isEqualTo(source("Log", MY_MARK, MY_SYNC));
    }

    @Test
    void unfinishedBodyDoesNotHideTheMethodAfterIt() throws IOException {
        String unfinished = method("sync()", "if (a) { /*");
        write(copy, "Log", unfinished, MY_MARK);
        write(root, "Log", MARK, SYNC);

        update();

        assertThat(own("Log")).isEqualTo(source("Log", MY_MARK, unfinished));
    }

    @Test
    void renamedMethodKeepsItsBodyBesideANewOverload() throws IOException {
        String overload = method("sync(int times)", "repeat();");
        write(root, "Log", overload, MARK.replace("mark", "seal"), SYNC.replace("force", "fsync"));

        update();

        assertThat(own("Log")).isEqualTo(source("Log", overload, MY_MARK.replace("mark", "seal"), MY_SYNC));
    }

    @Test
    void solutionOfARemovedMethodIsAConflict() throws IOException {
        write(root, "Log", SYNC, method("close()", "release();"));

        assertThatThrownBy(this::update).hasMessageContaining("conflict");

        assertThat(own("Log")).contains("myAppend();");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, Integer.MAX_VALUE})
    void renamedFileKeepsAllEditsEvenIfInterrupted(int writes) throws IOException {
        write(copy, "Log", MY_SYNC, MY_MARK, HELPER);
        Files.delete(file(root, "Log"));
        write(root, "Journal", SYNC, MARK);

        updateInterruptedAfter(writes);

        assertThat(own("Journal")).isEqualTo(source("Journal", MY_SYNC.replace("Log", "Journal"), MY_MARK, HELPER));
        assertThat(file(copy, "Log")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, Integer.MAX_VALUE})
    void methodMovesToAnotherFileWithItsHelperEvenIfInterrupted(int writes) throws IOException {
        write(copy, "Log", HELPER, MY_SYNC, MY_MARK);
        write(root, "Log", SYNC);
        write(root, "Other", MARK);

        updateInterruptedAfter(writes);

        assertThat(own("Log")).isEqualTo(source("Log", HELPER, MY_SYNC));
        assertThat(own("Other")).contains(MY_MARK, HELPER);
    }

    @Test
    void movedSolutionReturnsAfterItsNewFileIsRestored() throws IOException {
        write(root, "Log", SYNC);
        write(root, "Other", MARK);
        update();

        write(copy, "Other");
        update();

        assertThat(own("Other")).contains(MY_MARK);
    }

    @Test
    void splitFileIsRemovedOnceItsSolutionsHaveMoved() throws IOException {
        Files.delete(file(root, "Log"));
        write(root, "Syncs", SYNC);
        write(root, "Marks", MARK);

        update();

        assertThat(own("Syncs")).contains(MY_SYNC);
        assertThat(own("Marks")).contains(MY_MARK);
        assertThat(file(copy, "Log")).doesNotExist();
    }

    @Test
    void fileThatTheStudentRenamedReturnsWithItsSolutions() throws IOException {
        Files.move(file(copy, "Log"), file(copy, "MyLog"));

        update();

        assertThat(own("Log")).isEqualTo(own("MyLog")).contains(MY_SYNC, MY_MARK);
    }

    private void updateInterruptedAfter(int writes) throws IOException {
        AtomicInteger left = new AtomicInteger(writes);
        CopyFiles files = new CopyFiles(copy, false, () -> {
            if (left.getAndDecrement() == 0) {
                throw new CancellationException();
            }
        });
        try {
            new CopyUpdate(exercises(), WorkingCopy.in(copy, WEEK5, root, files), note -> {}).run(Track.MAIN);
        } catch (CancellationException interrupted) {
            update();
        }
    }

    private void update() throws IOException {
        CopyUpdate.open(exercises(), copy, note -> {});
    }

    private Exercises exercises() throws IOException {
        return Exercises.of(WEEK5, root, TaskFile.of(WEEK5).subList(0, 1));
    }

    private String own(String name) throws IOException {
        return Student.text(file(copy, name));
    }

    private static void write(Path directory, String name, String... members) throws IOException {
        AtomicFile.install(file(directory, name), source(name, members).getBytes(UTF_8));
    }

    private static Path file(Path directory, String name) {
        return directory.resolve("week5-hashing/src/main/java/" + name + ".java");
    }

    private static String source(String name, String... members) {
        return "class " + name + " {\n" + String.join("\n", members) + "}\n";
    }

    private static String method(String signature, String body) {
        return "    void " + signature + " {\n        // exercise week5/simple-ring\n        " + body
                + "\n        // exercise ends\n    }\n";
    }
}
