package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import kvstore.bench.process.ScratchDirectory;

/**
 * Compiles the engine of one track across weeks. An earlier week contributes the student's code if its copy has no stub
 * left in that engine, and otherwise the reference code. The classes are cached by the contents of their sources.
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
        if (exercises.hasTunedTrack()) {
            for (Week week : Week.withEngines().subList(0, Week.withEngines().indexOf(exercises.week()))) {
                addEarlier(week);
            }
        }
    }

    /** @param errors the compiler's errors; if there are any, {@code classes} is empty */
    record Result(List<Path> classes, List<String> errors) {}

    /** Adds the week of the copy itself, whether it is finished or not. */
    EngineBuild withCurrentWeek() throws IOException {
        addOwn(exercises.week(), copy);
        return this;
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
        Path directory = copy.sibling(week);
        String reason = "there is no copy in " + directory;
        if (WorkingCopy.exists(directory, week)) {
            Exercises earlier = Exercises.of(week, exercises.root());
            WorkingCopy own = CopyUpdate.open(earlier, directory, notes::add);
            List<String> unwritten = own.unwritten(earlier, track);
            if (unwritten.isEmpty()) {
                addOwn(week, own);
                return;
            }
            reason = "your " + unwritten.get(0) + " is not written yet";
        }
        notes.add(week + ": our code, because " + reason);
        addSources(exercises.root().resolve(week.module()));
    }

    private void addOwn(Week week, WorkingCopy own) throws IOException {
        ownWeeks.add(week);
        notes.add(week + ": your code, from " + own.named());
        addSources(own.module());
    }

    private void addSources(Path module) throws IOException {
        Exercises.sources(module, "src/main/java").stream()
                .filter(file -> file.endsWith(".java") && track.isInEngine(file))
                .forEach(file -> sources.add(module.resolve(file)));
    }

    /** Compiles the selected sources. Without any of the student's, the built reference classes suffice. */
    Result compile() throws IOException {
        if (ownWeeks.isEmpty()) {
            return new Result(List.of(), List.of());
        }
        List<Path> libraries = ClassPath.of(exercises.week(), exercises.root());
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
