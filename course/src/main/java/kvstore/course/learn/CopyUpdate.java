package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Brings a working copy up to date with the repository. Only files that have changed in the repository are touched.
 * The student's solutions are carried over, and each file is backed up before it is replaced or removed.
 */
final class CopyUpdate {
    private static final int MAX_ADDED = 3;

    private final Exercises exercises;
    private final Week week;
    private final WorkingCopy copy;
    private final String backup;
    private final List<String> notes = new ArrayList<>();

    private CopyUpdate(Exercises exercises, WorkingCopy copy) {
        this.exercises = exercises;
        this.week = exercises.week();
        this.copy = copy;
        int number = 1;
        while (Files.exists(copy.file("backup/" + number))) {
            number++;
        }
        this.backup = "backup/" + number;
    }

    /** Opens and updates the copy in a directory. Passes a description of the changes to {@code notes}. */
    static WorkingCopy open(Exercises exercises, Path directory, Consumer<String> notes) throws IOException {
        WorkingCopy copy = WorkingCopy.in(directory, exercises.week(), exercises.root());
        new CopyUpdate(exercises, copy).run().forEach(notes);
        return copy;
    }

    private List<String> run() throws IOException {
        Path directory = copy.file("");
        Checksums old = Checksums.ofCopy(copy, week);
        Checksums current = Checksums.ofReference(exercises);
        MavenFiles.writeProject(week, directory, exercises.root());
        if (!Files.exists(copy.file(Checksums.FILE))) {
            applyRenames();
        }
        List<String> added = new ArrayList<>();
        for (Map.Entry<String, String> file : current.byFile().entrySet()) {
            String name = inModule(file.getKey());
            if (!Files.exists(copy.file(name))) {
                write(name, initial(name));
                added.add(name);
            } else if (!old.matches(file.getKey(), file.getValue())) {
                update(name);
            }
        }
        if (!old.equals(current)) {
            for (String file : Exercises.sources(copy.module(), "src")) {
                if (old.byFile().containsKey(file) && !current.byFile().containsKey(file)) {
                    backUp(inModule(file));
                    Files.delete(copy.module().resolve(file));
                }
            }
            write(
                    "README.md",
                    Readme.of(exercises, directory, copy.isSignaturesOnly()).getBytes(UTF_8));
            current.writeTo(directory); // last, so that an interrupted update is repeated
        }
        describe(added);
        return notes;
    }

    /** Gives a copy of version 0.2 the current names, so that its solutions reach their files and still compile. */
    private void applyRenames() throws IOException {
        for (String file : Exercises.sources(copy.module(), "src")) {
            if (file.endsWith(".java")) {
                String name = inModule(file);
                String renamed = Renames.apply(week, name);
                String text = Files.readString(copy.file(name), ISO_8859_1); // preserves any encoding
                write(renamed, Renames.apply(week, text).getBytes(ISO_8859_1));
                if (!renamed.equals(name)) {
                    backUp(name);
                    Files.delete(copy.file(name));
                }
            }
        }
    }

    private void describe(List<String> added) {
        if (Files.exists(copy.file(backup))) {
            notes.add(
                    0,
                    "Note: " + copy.named()
                            + " was updated from the repository, with your solutions. The previous files are in "
                            + copy.shown(backup) + ".");
        }
        if (added.size() > MAX_ADDED) {
            notes.add("Note: " + added.size() + " files were added to " + copy.named() + ".");
        } else {
            added.forEach(name -> notes.add("Note: " + copy.shown(name) + " was missing, and was added."));
        }
    }

    private void update(String name) throws IOException {
        if (exercises.tasks().stream().noneMatch(task -> exercises.files(task).contains(name))) {
            write(name, initial(name));
            return;
        }
        Optional<String> merged =
                copy.isSignaturesOnly() && exercises.coreFiles().contains(name)
                        ? Optional.empty()
                        : SolutionMerge.of(week, Files.readString(copy.file(name)), new String(initial(name), UTF_8));
        if (merged.isPresent()) {
            write(name, merged.get().getBytes(UTF_8));
        } else {
            notes.add("Note: " + copy.shown(name) + " was not updated, because its exercise markers differ from ours."
                    + " To get our version, move the file away and check again.");
        }
    }

    /** Returns the contents of a file in a new copy. */
    private byte[] initial(String name) throws IOException {
        return name.equals(inModule(Checksums.POM))
                ? MavenFiles.module(week.module(), copy.file(""), exercises.root())
                        .getBytes(UTF_8)
                : new Starter(exercises, exercises.root(), copy.isSignaturesOnly())
                        .source(name, exercises.openAtFirst());
    }

    private void write(String name, byte[] contents) throws IOException {
        Path file = copy.file(name);
        if (Files.exists(file)) {
            if (Arrays.equals(Files.readAllBytes(file), contents)) {
                return;
            }
            backUp(name);
        }
        Files.createDirectories(file.getParent());
        Files.move(Files.write(copy.file(".update"), contents), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private void backUp(String name) throws IOException {
        Path saved = copy.file(backup).resolve(name);
        Files.createDirectories(saved.getParent());
        if (!Files.exists(saved)) { // keeps the original of a file that changes twice
            Files.copy(copy.file(name), saved);
        }
    }

    private String inModule(String file) {
        return week.module() + "/" + file;
    }
}
