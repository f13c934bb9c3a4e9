package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings a working copy up to date with the repository, by a three-way merge of each file that has changed there. For
 * week 8, the sources of the student's finished week 7 take the place of the repository's.
 *
 * <p>An edited file is backed up and then replaced atomically. The {@link Baseline} is written after the files, so an
 * interrupted update is repeated.
 */
final class CopyUpdate {
    private static final int MAX_ADDED = 3;

    /** The file that stores {@link #inherited}. */
    private static final String INHERITED_LIST = ".inherited";

    /** The files that week 8 may inherit, which excludes the temporary files of editors. */
    private static final Pattern INHERITED =
            Pattern.compile("src/.*/[^./][^/]*\\.java|src/\\w+/resources/(.*/)?[^./][^/]*(?<!~)");

    private final Exercises exercises;
    private final Week week;
    private final WorkingCopy copy;
    private final SourceMerge merge;
    private final Consumer<String> notes;
    private final Runnable beforeWrite;
    private final String backup;

    /** The names of the files that differ from ours in the student's week 7. */
    private final Set<String> inherited = new TreeSet<>();

    /** @param beforeWrite called before each change of a file, so that tests can interrupt the update */
    CopyUpdate(Exercises exercises, WorkingCopy copy, Consumer<String> notes, Runnable beforeWrite) {
        this.exercises = exercises;
        this.week = exercises.week();
        this.copy = copy;
        this.merge = new SourceMerge(exercises);
        this.notes = notes;
        this.beforeWrite = beforeWrite;
        this.backup = "backup/" + (backupsOf(copy.file("")).size() + 1);
    }

    /** Returns the backup directories of a copy's earlier updates. */
    static List<Path> backupsOf(Path copy) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> copy.resolve("backup/" + number))
                .takeWhile(Files::exists)
                .toList();
    }

    /**
     * Opens and updates the copy in a directory. Passes a description of the changes to {@code notes}.
     *
     * @throws IOException if the copy has unresolved conflicts; the message names each
     */
    static WorkingCopy open(Exercises exercises, Path directory, Consumer<String> notes) throws IOException {
        WorkingCopy copy = WorkingCopy.in(directory, exercises.week(), exercises.root());
        new CopyUpdate(exercises, copy, notes, () -> {}).run();
        return copy;
    }

    void run() throws IOException {
        Baseline current = inherit(Baseline.ofReference(exercises, copy.file(""), copy.isSignaturesOnly()));
        MavenFiles.writeProject(week, copy.file(""), exercises.root());
        Starter.writeIgnoreFile(copy.file(""));
        if (Files.exists(copy.file(Baseline.FILE))) {
            update(Baseline.ofCopy(copy), Set.of(), current);
        } else {
            updateWithoutBaseline(current);
        }
        if (week == Week.WEEK8) {
            write(INHERITED_LIST, String.join("\n", inherited).getBytes(UTF_8));
        }
        write(Baseline.FILE, current.toBytes());
        write(Checksums.FILE, Checksums.of(current).toBytes());
        requireNoConflicts(current.files().keySet());
    }

    private void updateWithoutBaseline(Baseline current) throws IOException {
        Checksums checksums = Checksums.ofCopy(copy, week);
        Set<String> unknown = new TreeSet<>(checksums.byFile().keySet());
        unknown.add(Baseline.README);
        if (!Files.exists(copy.file(Checksums.FILE))) {
            applyRenames();
            unknown.addAll(current.files().keySet());
        } else {
            // The student's own classes of week 7 have no version of ours to fall back on.
            unknown.removeIf(name ->
                    inherited.contains(name) && !Files.exists(exercises.root().resolve(name)));
        }
        Baseline old = checksums.recover(copy, week, current);
        unknown.removeAll(old.files().keySet());
        update(old, unknown, current);
    }

    /** @param unknown the given files that are missing from {@code old}, because their base cannot be recovered */
    private void update(Baseline old, Set<String> unknown, Baseline current) throws IOException {
        List<String> added = new ArrayList<>();
        for (Map.Entry<String, String> file : current.files().entrySet()) {
            String name = file.getKey();
            String base = old.files().getOrDefault(name, "");
            if (!Files.exists(copy.file(name))) {
                write(name, initial(name, file.getValue()).getBytes(ISO_8859_1));
                added.add(name);
            } else if (unknown.contains(name)) {
                carryOver(name, initial(name, file.getValue()));
            } else if (!base.equals(file.getValue())) {
                merge(name, base, file.getValue());
            }
        }
        for (String name : Exercises.sources(copy.file(""), inModule("src"))) {
            String base = old.files().get(name);
            if (!current.files().containsKey(name) && (base != null || unknown.contains(name))) {
                remove(name, base);
            }
        }
        describe(added);
    }

    /** Returns whether a copy of week 8 contains code from the student's week 7. */
    static boolean hasInherited(WorkingCopy copy) throws IOException {
        return Files.exists(copy.file(Baseline.FILE))
                && Files.exists(copy.file(INHERITED_LIST))
                && Files.size(copy.file(INHERITED_LIST)) > 0;
    }

    /**
     * Returns the reference files, with the sources and the own tests of the student's week 7 substituted. While that
     * week is missing or has a stub, its last merged version stays, because week 8's code may depend on it.
     */
    private Baseline inherit(Baseline reference) throws IOException {
        Optional<WorkingCopy> week7 = week == Week.WEEK8
                ? EarlierWeek.beforeWeek8(exercises, copy, notes).own()
                : Optional.empty();
        Map<String, String> files = new TreeMap<>(reference.files());
        if (week7.isEmpty()) {
            if (hasInherited(copy)) {
                inherited.addAll(Files.readAllLines(copy.file(INHERITED_LIST)));
                Baseline.ofCopy(copy).files().forEach((name, text) -> {
                    if (inherited.contains(name)) {
                        files.put(name, text);
                    }
                });
            }
            return new Baseline(files);
        }
        for (String file : Exercises.sources(week7.get().module(), "src")) {
            String name = inModule(file);
            boolean isGivenTest =
                    file.startsWith("src/test/") && (files.containsKey(name) || file.endsWith("/FirstTest.java"));
            if (!isGivenTest && INHERITED.matcher(file).matches()) {
                String text = Baseline.read(week7.get().file(name));
                if (!text.equals(files.put(name, text))) {
                    inherited.add(name);
                }
            }
        }
        return new Baseline(files);
    }

    /** Gives a copy of version 0.2 the current names, so that its solutions reach their files and still compile. */
    private void applyRenames() throws IOException {
        for (String name : Exercises.sources(copy.file(""), inModule("src"))) {
            if (name.endsWith(".java")) {
                String renamed = Renames.apply(week, name);
                replace(renamed, Renames.apply(week, read(name)));
                if (!renamed.equals(name)) {
                    delete(name);
                }
            }
        }
    }

    private void merge(String name, String base, String newer) throws IOException {
        String own = read(name);
        if (own.contains(LineMerge.CONFLICT)) {
            if (isMergedAlready(name, base, newer)) {
                return;
            }
            requireNoConflicts(Set.of(name)); // conflicts must not be nested
        }
        if (own.equals(base) && !hasExercises(name)) {
            write(name, adapt(name, newer).getBytes(ISO_8859_1));
        } else if (own.indexOf('\0') >= 0) {
            if (!own.equals(newer)) {
                notUpdated(name, "it is binary, and you have changed it");
            }
        } else {
            String merged = merge.of(name, adapt(name, base), own, adapt(name, newer));
            if (hasExercises(name) && own.equals(withStubs(name))) {
                write(name, merged.getBytes(ISO_8859_1));
            } else {
                replace(name, merged);
            }
        }
    }

    /** Returns whether an interrupted update has produced a file from one of its backups. */
    private boolean isMergedAlready(String name, String base, String newer) throws IOException {
        for (Path directory : backupsOf(copy.file(""))) {
            Path saved = directory.resolve(name);
            if (Files.exists(saved)
                    && read(name).equals(merge.of(name, adapt(name, base), Baseline.read(saved), adapt(name, newer)))) {
                return true;
            }
        }
        return false;
    }

    /** Updates a file whose base is unknown, so that edits outside the markers cannot be distinguished from old code. */
    private void carryOver(String name, String initial) throws IOException {
        Optional<String> updated = Optional.of(initial);
        if (hasOnlySignatures(name)) {
            updated = Optional.empty();
        } else if (hasExercises(name)) {
            updated = merge.withoutBase(name, Baseline.decode(read(name)), Baseline.decode(initial))
                    .map(Baseline::encode);
        }
        if (updated.isEmpty()) {
            notUpdated(name, "its exercise markers differ from ours");
        } else if (!updated.get().equals(read(name))) {
            replace(name, updated.get());
            note(
                    name,
                    "has no base to merge from. Copy any edits outside the markers from " + copy.shown(backup) + ".");
        }
    }

    private void remove(String name, @Nullable String base) throws IOException {
        if (base == null) {
            delete(name);
            note(name, "is no longer given, and was moved to " + copy.shown(backup) + ".");
        } else if (Layout.normalize(base).equals(Layout.normalize(read(name)))) {
            delete(name);
        } else {
            note(name, "is no longer given, but has your edits. Delete it unless you need it.");
        }
    }

    private void requireNoConflicts(Set<String> names) throws IOException {
        List<String> places = new ArrayList<>();
        for (String name : names) {
            List<String> lines = Files.exists(copy.file(name)) ? Exercises.lines(read(name)) : List.of();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).strip().equals(LineMerge.CONFLICT)) {
                    places.add(copy.shown(name) + ":" + (i + 1));
                }
            }
        }
        if (!places.isEmpty()) {
            throw new IOException("your edits conflict with an update at " + String.join(", ", places)
                    + "; combine the two versions there, delete the lines <<<<<<<, ======= and >>>>>>>, and try again");
        }
    }

    private void describe(List<String> added) {
        if (Files.exists(copy.file(backup))) {
            notes.accept("Note: " + copy.named() + " was updated from "
                    + (inherited.isEmpty() ? "the repository" : "your week7") + ". The previous files are in "
                    + copy.shown(backup) + ".");
        }
        if (!merge.extended().isEmpty()) {
            notes.accept("Note: these exercises are new or have new parts, for which your copy keeps our code: "
                    + String.join(", ", merge.extended()) + ". To write one from the start: kv learn start " + week
                    + " TASK");
        }
        if (added.size() > MAX_ADDED) {
            notes.accept("Note: " + added.size() + " files were added to " + copy.named() + ".");
        } else {
            added.forEach(name -> note(name, "was missing, and was added."));
        }
    }

    private void notUpdated(String name, String reason) {
        note(name, "was not updated, because " + reason + ". To get our version, move the file away and check again.");
    }

    private void note(String name, String text) {
        notes.accept("Note: " + copy.shown(name) + " " + text);
    }

    /** Returns the text that a given file has in a new copy. */
    private String initial(String name, String given) throws IOException {
        return hasExercises(name) && !hasOnlySignatures(name)
                ? merge.of(name, Baseline.read(exercises.root().resolve(name)), withStubs(name), given)
                : adapt(name, given);
    }

    /** Applies the changes that {@link Starter} makes to a given file, except for the stubs of the exercises. */
    private String adapt(String name, String given) throws IOException {
        if (name.equals(inModule(Checksums.POM))) {
            return Baseline.encode(
                    MavenFiles.module(week.module(), Baseline.decode(given), copy.file(""), exercises.root()));
        }
        return hasOnlySignatures(name)
                ? Baseline.encode(Signatures.of(Compilation.systemCompiler(), week, Baseline.decode(given)))
                : given;
    }

    private String withStubs(String name) throws IOException {
        return new String(exercises.text(name, exercises.openAtFirst()), ISO_8859_1);
    }

    private boolean hasOnlySignatures(String name) {
        return copy.isSignaturesOnly() && exercises.coreFiles().contains(name);
    }

    private boolean hasExercises(String name) {
        return exercises.tasks().stream().anyMatch(task -> exercises.files(task).contains(name));
    }

    private String read(String name) throws IOException {
        return Baseline.read(copy.file(name));
    }

    private void replace(String name, String text) throws IOException {
        if (Files.exists(copy.file(name)) && !read(name).equals(text)) {
            backUp(name);
        }
        write(name, text.getBytes(ISO_8859_1));
    }

    private void delete(String name) throws IOException {
        backUp(name);
        beforeWrite.run();
        Files.delete(copy.file(name));
    }

    private void backUp(String name) throws IOException {
        String saved = backup + "/" + name;
        if (!Files.exists(copy.file(saved))) { // keeps the original of a file that changes twice
            write(saved, Files.readAllBytes(copy.file(name)));
        }
    }

    private void write(String name, byte[] contents) throws IOException {
        Path file = copy.file(name);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), contents)) {
            beforeWrite.run();
            AtomicFile.write(file, contents);
        }
    }

    private String inModule(String file) {
        return week.module() + "/" + file;
    }
}
