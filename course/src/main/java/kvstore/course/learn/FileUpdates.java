package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Adds, merges, renames and removes the files of a working copy. An edited file is backed up, and then replaced
 * atomically together with its {@link BaseStamp}. A solution reaches its new file before it leaves its old one.
 */
final class FileUpdates {
    /** Notes name up to this many files, and otherwise count them. */
    static final int MAX_NAMED = 3;

    private static final Pattern TEST = Pattern.compile(".*/src/test/java/kvstore/.*(Test|IT)\\.java");
    private static final String RETIRED = ".removed";

    private final Exercises exercises;
    private final Week week;
    private final WorkingCopy copy;
    private final CopyFiles files;
    private final MergeBases bases;
    private final Map<String, String> given;
    private final Consumer<String> notes;
    private final SourceMerge merge;
    private final MovedSolutions moved;
    private RenamedFiles renamed = new RenamedFiles(Map.of());

    /** @param given the texts to update to, by name; {@code bases} has stored them */
    FileUpdates(
            Exercises exercises,
            WorkingCopy copy,
            MergeBases bases,
            Map<String, String> given,
            Consumer<String> notes) {
        this.exercises = exercises;
        this.week = exercises.week();
        this.copy = copy;
        this.files = copy.files();
        this.bases = bases;
        this.given = given;
        this.notes = notes;
        this.merge = new SourceMerge(exercises);
        this.moved = new MovedSolutions(week);
    }

    /** @param unknown the files that came from us, but whose base cannot be recovered */
    void apply(Set<String> unknown) throws IOException {
        for (String name : unknown) {
            updateWithoutBase(name);
        }
        Map<String, String> removed = new TreeMap<>();
        for (String name : copy.sources()) {
            if (!given.containsKey(name) && !bases.of(name).isEmpty()) {
                removed.put(name, bases.of(name));
            }
        }
        renamed = RenamedFiles.find(week, removed, bases.addedLater(given));
        List<String> outdated = new ArrayList<>();
        for (String name : given.keySet()) {
            if (!files.exists(name) || isOutdated(name)) {
                outdated.add(name);
            }
        }
        collectMovedSolutions(outdated);
        outdated.sort(Comparator.comparing(moved::leave));
        List<String> added = new ArrayList<>();
        for (String name : outdated) {
            String oldName = renamed.oldNames().get(name);
            if (files.exists(name)) {
                update(name);
            } else if (oldName != null) {
                write(name, merged(oldName, name));
            } else if (introducesFinishedWeek(name) || isNeededByWrittenEngine(name)) {
                write(name, newer(name));
                note(
                        name,
                        "is new. It has our solutions, so that your own solutions keep working. To write one: kv learn start "
                                + week + " TASK");
            } else {
                write(name, moved.insert(initial(name, newer(name)), "", newer(name)));
                added.add(name);
            }
        }
        for (String name : removed.keySet()) {
            remove(name);
        }
        describe(added);
    }

    /** An own design whose entry class the student has replaced, markers and all, has nothing of ours to update. */
    private boolean isOutdated(String name) throws IOException {
        String base = bases.of(name);
        if (base.isEmpty() && Track.isOwn(name) && hasExercises(name)) {
            return false;
        }
        return !MergeBases.isSame(base, newer(name)) || namesOldType(name);
    }

    /**
     * Returns whether a file has a new introductory exercise, which must not reopen a week that is already written. Week
     * 7 gained its naive election after the week's first release.
     */
    private boolean introducesFinishedWeek(String name) throws IOException {
        boolean isIntroductory = exercises.tasks(Track.MAIN).stream()
                .anyMatch(task ->
                        !task.startsWithProgram() && exercises.files(task).contains(name));
        return week.hasNodes()
                && !Track.MAIN.isInEngine(name)
                && isIntroductory
                && bases.addedLater(given).containsKey(name)
                && copy.state(exercises).unwritten(Track.MAIN).isEmpty();
    }

    /**
     * Returns whether a new file belongs to an engine, and would make the student's solutions fail as a stub: its exercise
     * precedes a written one, or the student has finished the engine.
     */
    private boolean isNeededByWrittenEngine(String name) throws IOException {
        if (!week.hasEngine()
                || !Track.MAIN.isInEngine(name)
                || !bases.addedLater(given).containsKey(name)) {
            return false;
        }
        List<Task> tasks = exercises.tasks(Track.MAIN).stream()
                .filter(task -> exercises.files(task).contains(name))
                .toList();
        if (!tasks.isEmpty() && tasks.stream().allMatch(Task::startsWithProgram)) {
            return false; // a budget's placeholder works, and our solution would give its answer away
        }
        List<String> unwritten = copy.state(exercises).unwritten(Track.MAIN);
        List<String> missing = exercises.required(Track.MAIN).stream()
                .filter(task -> exercises.files(task).stream().noneMatch(files::exists))
                .map(Task::name)
                .toList();
        return (hasExercises(name) && missing.containsAll(unwritten))
                || exercises.required(Track.MAIN).stream()
                        .dropWhile(task -> !exercises.files(task).contains(name))
                        .filter(task -> !task.startsWithProgram())
                        .anyMatch(task -> !unwritten.contains(task.name()));
    }

    private void collectMovedSolutions(List<String> outdated) throws IOException {
        for (String name : copy.sources()) {
            if (name.endsWith(".java")
                    && (outdated.contains(name) || !given.containsKey(name))
                    && !renamed.oldNames().containsValue(name)) {
                moved.collect(name, base(name), own(name), newer(name));
            }
        }
        if (outdated.stream().anyMatch(this::hasExercises)) {
            collectFromBackups();
        }
    }

    /** If Git has reverted only the file that received a solution, the backup of its former file still has it. */
    private void collectFromBackups() throws IOException {
        List<Path> backups = new ArrayList<>(CopyFiles.backupsOf(copy.file("")));
        Collections.reverse(backups);
        Set<String> seen = new HashSet<>();
        for (Path backup : backups) {
            for (String name : Exercises.sources(backup, week.module() + "/src/main/java")) {
                if (seen.add(name)
                        && !moved.leave(name)
                        && !DeeperTrack.of(week).contains(name)) {
                    moved.collect(
                            backup.resolve(name).toString(), "", Baseline.read(backup.resolve(name)), newer(name));
                }
            }
        }
    }

    private void update(String name) throws IOException {
        String own = files.unstamped(name);
        if (own.equals(bases.of(name)) && !own.contains("// exercise ") && !hasExercises(name)) {
            write(name, adapt(name, newer(name)));
        } else if (own.indexOf('\0') >= 0) {
            notUpdated(name, "it is binary, and you have changed it");
        } else if (hasOnlySignatures(name) && RedesignedClasses.isNewerThan(name, bases.of(name))) {
            boolean isFinished = !own.contains(Task.NOT_DONE);
            replace(name, signatures(newer(name), _ -> !isFinished));
            note(
                    name,
                    "has other fields now, so it has " + (isFinished ? "our code" : "new signatures")
                            + ". Your version is in " + copy.shown(files.backup()) + ".");
        } else {
            String merged = merged(name, name);
            if (!BaseStamp.fits(name) && merged.contains(LineMerge.CONFLICT)) {
                // Without a stamp, the conflict would return each time that it is resolved.
                notUpdated(name, "you have changed the same lines");
            } else if (merge.isEdited(bases.of(name), own)) {
                replace(name, merged);
            } else {
                write(name, merged);
            }
        }
    }

    /** Merges the copy's file {@code from} with the given file {@code name}. They differ for a renamed file. */
    private String merged(String from, String name) throws IOException {
        Conflicts.requireNone(copy, List.of(from)); // conflicts must not be nested
        String own = RenamedFiles.inPackageOf(newer(name), base(from), moved.withoutCarried(from, own(from), copy));
        String base = RenamedFiles.inPackageOf(newer(name), base(from), adapt(name, base(from)));
        String newer = hasOnlySignatures(name) && !own.contains(Task.NOT_DONE)
                ? signatures(newer(name), base::contains) // new methods must not reopen a finished class
                : adapt(name, newer(name));
        return moved.insert(merge.of(name, base, own, newer), base(from), newer(name));
    }

    /** Without a base, edits outside the markers cannot be distinguished from old code. */
    private void updateWithoutBase(String name) throws IOException {
        if (!given.containsKey(name)) {
            files.delete(name);
            note(name, "is no longer given, and was moved to " + copy.shown(files.backup()) + ".");
            return;
        }
        String own = files.read(name);
        String initial = initial(name, newer(name));
        Optional<String> updated = Optional.of(initial);
        if (hasOnlySignatures(name)) {
            updated = Optional.empty();
        } else if (hasExercises(name)) {
            updated = merge.withoutBase(name, Baseline.decode(own), Baseline.decode(initial))
                    .map(Baseline::encode);
        }
        replace(name, updated.orElse(own));
        if (updated.isEmpty()) {
            notUpdated(name, "its exercise markers differ from ours");
        } else if (!updated.get().equals(own)) {
            note(
                    name,
                    "has no base to merge from. Copy any edits outside the markers from " + copy.shown(files.backup())
                            + ".");
        }
    }

    private void remove(String name) throws IOException {
        for (Map.Entry<String, String> rename : renamed.oldNames().entrySet()) {
            String newName = rename.getKey();
            if (rename.getValue().equals(name) && files.unstamped(newName).equals(merged(name, newName))) {
                files.delete(name);
                note(name, "is now " + copy.shown(newName) + ".");
                return;
            }
        }
        if (!merge.isEdited(base(name), moved.withoutCarried(name, own(name), copy))) {
            files.delete(name);
        } else if (TEST.matcher(name).matches()) { // it may use removed code, and then no other test would compile
            files.backUp(name + RETIRED);
            files.write(name + RETIRED, bases.stamped(name, files.unstamped(name), ""));
            files.delete(name);
            note(name, "is no longer given. Your version is kept with the suffix " + RETIRED + ".");
        } else {
            write(name, files.unstamped(name)); // the empty base makes it the student's own file
            note(name, "is no longer given, but has your edits. Delete it unless you need it.");
        }
    }

    private void describe(List<String> added) throws IOException {
        if (files.exists(files.backup())) {
            notes.accept("Note: " + copy.named() + " was updated from "
                    + (Inheritance.namesIn(copy).isEmpty() ? "the repository" : "your week7")
                    + ". The previous files are in "
                    + copy.shown(files.backup()) + ".");
        }
        if (!merge.extended().isEmpty()) {
            notes.accept("Note: these exercises are new or have new parts, for which your copy keeps our code: "
                    + String.join(", ", merge.extended()) + ". To write one from the start: kv learn start " + week
                    + " TASK");
        }
        if (added.size() > MAX_NAMED) {
            notes.accept("Note: " + added.size() + " files were added to " + copy.named() + ".");
        } else {
            added.forEach(name -> note(name, "was added."));
        }
    }

    private void notUpdated(String name, String reason) {
        note(name, "was not updated, because " + reason + ". To get our version, move the file away and check again.");
    }

    private void note(String name, String text) {
        notes.accept("Note: " + copy.shown(name) + " " + text);
    }

    /** Returns the text that a given file has in a new copy. */
    private String initial(String name, String text) throws IOException {
        return hasExercises(name) && !hasOnlySignatures(name)
                ? merge.of(name, Baseline.read(exercises.origins().path(name)), withStubs(name), text)
                : adapt(name, text);
    }

    /** Applies the changes that {@link Starter} makes to a given file, except for the stubs of the exercises. */
    private String adapt(String name, String text) throws IOException {
        if (name.equals(week.module() + "/" + Checksums.POM)) {
            return Baseline.encode(
                    MavenFiles.module(week.module(), Baseline.decode(text), copy.file(""), exercises.root()));
        }
        return hasOnlySignatures(name) ? signatures(text, stub -> true) : text;
    }

    private String signatures(String text, Predicate<String> isWanted) throws IOException {
        return Baseline.encode(Signatures.of(Compilation.systemCompiler(), week, Baseline.decode(text), isWanted));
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

    private String base(String name) throws IOException {
        return Renames.withTableFile(name, bases.of(name), renamed.apply(bases.of(name)));
    }

    private String own(String name) throws IOException {
        return Renames.withTableFile(name, bases.of(name), renamed.apply(files.unstamped(name)));
    }

    /** A solution may need a correction even in a file that we have not changed. */
    private boolean namesOldType(String name) throws IOException {
        if (week != Week.WEEK3 || files.exists(Renames.TABLE_FILE)) {
            return false;
        }
        String own = files.unstamped(name);
        return !Renames.withTableFile(name, bases.of(name), own).equals(own);
    }

    private String newer(String name) {
        return given.getOrDefault(name, "");
    }

    private void replace(String name, String text) throws IOException {
        if (!files.unstamped(name).equals(text)) {
            files.backUp(name);
        }
        write(name, text);
    }

    private void write(String name, String text) throws IOException {
        files.write(name, bases.stamped(name, text, newer(name)));
    }
}
