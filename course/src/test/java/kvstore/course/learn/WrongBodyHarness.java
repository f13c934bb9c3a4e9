package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import kvstore.lab.bugs.Mutation;
import kvstore.lab.bugs.SourceChange;
import kvstore.lab.bugs.SourceTree;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.Ungraded;

/**
 * Builds and tests versions of a module in which one task has another solution. Only the changed files are compiled;
 * they shadow the classes that Maven has built. All versions run in one JVM.
 */
final class WrongBodyHarness implements Closeable {
    private final Exercises exercises;
    private final Path root;
    private final Path directory;
    private final List<Path> reference;
    private final JavaCompiler compiler = Compilation.systemCompiler();

    /** Shared by all compilations, so that the libraries are opened and indexed only once. */
    private final StandardJavaFileManager files = compiler.getStandardFileManager(null, Locale.ENGLISH, UTF_8);

    private final List<Path> libraries;
    private final Process tests;
    private final Writer requests;
    private final BufferedReader responses;
    private int versions;

    WrongBodyHarness(Exercises exercises, Path directory) throws IOException {
        this.exercises = exercises;
        root = StarterHarness.root();
        this.directory = directory;
        reference = StarterHarness.built(exercises.week());
        libraries = ClassPath.of(exercises.week(), root);
        files.setLocationFromPaths(
                StandardLocation.CLASS_PATH,
                Stream.concat(reference.stream(), libraries.stream()).toList());
        Path own = Path.of("target", "test-classes").toAbsolutePath();
        tests = new ProcessBuilder(ShortLivedJvm.command(
                        "-ea",
                        "-Xmx768m",
                        "-D" + Ungraded.GRADING + "=true",
                        "-cp",
                        joined(Stream.concat(libraries.stream().filter(path -> !isOurs(path)), Stream.of(own))
                                .toList()),
                        LoadedTests.class.getName()))
                .directory(root.resolve(exercises.week().module()).toFile())
                .redirectError(directory.resolve("output").toFile())
                .start();
        requests = tests.outputWriter(UTF_8);
        responses = tests.inputReader(UTF_8);
    }

    /**
     * The state of a working copy.
     *
     * @param open the unsolved tasks
     * @param classes the class directories that shadow the module's classes
     */
    record Stage(Set<String> open, List<Path> classes) {
        static final Stage COMPLETE = new Stage(Set.of(), List.of());
    }

    /** Compiles the stage in which the tasks after {@code task} are unsolved. */
    Stage solvedUpTo(Task task) throws IOException {
        List<Task> later = exercises
                .tasks()
                .subList(exercises.tasks().indexOf(task) + 1, exercises.tasks().size());
        return withStubs(later.stream().map(Task::name).collect(Collectors.toSet()));
    }

    /** Compiles the stage in which the named tasks are unsolved. */
    Stage withStubs(Set<String> open) throws IOException {
        Path place = directory.resolve("version" + versions++);
        List<Path> sources = new ArrayList<>();
        for (String file : open.stream()
                .map(exercises::named)
                .flatMap(each -> exercises.files(each).stream())
                .distinct()
                .toList()) {
            sources.add(written(place, file, exercises.text(file, open)));
        }
        return sources.isEmpty()
                ? Stage.COMPLETE
                : new Stage(Set.copyOf(open), List.of(compiled("the module without " + open, place, sources)));
    }

    /** Compiles a stage with another solution of {@code task}. Returns the class directories in search order. */
    List<Path> with(WrongBody wrong, Task task, Stage stage) throws IOException {
        List<Solution> ours = exercises.solution(task);
        List<List<String>> theirs = wrong.of(ours);
        Path place = directory.resolve("version" + versions++);
        List<Path> sources = new ArrayList<>();
        int part = 0;
        for (String file : ours.stream().map(Solution::file).distinct().toList()) {
            List<String> lines = Exercises.lines(new String(exercises.text(file, stage.open()), UTF_8));
            List<String> changed = new ArrayList<>();
            int at = 0;
            for (Region region : Markers.of(exercises.week(), file, lines)) {
                if (region.task().equals(task.name())) {
                    changed.addAll(lines.subList(at, region.begin()));
                    changed.addAll(theirs.get(part++));
                    at = region.end();
                }
            }
            changed.addAll(lines.subList(at, lines.size()));
            String donor = Files.readString(exercises.origins().path(file));
            sources.add(written(
                    place,
                    file,
                    Imports.addMissing(String.join("\n", changed), donor).getBytes(UTF_8)));
        }
        Path classes = compiled(task.name() + ": " + wrong.what(), place, sources);
        return Stream.concat(Stream.of(classes), stage.classes().stream()).toList();
    }

    /** Compiles the files that the changes name, also outside an exercise. Returns the class directories. */
    List<Path> with(List<SourceChange> changes) throws IOException {
        record Changes(String name, List<SourceChange> changes) implements Mutation {}
        Mutation mutation = new Changes("version" + versions++, changes);
        return BuggyClasses.before(List.of(), mutation, SourceTree.find(), directory)
                .subList(0, 1);
    }

    /** Compiles whole source files, by name, that replace or add to the module's. Returns their class directory. */
    List<Path> withFiles(String what, Map<String, List<String>> texts) throws IOException {
        Path place = directory.resolve("version" + versions++);
        List<Path> sources = new ArrayList<>();
        for (Map.Entry<String, List<String>> file : texts.entrySet()) {
            sources.add(written(
                    place, file.getKey(), String.join("\n", file.getValue()).getBytes(UTF_8)));
        }
        return List.of(compiled(what, place, sources));
    }

    private static Path written(Path place, String file, byte[] text) throws IOException {
        Path source = place.resolve(file);
        Files.createDirectories(source.getParent());
        return Files.write(source, text);
    }

    private Path compiled(String what, Path place, List<Path> sources) throws IOException {
        Path classes = Files.createDirectories(place.resolve("classes"));
        files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
        StringWriter errors = new StringWriter();
        List<String> options = List.of("-proc:none", "-nowarn", "-g");
        boolean compiles = compiler.getTask(
                        errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                .call();
        assertThat(compiles).as("%s compiles%n%s", what, errors).isTrue();
        return classes;
    }

    /**
     * Runs the given tests and returns those that fail. {@code classes} precede the module's classes on the class path.
     */
    Set<String> red(List<Path> classes, Collection<String> wanted) throws IOException {
        return red(classes, wanted, List.of());
    }

    /** Like {@link #red(List, Collection)}, but omits long tests. */
    Set<String> redInQuickTests(List<Path> classes, Collection<String> wanted) throws IOException {
        return red(classes, wanted, List.of(LoadedTests.QUICK + "=true"));
    }

    /** Runs some methods of the week's final test, and returns those that fail. */
    Set<String> redInFinalTest(List<Path> classes, Collection<String> wanted) throws IOException {
        return red(classes, wanted, exercises.finalProperties(wanted));
    }

    private Set<String> red(List<Path> classes, Collection<String> wanted, List<String> properties) throws IOException {
        if (wanted.isEmpty()) {
            return new TreeSet<>();
        }
        List<Path> version = new ArrayList<>(classes);
        version.addAll(reference);
        libraries.stream().filter(this::isOurs).forEach(version::add);
        requests.write(joined(version) + "\t" + String.join(" ", wanted) + "\t" + String.join(" ", properties) + "\n");
        requests.flush();
        String answer = String.valueOf(responses.readLine());
        assertThat(answer).as("the result of %s", wanted).startsWith("red");
        return Arrays.stream(answer.split(" ", -1)).skip(1).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns whether a library is a project module. These must share the module's class loader, because engines are
     * looked up through the loader of the requesting class.
     */
    private boolean isOurs(Path library) {
        return library.startsWith(root);
    }

    private static String joined(List<Path> paths) {
        return paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    @Override
    public void close() throws IOException {
        tests.destroyForcibly();
        files.close();
    }
}
