package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the sources of an export. All candidates are copied into one directory, and the compiler determines which of
 * them the student's code needs. Names are relative to a source root, such as {@code kvstore/raft/Log.java}.
 */
final class ExportSources {
    static final String MAIN = "src/main/java/";
    static final String TEST = "src/test/java/";

    private final Path root;
    private final Path candidates;
    private final Path scratch;
    private final Consumer<String> notes;
    private final Set<String> ownMain = new TreeSet<>();
    private final Set<String> ownTests = new TreeSet<>();
    private final Set<String> edited = new TreeSet<>();

    /** The project's files, by their path in it. */
    private final Map<String, Path> selected = new TreeMap<>();

    ExportSources(Path root, Path scratch, Consumer<String> notes) {
        this.root = root;
        this.scratch = scratch;
        this.candidates = scratch.resolve("sources");
        this.notes = notes;
    }

    /**
     * Returns the project's files, by their path in it. Code that only tests use, such as the naive stores, goes
     * into {@code src/test}.
     *
     * @param entryPoints the classes that start the store
     */
    Map<String, Path> select(List<ExportedWeek> weeks, List<OwnDesign> designs, List<String> entryPoints)
            throws IOException {
        addReference();
        Set<String> main = new TreeSet<>();
        Set<String> tests = new TreeSet<>();
        entryPoints.forEach(name -> main.add(fileOf(name)));
        for (ExportedWeek week : weeks) {
            addCopy(week);
            for (Task task : week.states().keySet()) {
                for (String file : week.exercises().files(task)) {
                    // A budget's class is in src/main only if an entry point needs it.
                    boolean isMain = Track.MAIN.isInEngine(file) && !task.startsWithProgram();
                    (isMain ? main : tests).add(file.split(MAIN, 2)[1]);
                }
            }
            week.tests().forEach(test -> tests.add(fileOf(test)));
        }
        for (OwnDesign design : designs) {
            for (OwnDesign foundation : OwnDesign.foundationsOf(design.week(), design.copy())) {
                addDesign(foundation);
            }
            addDesign(design);
            main.add(fileOf(design.provider()));
            design.task().tests().forEach(test -> tests.add(fileOf(test)));
        }
        require(main, MAIN);
        addIfCompiles(ownMain, MAIN);
        require(tests, TEST);
        addIfCompiles(ownTests, TEST);
        return selected;
    }

    /** Returns the source of a class, or of a test in the form {@code class#method}. */
    static String fileOf(String className) {
        return className.split("[#$]", 2)[0].replace('.', '/') + ".java";
    }

    /** Returns the path in the project of an exercise's file in the repository. */
    String pathOf(String file) {
        String name = file.split(MAIN, 2)[1];
        return (selected.containsKey(MAIN + name) ? MAIN : TEST) + name;
    }

    /** The selected files that the student has created. */
    List<String> added() {
        return among(name -> ownMain.contains(name) || ownTests.contains(name));
    }

    /** The selected given files that the student has changed, other than those with exercises. */
    List<String> edited() {
        return among(edited::contains);
    }

    private List<String> among(Predicate<String> names) {
        return selected.keySet().stream()
                .filter(file -> names.test(file.replaceFirst("src/\\w+/java/", "")))
                .toList();
    }

    private void addReference() throws IOException {
        // These packages are exported only in part, so their descriptions would name missing classes.
        add(root.resolve("common").resolve(MAIN), name -> !name.endsWith("package-info.java"));
        add(root.resolve("integration-tests/test-support").resolve(MAIN), name -> true);
        add(root.resolve(Week.WEEK7.module()).resolve(TEST), ExportSources::isOnMainPath); // week 8's copy lacks some
        add(root.resolve("course").resolve(MAIN), name -> name.contains("/standalone/")); // the shell
        for (Week week : Week.ofOwnStore()) {
            add(root.resolve(week.module()).resolve(MAIN), ExportSources::isOnMainPath);
            add(new Origins(week, root).support(), ExportSources::isOnMainPath);
        }
    }

    private static boolean isOnMainPath(String name) {
        return Track.MAIN.isInEngine(name)
                || name.startsWith("kvstore/naive/")
                || name.startsWith("kvstore/debug/")
                || name.startsWith("kvstore/linearizable/");
    }

    private void add(Path directory, Predicate<String> filter) throws IOException {
        for (String name : Exercises.sources(directory, "")) {
            if (filter.test(name)) {
                stage(directory, name);
            }
        }
    }

    private void stage(Path directory, String name) throws IOException {
        Files.createDirectories(candidates.resolve(name).getParent());
        Files.writeString(candidates.resolve(name), unstamped(directory.resolve(name)), ISO_8859_1);
    }

    private static String unstamped(Path file) throws IOException {
        return BaseStamp.strip(Baseline.read(file));
    }

    private void addCopy(ExportedWeek week) throws IOException {
        Path module = week.copy().module();
        for (String file : Exercises.sources(module, "src")) {
            Path source = module.resolve(file);
            Path reference = week.copy().origins().path(week.week().module() + "/" + file);
            boolean isOwn = !Files.exists(reference);
            if (file.contains("/.") || Track.isOwn(file)) {
                continue; // the files of editors and file managers, and a design that may be unfinished
            }
            if (isOwn && file.matches("src/(main|test)/resources/.*")) {
                requireSame(source, selected.put(file, source));
            } else if (file.matches("src/(main|test)/java/.*\\.java") && !FirstTest.isUnchanged(source)) {
                String sourceRoot = file.startsWith(MAIN) ? MAIN : TEST;
                String name = file.substring(sourceRoot.length());
                if (isOwn) {
                    requireSame(source, candidates.resolve(name));
                    (sourceRoot.equals(MAIN) ? ownMain : ownTests).add(name);
                } else if (isEdited(source, reference)) {
                    edited.add(name);
                }
                if (isOwn || isOnMainPath(name)) {
                    stage(module.resolve(sourceRoot), name);
                }
            }
        }
    }

    private void addDesign(OwnDesign design) throws IOException {
        Predicate<String> isSource = name -> Track.isOwn(name) && name.endsWith(".java");
        add(design.copy().origins().support(), isSource);
        String main = design.week().module() + "/" + MAIN;
        add(
                design.copy().module().resolve(MAIN),
                isSource.or(name ->
                        name.endsWith(".java") && !design.copy().origins().has(main + name)));
        Path tests = design.copy().module().resolve(TEST);
        add(tests, isSource);
        Exercises.sources(tests, "").stream()
                .filter(isSource)
                .filter(name -> !design.copy().origins().has(design.week().module() + "/" + TEST + name))
                .forEach(ownTests::add);
    }

    private static boolean isEdited(Path file, Path reference) throws IOException {
        String given = Baseline.read(reference);
        return !given.contains("// exercise ")
                && !Layout.normalize(unstamped(file)).equals(given);
    }

    private static void requireSame(Path file, @Nullable Path earlier) throws IOException {
        if (earlier != null && Files.exists(earlier) && !unstamped(file).equals(unstamped(earlier))) {
            throw new IOException(file + " has the name of a different file in another week; rename one of them");
        }
    }

    private void require(Set<String> names, String sourceRoot) throws IOException {
        List<String> errors = addWithDependencies(names, sourceRoot);
        if (!errors.isEmpty()) {
            Compilation.report("Compiler errors:", errors).forEach(notes);
            throw new IllegalArgumentException(
                    "your main path does not compile by itself, so nothing was exported; fix the errors above");
        }
    }

    /** The student's other classes may need libraries or code that is not exported. */
    private void addIfCompiles(Set<String> names, String sourceRoot) throws IOException {
        if (names.isEmpty() || addWithDependencies(names, sourceRoot).isEmpty()) {
            return;
        }
        for (String name : names) {
            if (!addWithDependencies(Set.of(name), sourceRoot).isEmpty()) {
                notes.accept("Note: " + name + " is left out, because it does not compile with the main path alone.");
            }
        }
    }

    /** Selects sources and those that they need, or else returns the compiler's errors. */
    private List<String> addWithDependencies(Set<String> names, String sourceRoot) throws IOException {
        Path classes = Files.createTempDirectory(scratch, "classes");
        List<Path> sourcePath =
                List.of(candidates, root.resolve(Origins.PROTOCOL).resolve(Origins.GENERATED));
        List<Path> libraries = ClassPath.of(Week.WEEK7, root).stream()
                .filter(library -> ExportProject.LIBRARY
                        .matcher(library.getFileName().toString())
                        .lookingAt())
                .toList();
        List<String> errors = Compilation.compileWithNeeded(
                names.stream().map(candidates::resolve).toList(), sourcePath, libraries, classes, candidates);
        if (errors.isEmpty()) {
            for (String compiled : Exercises.sources(classes, "")) {
                String name = fileOf(compiled.replaceFirst("\\.class$", ""));
                for (String file : List.of(name, name.replaceFirst("[^/]+$", "package-info.java"))) {
                    if (Files.exists(candidates.resolve(file)) && !selected.containsKey(MAIN + file)) {
                        selected.put(sourceRoot + file, candidates.resolve(file));
                    }
                }
            }
        }
        return errors;
    }
}
