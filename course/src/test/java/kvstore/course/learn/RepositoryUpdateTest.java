package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a working copy in a small repository whose files change. */
class RepositoryUpdateTest {
    private static final String RING = "week5-hashing/src/main/java/kvstore/simple/sharding/Ring.java";
    private static final String POM = "week5-hashing/pom.xml";
    private static final String GIVEN = "week5-hashing/src/main/java/Given.java";
    private static final String COPY = "learn/week5";

    private final Path directory;
    private final Path root;
    private final Path copy;
    private final List<String> notes = new ArrayList<>();

    RepositoryUpdateTest(@TempDir Path directory) throws IOException {
        this.directory = directory.toRealPath();
        root = this.directory.resolve("first");
        copy = root.resolve(COPY);
        copyFiles(
                StarterHarness.root(),
                List.of("pom.xml", POM, RING, ".gitignore", ".gitattributes", "learn/.gitignore"),
                root);
        Files.writeString(root.resolve(GIVEN), "a\nb\nc\nd\ne\n");
        new Starter(exercises(root), root).writeTo(copy);
    }

    @ParameterizedTest
    @ValueSource(strings = {RING, POM, GIVEN})
    void editsOfBothSidesAreMerged(String name) throws IOException {
        String expected = editBothSides(name);

        update(root);

        assertThat(copy.resolve(name)).hasContent(expected);
    }

    @Test
    void eachConflictIsNamedUntilItIsResolved() throws IOException {
        Files.writeString(copy.resolve(GIVEN), "mine\nb\nc\nd\nmine\n");
        Files.writeString(root.resolve(GIVEN), "ours\nb\nc\nd\nours\n");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> update(root)).hasMessageContainingAll("Given.java:1,", "Given.java:9;", "combine");
        }
        assertThat(copy.resolve(GIVEN)).content().startsWith("<<<<<<< yours\nmine\n=======\nours\n>>>>>>> update\n");
        Files.writeString(copy.resolve(GIVEN), "both");
        update(root);

        assertThat(copy.resolve(GIVEN)).hasContent("both");
    }

    @Test
    void editedFileStaysWhenWeRemoveIt() throws IOException {
        Files.writeString(copy.resolve(GIVEN), "mine");
        Files.delete(root.resolve(GIVEN));

        update(root);

        assertThat(copy.resolve(GIVEN)).hasContent("mine");
        assertThat(notes).singleElement().asString().contains("Given.java is no longer given");
    }

    @Test
    void ownFileIsNotOverwrittenByANewFileOfTheSameName() throws IOException {
        Path own = Files.writeString(copy.resolve(GIVEN).resolveSibling("New.java"), "mine\n");
        Files.writeString(root.resolve(GIVEN).resolveSibling("New.java"), "ours\n");

        assertThatThrownBy(() -> update(root)).hasMessageContaining("New.java:1");
        assertThat(own).content().contains("mine");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @GateTest
    void updateThatIsInterruptedAtAnyStepIsCompletedByTheNext(boolean conflicts) throws IOException {
        editBothSides(RING);
        editBothSides(POM);
        Files.move(root.resolve(GIVEN), root.resolve(GIVEN).resolveSibling("Moved.java"));
        if (conflicts) {
            Student.edit(root.resolve(POM), "^", "conflicting\n");
        }
        AtomicInteger steps = new AtomicInteger();
        Map<String, String> expected = updateTwice("complete", steps::incrementAndGet);
        assertThat(steps).hasValueGreaterThan(8);

        for (int step = 0; step < steps.get(); step++) {
            AtomicInteger left = new AtomicInteger(step);
            Map<String, String> resumed = updateTwice("step" + step, () -> {
                if (left.getAndDecrement() == 0) {
                    throw new CancellationException();
                }
            });
            assertThat(resumed).as("step %d", step).isEqualTo(expected);
        }
    }

    /** Updates a duplicate of the copy with a hook, and then without. Returns its files, except for the backups. */
    private Map<String, String> updateTwice(String name, Runnable beforeWrite) throws IOException {
        Path duplicate = copy.resolveSibling(name);
        copyFiles(copy, Exercises.sources(copy, ""), duplicate);
        for (Runnable hook : List.<Runnable>of(beforeWrite, () -> {})) {
            try {
                new CopyUpdate(exercises(root), WorkingCopy.in(duplicate, Week.WEEK5, root), notes::add, hook).run();
            } catch (IOException | CancellationException e) {
                assertThat(e.toString()).containsAnyOf("conflict", "Cancellation");
            }
        }
        Map<String, String> files = new TreeMap<>();
        for (String file : Exercises.sources(duplicate, "")) {
            if (!file.startsWith("backup/")) {
                files.put(file, Baseline.read(duplicate.resolve(file)));
            }
        }
        return files;
    }

    @Test
    void corruptBaseStopsTheUpdate() throws IOException {
        Path base = copy.resolve(Baseline.FILE);
        Files.writeString(base, Baseline.read(base).replace("class", "glass"), ISO_8859_1);

        assertThatThrownBy(() -> update(root)).hasMessageContaining(".base is corrupt; restore it");
    }

    @Test
    void movedCopyFindsItsParentPom() throws IOException {
        Path moved = Files.move(copy, directory.resolve("moved"));

        CopyUpdate.open(exercises(root), moved, notes::add);

        assertThat(moved.resolve(POM)).hasContent(MavenFiles.module(Week.WEEK5.module(), moved, root));
    }

    @Test
    void insertedSolutionBringsItsImports() throws IOException {
        Files.writeString(
                copy.resolve(RING), Files.readString(copy.resolve(RING)).replaceAll("import .*\n", ""));
        Exercises exercises = exercises(root);

        for (Task task : exercises.tasks()) {
            new SolutionInserter(exercises, WorkingCopy.in(copy, Week.WEEK5, root)).of(task);
        }

        assertThat(Files.readAllLines(copy.resolve(RING))).containsAll(Files.readAllLines(root.resolve(RING)));
    }

    @Test
    @LongTest
    void secondCloneContinuesFromACommitWithoutGeneratedFiles() throws IOException, InterruptedException {
        String expected = editBothSides(RING);
        for (String generated : List.of("week5-hashing/target/a", "data/a", "backup/1/a")) {
            AtomicFile.write(copy.resolve(generated), root.toString().getBytes(UTF_8));
        }
        Path second = directory.resolve("second clone");
        git("init");
        git("add", "-A");
        git("-c", "user.name=a", "-c", "user.email=a@example.invalid", "commit", "--no-gpg-sign", "-m", "work");
        git("clone", ".", second.toString());

        update(second);

        assertThat(second.resolve(COPY).resolve(RING)).hasContent(expected);
        for (String file : Exercises.sources(second, COPY)) {
            assertThat(Baseline.read(second.resolve(file))).as(file).doesNotContain(directory.toString());
        }
    }

    private void git(String... arguments) throws IOException, InterruptedException {
        Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
    }

    /** Changes the start of a file in the copy, and its end in the repository. Returns the text with both changes. */
    private String editBothSides(String name) throws IOException {
        Student.edit(copy.resolve(name), "^", "// my café\n");
        Student.edit(root.resolve(name), "\\z", "// ours\n");
        return Files.readString(copy.resolve(name)) + "// ours\n";
    }

    private void update(Path repository) throws IOException {
        CopyUpdate.open(exercises(repository), repository.resolve(COPY), notes::add);
    }

    private static Exercises exercises(Path repository) throws IOException {
        String ring = Files.readString(repository.resolve(RING));
        return Exercises.of(
                Week.WEEK5,
                repository,
                TaskFile.of(Week.WEEK5).stream()
                        .filter(task -> ring.contains("week5/" + task.name() + "\n"))
                        .toList());
    }

    private static void copyFiles(Path from, List<String> names, Path to) throws IOException {
        for (String name : names) {
            Files.createDirectories(to.resolve(name).getParent());
            Files.copy(from.resolve(name), to.resolve(name));
        }
    }
}
