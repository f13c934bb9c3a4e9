package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.bench.process.ScratchDirectory;

/**
 * Compiles the program of one track across weeks. An earlier week contributes the student's code if its copy has no stub
 * left in that track, and otherwise the reference code. The classes are cached by the contents of their sources.
 */
final class EngineBuild {
    private final Exercises exercises;
    private final WorkingCopy copy;
    private final Track track;
    private final List<Path> sources = new ArrayList<>();
    private final List<Week> ownWeeks = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** Selects the sources of the weeks before that of {@code copy}. */
    EngineBuild(Exercises exercises, WorkingCopy copy, Track track) throws IOException {
        this.exercises = exercises;
        this.copy = copy;
        this.track = track;
        for (Week week : exercises.week().prerequisites(track)) {
            addEarlier(week);
        }
        if (exercises.week() == Week.WEEK8) { // CopyUpdate has merged week 7 into the copy
            notes.add(EarlierWeek.beforeWeek8(exercises, copy, notes::add).note());
        }
    }

    /** @param errors the compiler's errors; if there are any, {@code classes} is empty */
    record Result(List<Path> classes, List<String> errors) {}

    /** Adds the week of the copy itself, whether it is finished or not. */
    EngineBuild withCurrentWeek() throws IOException {
        ownWeeks.add(exercises.week());
        notes.add(exercises.week() + ": your code, from " + copy.named());
        addSources(exercises.week(), copy.module());
        return this;
    }

    /** Leaves out the files of the current week's unwritten exercises, so that the reference classes run instead. */
    void omitUnwritten() throws IOException {
        for (Task task : exercises.tasks(track)) {
            if (copy.stateOf(exercises, task) == WorkingCopy.State.STUB) {
                exercises.files(task).forEach(file -> sources.remove(copy.file(file)));
            }
        }
    }

    /** The weeks that contribute the student's code. */
    List<Week> ownWeeks() {
        return List.copyOf(ownWeeks);
    }

    /** Describes whose code each week contributes. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    private void addEarlier(Week week) throws IOException {
        EarlierWeek earlier = EarlierWeek.of(week, track == Track.PROJECT ? Track.MAIN : track, copy, notes::add);
        notes.add(earlier.note());
        if (week == Week.WEEK8 && earlier.own().isEmpty()) {
            addEarlier(Week.WEEK7); // its copy has the reference code of week 8
            return;
        }
        earlier.own().ifPresent(own -> ownWeeks.add(week));
        addSources(
                week,
                earlier.own().map(WorkingCopy::module).orElse(exercises.root().resolve(week.module())));
    }

    /** Adds the track's packages, and those that the student has created. */
    private void addSources(Week week, Path module) throws IOException {
        Set<String> given = Exercises.sources(exercises.root().resolve(week.module()), "src/main/java").stream()
                .filter(file -> file.endsWith(".java"))
                .map(EngineBuild::packageOf)
                .collect(Collectors.toSet());
        Exercises.sources(module, "src/main/java").stream()
                .filter(file -> file.endsWith(".java") && (track.isInEngine(file) || !given.contains(packageOf(file))))
                .forEach(file -> addSource(module, file));
    }

    /** A later week's version of a class replaces an earlier one, because the student may have copied it. */
    private void addSource(Path module, String file) {
        sources.removeIf(source -> source.endsWith(file));
        sources.add(module.resolve(file));
    }

    private static String packageOf(String file) {
        return file.substring(0, file.lastIndexOf('/'));
    }

    /** Compiles the selected sources. Without any of the student's, the built reference classes suffice. */
    Result compile() throws IOException {
        if (ownWeeks.isEmpty()) {
            return new Result(List.of(), List.of());
        }
        List<Path> libraries = libraries();
        Path cache = Files.createDirectories(copy.module().resolve("target/mine"));
        Path classes = cache.resolve(cacheKey(libraries));
        if (!Files.exists(classes)) {
            try (ScratchDirectory staging = ScratchDirectory.in(cache, "mine")) {
                Path compiled = staging.path().resolve("classes");
                List<String> errors = Compilation.compile(
                        sources, libraries, compiled, Path.of("").toAbsolutePath());
                if (!errors.isEmpty()) {
                    return new Result(List.of(), errors);
                }
                publish(compiled, classes);
            }
        }
        return new Result(List.of(classes), List.of());
    }

    /** Returns what the sources are compiled against. They may use their modules' classes outside the track. */
    List<Path> libraries() throws IOException {
        List<Path> libraries = new ArrayList<>(ClassPath.of(exercises.week(), exercises.root()));
        Stream.concat(Stream.of(exercises.week()), exercises.week().prerequisites(track).stream())
                .forEach(week ->
                        libraries.add(exercises.root().resolve(week.module()).resolve("target/classes")));
        return libraries;
    }

    private static void publish(Path compiled, Path classes) throws IOException {
        try {
            Files.move(compiled, classes, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!Files.isDirectory(classes)) { // otherwise a concurrent command has compiled the same sources
                throw e;
            }
        }
    }

    private String cacheKey(List<Path> libraries) throws IOException {
        StringBuilder inputs = new StringBuilder();
        for (Path source : sources) {
            inputs.append(source).append(Files.readString(source, ISO_8859_1));
        }
        for (Path library : libraries) {
            inputs.append(library).append(Files.getLastModifiedTime(library));
        }
        return UUID.nameUUIDFromBytes(inputs.toString().getBytes(UTF_8)).toString();
    }
}
