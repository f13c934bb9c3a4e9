package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Brings a working copy up to date with the repository. For week 8, the sources of the student's finished week 7 take
 * the place of the repository's. This class selects the given files and their bases, and {@link FileUpdates} merges them.
 *
 * <p>No record says that an update is complete: each file names its own base. The next command therefore repeats
 * whatever an interruption, Git or an editor has undone.
 */
final class CopyUpdate {
    private final Exercises exercises;
    private final Week week;
    private final WorkingCopy copy;
    private final CopyFiles files;
    private final Consumer<String> notes;

    CopyUpdate(Exercises exercises, WorkingCopy copy, Consumer<String> notes) {
        this.exercises = exercises;
        this.week = exercises.week();
        this.copy = copy;
        this.files = copy.files();
        this.notes = notes;
    }

    /**
     * Opens and updates the copy in a directory. Passes a description of the changes to {@code notes}.
     *
     * @throws IOException if the copy has unresolved conflicts; the message names each
     */
    static WorkingCopy open(Exercises exercises, Path directory, Consumer<String> notes) throws IOException {
        return open(exercises, directory, Track.MAIN, notes);
    }

    /** Also adds the files of a track, if the copy lacks them. */
    static WorkingCopy open(Exercises exercises, Path directory, Track track, Consumer<String> notes)
            throws IOException {
        WorkingCopy copy = WorkingCopy.in(directory, exercises.week(), exercises.root());
        new CopyUpdate(exercises, copy, notes).run(track);
        return copy;
    }

    /** Returns the copy as it would be after its update. Writes nothing. */
    static WorkingCopy preview(Exercises exercises, Path directory) throws IOException {
        WorkingCopy copy =
                WorkingCopy.in(directory, exercises.week(), exercises.root(), new CopyFiles(directory, true, () -> {}));
        new CopyUpdate(exercises, copy, note -> {}).run(Track.MAIN);
        return copy;
    }

    void run(Track track) throws IOException {
        Map<String, String> given =
                new TreeMap<>(Baseline.ofReference(exercises, copy.file(""), copy.isSignaturesOnly())
                        .files());
        Optional<WorkingCopy> week7 = week == Week.WEEK8
                ? WhoseCode.beforeWeek8(exercises, copy, notes).guided()
                : Optional.empty();
        if (week7.isPresent()) {
            Inheritance.take(week7.get(), copy, given);
        }
        DeeperTrack.of(week).retire(copy, notes);
        repairProject(given.keySet());
        boolean hasBaseline = files.exists(Baseline.FILE);
        Checksums checksums = Checksums.ofCopy(copy, week);
        Baseline first = hasBaseline ? Baseline.ofCopy(copy) : checksums.recover(copy, week, new Baseline(given));
        MergeBases bases = new MergeBases(copy, first);
        if (week7.isEmpty()) {
            Inheritance.keep(copy, bases, given);
        }
        selectFiles(track, first, given);
        bases.add(given);
        Set<String> unknown = withoutBase(checksums, first, given.keySet());
        if (hasBaseline) { // the first update has replaced or removed the others
            unknown.removeIf(name -> !BaseStamp.fits(name) || !given.containsKey(name));
        }
        new FileUpdates(exercises, copy, bases, given, notes).apply(unknown);
        if (!hasBaseline) {
            files.write(Baseline.FILE, new String(first.toBytes(), ISO_8859_1));
        }
        Authorship.recordStubs(exercises, copy);
        if (!files.isPreview()) { // both depend on the updated files
            MavenFiles.writeProject(week, copy.file(""), exercises.root());
            SupportJar.update(week, copy);
        }
        Conflicts.requireNone(
                copy,
                Stream.concat(given.keySet().stream(), copy.sources().stream().filter(BaseStamp::fits))
                        .distinct()
                        .filter(Predicate.not(Set.copyOf(files.pending())::contains))
                        .toList());
    }

    private void repairProject(Set<String> given) throws IOException {
        if (!files.isPreview()) {
            MavenFiles.updateParent(week.module(), copy.file(""), exercises.root());
            GitFiles.writeTo(files);
        }
        for (String name : given) {
            if (BaseStamp.fits(name) && files.exists(name)) {
                files.write(name, BaseStamp.resolve(files.read(name)));
            }
        }
    }

    /** Leaves out the files that neither a new copy nor this one has, unless they belong to a track that it needs. */
    private void selectFiles(Track requested, Baseline first, Map<String, String> given) throws IOException {
        Origins origins = exercises.origins();
        Set<String> needed = new TreeSet<>(Inheritance.namesIn(copy));
        if (week.hasNodes() && RaftCopy.hasWholeModule(copy)) {
            origins.names().stream().filter(name -> !Track.isOwn(name)).forEach(needed::add);
        }
        if (exercises.ownTask().isPresent()
                && (requested == Track.OWN || copy.state(exercises).hasTrack(Track.OWN))) {
            origins.names(Origins.Kind.WEEK).stream().filter(Track::isOwn).forEach(needed::add);
        }
        if (files.exists(DeeperTrack.DIRECTORY)
                || CopyPom.beganWithStore(first.files().getOrDefault(week.pom(), ""))) {
            given.put(week.pom(), CopyPom.of(origins, true));
        }
        given.keySet().removeIf(name -> !needed.contains(name) && !files.exists(name) && !exercises.isInNewCopy(name));
    }

    /** Returns the files of a version before 0.5 whose base could not be recovered, and that are not updated yet. */
    private Set<String> withoutBase(Checksums checksums, Baseline first, Set<String> given) throws IOException {
        Set<String> names = new TreeSet<>(checksums.byFile().keySet());
        names.add(Baseline.README);
        if (!files.exists(Checksums.FILE)) {
            names.addAll(given);
        }
        names.removeAll(first.files().keySet());
        Set<String> unknown = new TreeSet<>();
        for (String name : names) {
            // The student's own classes of week 7 have no version of ours to fall back on.
            boolean isInherited = given.contains(name)
                    && name.contains("/src/")
                    && !exercises.origins().has(name);
            if (!isInherited
                    && files.exists(name)
                    && BaseStamp.in(files.read(name)).isEmpty()) {
                unknown.add(name);
            }
        }
        return unknown;
    }
}
