package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cli.terminal.Suggestion;

/** The exercises of a week and their locations in the sources. */
final class Exercises {
    private static final Pattern HIDDEN_SOURCE = Pattern.compile("\\..*\\.java");

    private final Week week;
    private final Path root;
    private final List<Task> tasks;
    private final Map<Track, FinalTest> finalTests;

    /** Keyed by the file's name in a copy. */
    private final Map<String, List<Region>> regions;

    private Exercises(Week week, Path root, List<Task> tasks, Map<String, List<Region>> regions) throws IOException {
        this.week = week;
        this.root = root;
        this.tasks = tasks;
        this.finalTests = TaskFile.finalTests(week);
        this.regions = regions;
    }

    /** @param root the repository root */
    static Exercises of(Week week, Path root) throws IOException {
        return of(week, root, TaskFile.of(week));
    }

    static Exercises of(Week week, Path root, List<Task> tasks) throws IOException {
        Map<String, List<Region>> regions = new LinkedHashMap<>();
        Set<String> marked = new LinkedHashSet<>();
        Origins origins = new Origins(week, root);
        for (String name : origins.names(Origins.Kind.WEEK)) {
            List<Region> found = name.contains("/src/main/java/")
                    ? Markers.of(week, origins.shown(name), lines(Files.readString(origins.path(name))))
                    : List.of();
            if (!found.isEmpty()) {
                regions.put(name, found);
                found.forEach(region -> marked.add(region.task()));
            }
        }
        List<String> named = tasks.stream().map(Task::name).toList();
        marked.stream().filter(task -> !named.contains(task)).findFirst().ifPresent(task -> {
            throw new IllegalStateException("a marker without a task: task=" + week + "/" + task);
        });
        named.stream().filter(task -> !marked.contains(task)).findFirst().ifPresent(task -> {
            throw new IllegalStateException("a task without a marker: task=" + week + "/" + task);
        });
        return new Exercises(week, root, tasks, regions);
    }

    /** Lists the files under a subdirectory, as sorted paths relative to the module. Skips editors' lock files and {@link LastFailure}. */
    static List<String> sources(Path module, String below) throws IOException {
        Path directory = module.resolve(below);
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !HIDDEN_SOURCE
                            .matcher(file.getFileName().toString())
                            .matches())
                    .map(file -> module.relativize(file).toString().replace(File.separatorChar, '/'))
                    .filter(LastFailure.FILES.asMatchPredicate().negate())
                    .sorted()
                    .toList();
        }
    }

    /** Returns whether a copy has a given file even without {@link Track#OWN}. */
    boolean isInNewCopy(String name) {
        Origins origins = origins();
        return !origins.has(name) // the POM, the README, or a file that week 8 inherits
                || (origins.is(Origins.Kind.WEEK, name)
                        && !Track.isOwn(name)
                        && (!week.hasNodes() || RaftCopy.shows(this, name)));
    }

    Origins origins() {
        return new Origins(week, root);
    }

    static List<String> lines(String text) {
        return List.of(text.replace("\r\n", "\n").split("\n", -1));
    }

    /** The repository root. */
    Path root() {
        return root;
    }

    Week week() {
        return week;
    }

    /** The tasks in course order. */
    List<Task> tasks() {
        return tasks;
    }

    List<Task> tasks(Track track) {
        return tasks.stream().filter(task -> task.track() == track).toList();
    }

    /** Returns the tasks of a track that are not optional. */
    List<Task> required(Track track) {
        return tasks(track).stream().filter(task -> !task.optional()).toList();
    }

    /** Returns the week's exercise that starts from an empty file, if it has one. */
    Optional<Task> ownTask() {
        return tasks(Track.OWN).stream().findFirst();
    }

    Optional<FinalTest> finalTest(Track track) {
        return Optional.ofNullable(finalTests.get(track));
    }

    /** The test methods of the final tests of all tracks. */
    List<String> finalTests() {
        return finalTests.values().stream()
                .flatMap(test -> test.tests().stream())
                .toList();
    }

    /** Returns the system properties of the final tests that contain any of the given methods. */
    List<String> finalProperties(Collection<String> methods) {
        return finalTests.values().stream()
                .filter(test -> test.tests().stream().anyMatch(methods::contains))
                .flatMap(test -> test.properties().stream())
                .distinct()
                .toList();
    }

    /** Returns the named task, or throws an {@link IllegalArgumentException} that lists the valid names. */
    Task named(String name) {
        Task task = taskOrStage(name);
        if (!task.exercise().equals(name)) {
            throw new IllegalArgumentException("the stage '" + name + "' has no code of its own; use '"
                    + task.exercise() + "' for the code of all stages");
        }
        return task;
    }

    /** Like {@link #named}, but also accepts the name of a stage. */
    Task taskOrStage(String name) {
        List<Task> all = tasks.stream()
                .flatMap(task -> Stream.concat(Stream.of(task), task.stages().stream()))
                .toList();
        List<String> names = all.stream().map(Task::name).toList();
        return all.stream()
                .filter(task -> task.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no task '" + name + "' in " + week + ", only "
                        + String.join(", ", names) + Suggestion.phrase(name, names)));
    }

    /** Returns the reference solution of a task, one element per marked region. */
    List<Solution> solution(Task task) throws IOException {
        List<Solution> found = new ArrayList<>();
        for (String file : files(task)) {
            List<String> lines = lines(Files.readString(origins().path(file)));
            for (Region region : regions.getOrDefault(file, List.of())) {
                if (region.task().equals(task.exercise())) {
                    found.add(new Solution(file, region.begin() + 1, lines.subList(region.begin(), region.end())));
                }
            }
        }
        return found;
    }

    /** Returns the files that contain a task, by their names in a copy. */
    List<String> files(Task task) {
        return regions.entrySet().stream()
                .filter(file -> file.getValue().stream()
                        .anyMatch(region -> region.task().equals(task.exercise())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the files of the week's core classes: those that contain a required task of the main path. */
    List<String> coreFiles() {
        return required(Track.MAIN).stream()
                .filter(task -> !task.startsWithProgram() && !week.isProject()) // signatures would reveal its design
                .flatMap(task -> files(task).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the contents of a reference file, with some solutions replaced by stubs.
     *
     * @param file the name in a copy
     * @param open the tasks to replace by stubs
     */
    byte[] text(String file, Set<String> open) throws IOException {
        byte[] bytes = Files.readAllBytes(origins().path(file));
        List<Region> own = regions.getOrDefault(file, List.of());
        if (own.stream().noneMatch(region -> open.contains(region.task()))) {
            return bytes;
        }
        List<String> lines = lines(new String(bytes, UTF_8));
        List<String> left = new ArrayList<>();
        int at = 0;
        for (Region region : own) {
            if (open.contains(region.task())) {
                left.addAll(lines.subList(at, region.begin()));
                int index = Markers.ofTask(week, region.task(), lines).indexOf(region);
                left.addAll(stub(named(region.task()), index, region.indentation()));
                at = region.end();
            }
        }
        left.addAll(lines.subList(at, lines.size()));
        return Imports.withoutRevealing(String.join("\n", left), String.join("\n", lines))
                .getBytes(UTF_8);
    }

    /** Returns the stub that replaces a task's solution in a region, whose index counts the task's regions in its file. */
    List<String> stub(Task task, int region, String indentation) throws IOException {
        if (task.isDebugging()) {
            return Flaw.plantIn(solution(task).get(region));
        }
        return Stream.of(
                        "// " + task.title() + ".",
                        "// Read " + task.placeOfAllStages() + ".",
                        task.stubStatement(week, region))
                .map(line -> indentation + line)
                .toList();
    }

    /** The names of the tasks that are stubbed out in a new working copy. */
    Set<String> openAtFirst() {
        return tasks.stream()
                .filter(task -> !task.optional())
                .map(Task::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    Set<String> names() {
        return tasks.stream().map(Task::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
