package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Student.commit;
import static kvstore.course.learn.Student.git;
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
import kvstore.cli.terminal.AtomicFile;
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

        assertThat(Student.text(copy.resolve(name))).isEqualTo(expected);
    }

    @Test
    void eachConflictIsNamedUntilItIsResolved() throws IOException {
        Files.writeString(copy.resolve(GIVEN), "mine\nb\nc\nd\nmine\n");
        Files.writeString(root.resolve(GIVEN), "ours\nb\nc\nd\nours\n");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> update(root)).hasMessageContainingAll("Given.java:1,", "Given.java:9;", "combine");
        }
        assertThat(copy.resolve(GIVEN)).content().startsWith("<<<<<<< yours\nmine\n=======\nours\n>>>>>>> update\n");
        Student.edit(copy.resolve(GIVEN), "(?s).*>>> update", "both");
        update(root);

        assertThat(Student.text(copy.resolve(GIVEN))).isEqualTo("both\n");
    }

    @Test
    void editedFileStaysWhenWeRemoveIt() throws IOException {
        Files.writeString(copy.resolve(GIVEN), "mine");
        Files.delete(root.resolve(GIVEN));

        update(root);

        assertThat(Student.text(copy.resolve(GIVEN))).isEqualTo("mine");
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
        Files.writeString(root.resolve(GIVEN).resolveSibling("Added.java"), "added");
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
                new CopyUpdate(
                                exercises(root),
                                WorkingCopy.in(duplicate, Week.WEEK5, root, new CopyFiles(duplicate, false, hook)),
                                notes::add)
                        .run(Track.MAIN);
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
    void corruptLaterBaseStopsTheUpdate() throws IOException {
        editBothSides(GIVEN);
        update(root);
        Student.edit(copy.resolve(MergeBases.FILE), " ", " AAAA");

        assertThatThrownBy(() -> update(root)).hasMessageContaining(".base-updates is corrupt; restore it");
    }

    @ParameterizedTest
    @ValueSource(strings = {RING, POM, GIVEN})
    void oldBufferOfAnEditorIsUpdatedAgain(String name) throws IOException {
        for (int version = 1; version <= 2; version++) {
            String expected = BaseStamp.strip(editBothSides(name));
            String buffer = Files.readString(copy.resolve(name));
            update(root);

            Files.writeString(copy.resolve(name), buffer);
            update(root);

            assertThat(Student.text(copy.resolve(name))).isEqualTo(expected);
        }
    }

    @Test
    void conflictReturnsAfterItsFileIsRestored() throws IOException {
        Student.edit(root.resolve(GIVEN), "a", "ours");

        for (int attempt = 0; attempt < 2; attempt++) {
            Files.writeString(copy.resolve(GIVEN), "mine\nb\nc\nd\ne\n");
            assertThatThrownBy(() -> update(root)).hasMessageContaining("Given.java:1");
        }
    }

    @Test
    void changeOfOursThatTheStudentUndoesStaysUndone() throws IOException {
        Student.edit(root.resolve(GIVEN), "a", "ours");
        update(root);
        Student.edit(copy.resolve(GIVEN), "ours", "a");

        update(root);

        assertThat(copy.resolve(GIVEN)).content().doesNotContain("ours");
    }

    @Test
    void fileWhoseLaterBaseIsLostIsMergedFromItsFirst() throws IOException {
        String expected = editBothSides(GIVEN).replace("\nc\n", "\nnewer\n");
        update(root);
        Files.delete(copy.resolve(MergeBases.FILE));
        Student.edit(root.resolve(GIVEN), "c", "newer");

        update(root);

        assertThat(Student.text(copy.resolve(GIVEN))).isEqualTo(expected);
    }

    @Test
    void resourceIsMergedWithoutAStampOrElseNamed() throws IOException {
        String name = GIVEN.replace(".java", ".txt");
        Files.copy(root.resolve(GIVEN), root.resolve(name));
        update(root);
        String expected = editBothSides(name);
        update(root);
        Student.edit(root.resolve(name), "^", "conflicting\n");

        update(root);

        assertThat(Files.readString(copy.resolve(name))).isEqualTo(expected);
        assertThat(notes).last().asString().contains("Given.txt was not updated");
    }

    @Test
    void temporaryFileOfAKilledUpdateIsDeleted() throws IOException {
        Path abandoned = Files.createFile(copy.resolve(GIVEN).resolveSibling(".update-" + Integer.MAX_VALUE + ".a"));
        editBothSides(GIVEN);

        update(root);

        assertThat(abandoned).doesNotExist();
    }

    @Test
    void movedCopyFindsItsParentPom() throws IOException {
        Path moved = Files.move(copy, directory.resolve("moved"));

        CopyUpdate.open(exercises(root), moved, notes::add);

        assertThat(moved.resolve(POM))
                .hasContent(MavenFiles.module(Week.WEEK5.module(), Files.readString(root.resolve(POM)), moved, root));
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
    void secondCloneContinuesFromACommitWithoutGeneratedFiles() throws IOException {
        String expected = editBothSides(RING);
        for (String generated : List.of("week5-hashing/target/a", "data/a", "backup/1/a")) {
            AtomicFile.install(copy.resolve(generated), root.toString().getBytes(UTF_8));
        }
        Path second = directory.resolve("second clone");
        git(root, "init");
        commit(root);
        git(root, "clone", ".", second.toString());

        update(second);

        assertThat(Student.text(second.resolve(COPY).resolve(RING))).isEqualTo(expected);
        for (String file : Exercises.sources(second, COPY)) {
            assertThat(Baseline.read(second.resolve(file))).as(file).doesNotContain(directory.toString());
        }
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
