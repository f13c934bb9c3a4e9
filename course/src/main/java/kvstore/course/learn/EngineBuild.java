package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.bench.process.ScratchDirectory;

/**
 * Compiles the program of one track across weeks, from the code that {@link WhoseCode} has chosen. The classes are cached by the contents of their sources.
 */
final class EngineBuild {
    private final Exercises exercises;
    private final WorkingCopy copy;
    private final Track track;

    /** Keyed by the path below the source root. */
    private final Map<String, Path> sources = new LinkedHashMap<>();

    private final Set<Week> ownWeeks = new TreeSet<>();
    private final List<OwnDesign> designs = new ArrayList<>();

    /** @param earlier the weeks beneath that of {@code copy} */
    EngineBuild(Exercises exercises, WorkingCopy copy, Track track, List<WhoseCode> earlier) throws IOException {
        this.exercises = exercises;
        this.copy = copy;
        this.track = track;
        // Weeks 7 and 8 share a module. A copy of week 8 has both, because CopyUpdate has merged week 7 into it.
        Map<String, WhoseCode> modules = new LinkedHashMap<>();
        for (WhoseCode code : earlier) {
            modules.merge(
                    code.week().module(), code, (first, next) -> next.guided().isPresent() ? next : first);
        }
        modules.remove(exercises.week().module());
        for (WhoseCode code : modules.values()) {
            code.guided().ifPresent(own -> ownWeeks.add(code.week()));
            addSources(code.week(), code.guided());
        }
        for (WhoseCode code : earlier) {
            provide(code.design());
        }
        if (track == Track.OWN) {
            addFoundation(exercises.week(), copy);
        }
    }

    /** @param errors the compiler's errors; if there are any, {@code classes} is empty */
    record Result(List<Path> classes, List<String> errors) {}

    /** Adds the week of the copy itself, whether it is finished or not. */
    EngineBuild withCurrentWeek() throws IOException {
        ownWeeks.add(exercises.week());
        addSources(exercises.week(), Optional.of(copy));
        return this;
    }

    /** Adds a design, and registers it as the provider of its component. */
    void provide(Optional<OwnDesign> design) throws IOException {
        if (design.isPresent()) {
            addFoundation(design.get().week(), design.get().copy());
            addSources(design.get());
            designs.add(design.get());
        }
    }

    /** Leaves out the files of the current week's unwritten exercises, so that the reference classes run instead. */
    void omitUnwritten() throws IOException {
        for (Task task : exercises.tasks(track)) {
            if (copy.state(exercises).of(task) == CopyState.State.STUB) {
                exercises.files(task).forEach(file -> sources.values().remove(copy.file(file)));
            }
        }
    }

    /** The weeks that contribute the student's code. */
    List<Week> ownWeeks() {
        return List.copyOf(ownWeeks);
    }

    /** Adds the track's packages and those that the student has created, from a copy or else from the repository. */
    private void addSources(Week week, Optional<WorkingCopy> own) throws IOException {
        Origins origins = new Origins(week, exercises.root());
        List<String> given =
                origins.names().stream().filter(EngineBuild::isMain).toList();
        for (String name : given) {
            // An engine's adapter must be loaded together with the classes that it wraps.
            boolean isAdapter = week.hasEngine() && origins.path(name).startsWith(origins.support());
            if (track.isInEngine(name) && (own.isEmpty() || isAdapter)) {
                addSource(name, origins.path(name));
            }
        }
        if (own.isPresent()) {
            Set<String> packages = given.stream().map(EngineBuild::packageOf).collect(Collectors.toSet());
            for (String name : own.get().sources()) {
                if (isMain(name)
                        && (track.isInEngine(name) || !(Track.isOwn(name) || packages.contains(packageOf(name))))) {
                    addSource(name, own.get().file(name));
                }
            }
        }
    }

    private void addFoundation(Week week, WorkingCopy own) throws IOException {
        for (OwnDesign foundation : OwnDesign.foundationsOf(week, own)) {
            addSources(foundation);
        }
    }

    /** Adds a design with its adapters, and the packages that the student has created in its week. */
    private void addSources(OwnDesign design) throws IOException {
        Origins origins = design.copy().origins();
        List<String> given = origins.names();
        Set<String> packages = given.stream().map(EngineBuild::packageOf).collect(Collectors.toSet());
        for (String name : origins.names(Origins.Kind.SUPPORT)) {
            if (isMain(name) && Track.isOwn(name)) {
                addSource(name, origins.path(name));
            }
        }
        for (String name : design.copy().sources()) {
            if (isMain(name) && (Track.isOwn(name) || !packages.contains(packageOf(name)))) {
                addSource(name, design.copy().file(name));
            }
        }
        ownWeeks.add(design.week());
    }

    private static boolean isMain(String name) {
        return name.contains(ExportSources.MAIN) && name.endsWith(".java");
    }

    /** A later version of a class replaces an earlier one, because the student may have copied it to a later week. */
    private void addSource(String name, Path file) {
        sources.put(name.split(ExportSources.MAIN, 2)[1], file);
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
                        sources.values(), libraries, compiled, Path.of("").toAbsolutePath());
                if (!errors.isEmpty()) {
                    return new Result(List.of(), errors);
                }
                for (Map.Entry<String, String> resource :
                        OwnDesign.services(designs).entrySet()) {
                    Path file = compiled.resolve(resource.getKey());
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, resource.getValue());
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
                .forEach(week -> libraries.add(new Origins(week, exercises.root()).directory(ClassPath.CLASSES)));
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
        StringBuilder inputs = new StringBuilder(OwnDesign.services(designs).toString());
        for (Path source : sources.values()) {
            inputs.append(source).append(Files.readString(source, ISO_8859_1));
        }
        for (Path library : libraries) {
            inputs.append(library).append(Files.getLastModifiedTime(library));
        }
        return UUID.nameUUIDFromBytes(inputs.toString().getBytes(UTF_8)).toString();
    }
}
