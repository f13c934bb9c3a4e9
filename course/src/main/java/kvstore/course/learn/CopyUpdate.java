package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Brings a working copy up to date with the repository. Only files that have changed in the repository are touched.
 * The student's solutions are carried over, and each file is backed up before it is replaced or removed.
 *
 * <p>For week 8, the sources of the student's finished week 7 take the place of the repository's.
 */
final class CopyUpdate {
    private static final int MAX_ADDED = 3;

    private final Exercises exercises;
    private final Week week;
    private final WorkingCopy copy;
    private final String backup;
    private final List<String> notes = new ArrayList<>();

    /** The sources of the student's week 7 that differ from ours, by their name in the copy. */
    private final Map<String, String> inherited = new TreeMap<>();

    /** The tasks that have gained code which the copy already has. */
    private final Set<String> extended = new LinkedHashSet<>();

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
        Checksums current = inherit(Checksums.ofReference(exercises));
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

    /** Finds the {@link #inherited} sources. Returns the reference checksums, with theirs substituted. */
    private Checksums inherit(Checksums reference) throws IOException {
        Optional<WorkingCopy> week7 = week == Week.WEEK8
                ? EarlierWeek.beforeWeek8(exercises, copy, notes::add).own()
                : Optional.empty();
        if (week7.isEmpty()) {
            return reference;
        }
        Map<String, String> sums = new TreeMap<>(reference.byFile());
        for (String file : Exercises.sources(week7.get().module(), "src/main/java")) {
            byte[] source = Files.readAllBytes(week7.get().module().resolve(file));
            if (file.endsWith(".java") && !reference.matches(file, Checksums.of(source))) {
                sums.put(file, Checksums.of(source));
                inherited.put(inModule(file), new String(source, UTF_8));
            }
        }
        return new Checksums(sums);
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
                            + " was updated from " + (inherited.isEmpty() ? "the repository" : "your week7")
                            + ", with your solutions. The previous files are in "
                            + copy.shown(backup) + ".");
        }
        if (!extended.isEmpty()) {
            notes.add("Note: these exercises are new or have new parts, for which your copy keeps our code: "
                    + String.join(", ", extended) + ". To write one from the start: kv learn start " + week + " TASK");
        }
        if (added.size() > MAX_ADDED) {
            notes.add("Note: " + added.size() + " files were added to " + copy.named() + ".");
        } else {
            added.forEach(name -> notes.add("Note: " + copy.shown(name) + " was missing, and was added."));
        }
    }

    private void update(String name) throws IOException {
        if (!hasExercises(name)) {
            write(name, initial(name));
            return;
        }
        Optional<String> merged =
                copy.isSignaturesOnly() && exercises.coreFiles().contains(name)
                        ? Optional.empty()
                        : SolutionMerge.of(week, withNewMarkers(name), new String(initial(name), UTF_8));
        if (merged.isPresent()) {
            write(name, merged.get().getBytes(UTF_8));
        } else {
            notes.add("Note: " + copy.shown(name) + " was not updated, because its exercise markers differ from ours."
                    + " To get our version, move the file away and check again.");
        }
    }

    /** Returns a file of the copy, with markers around given code that has since become part of an exercise. */
    private String withNewMarkers(String name) throws IOException {
        List<String> lines = new ArrayList<>(Exercises.lines(Files.readString(copy.file(name))));
        for (Task task : exercises.tasks()) {
            List<List<String>> parts = exercises.solution(task).stream()
                    .filter(part -> part.file().equals(name))
                    .map(Solution::lines)
                    .toList();
            if (Markers.addMissing(week, task.name(), parts, lines)) {
                extended.add(task.name());
            }
        }
        return String.join("\n", lines);
    }

    /** Returns the contents of a file in a new copy. */
    private byte[] initial(String name) throws IOException {
        String source = inherited.get(name);
        if (source == null) {
            return fromRepository(name);
        }
        String stubs = hasExercises(name) ? new String(fromRepository(name), UTF_8) : "";
        return SolutionMerge.of(week, stubs, source).orElse(source).getBytes(UTF_8);
    }

    private boolean hasExercises(String name) {
        return exercises.tasks().stream().anyMatch(task -> exercises.files(task).contains(name));
    }

    private byte[] fromRepository(String name) throws IOException {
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
            if (!isUnedited(name)) {
                backUp(name);
            }
        }
        Files.createDirectories(file.getParent());
        Files.move(Files.write(copy.file(".update"), contents), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns whether an inherited source replaces a file that the student has not changed. */
    private boolean isUnedited(String name) throws IOException {
        return inherited.containsKey(name)
                && Files.exists(exercises.root().resolve(name))
                && Arrays.equals(Files.readAllBytes(copy.file(name)), fromRepository(name));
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
