package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.raft.Rule;

/** The student's copy of a week's module. */
final class WorkingCopy {
    /** Per-test timeout. The slowest reference test takes a third of it on a busy machine. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** An empty file that marks a copy created with {@code --signatures}. */
    static final String SIGNATURES_ONLY = ".signatures";

    /** Holds the fingerprint of the sources that last passed; after a merge, that of each clone. */
    static final String PASSED = ".passed";

    private static final Pattern RULE = Pattern.compile("@DisplayName\\(\\s*\"rule ([0-9]+): ");

    private final Week week;
    private final Path root;
    private final Path directory;
    private final CopyFiles files;

    /** The directory as the user specified it, for messages. */
    private final Path named;

    private WorkingCopy(Week week, Path root, Path directory, Path named, CopyFiles files) {
        this.week = week;
        this.root = root;
        this.directory = directory;
        this.named = named;
        this.files = files;
    }

    /** Opens the copy in a directory, or throws an {@link IOException} that explains how to create it. */
    static WorkingCopy in(Path directory, Week week, Path root) throws IOException {
        return in(directory, week, root, new CopyFiles(directory, false, () -> {}));
    }

    static WorkingCopy in(Path directory, Week week, Path root, CopyFiles files) throws IOException {
        if (!exists(directory, week)) {
            throw new IOException("there is no working copy of " + week + " in " + directory + "; 'kv learn start "
                    + week + " --into " + directory + "' makes one");
        }
        return new WorkingCopy(week, root, directory.toRealPath(), directory, files);
    }

    /**
     * Returns whether a directory has a copy of the week. This needs a tracked file, because ignored files remain after
     * switching to a commit without the copy. Only their projects distinguish weeks 7 and 8.
     */
    static boolean exists(Path directory, Week week) throws IOException {
        return Files.isDirectory(directory.resolve(week.module()))
                && Stream.of(week.module() + "/" + Checksums.POM, Checksums.FILE)
                        .map(directory::resolve)
                        .anyMatch(Files::exists)
                && !(week.hasNodes()
                        && MavenFiles.isProjectOf(week == Week.WEEK7 ? Week.WEEK8 : Week.WEEK7, directory));
    }

    CopyFiles files() {
        return files;
    }

    /** Lists the module's sources, tests and resources, by their names in the copy. */
    List<String> sources() throws IOException {
        return files.list(week.module() + "/src");
    }

    private String text(String name) throws IOException {
        return Baseline.decode(files.read(name));
    }

    /** Returns whether the copy has a track. The files alone decide this, so the student can also delete a track. */
    boolean hasTrack(Exercises exercises, Track track) throws IOException {
        List<Task> tasks = exercises.tasks(track);
        if ((track != week.trackOnRequest() && track != Track.OWN)
                || tasks.isEmpty()
                || tasks.stream()
                        .flatMap(task -> exercises.files(task).stream())
                        .anyMatch(files::exists)) {
            return true;
        }
        for (String name : sources()) { // an update may have renamed all of its files
            List<Region> regions =
                    name.endsWith(".java") ? Markers.ifBalanced(week, Exercises.lines(text(name))) : List.of();
            if (regions.stream()
                    .anyMatch(region -> tasks.stream().map(Task::name).anyMatch(region.task()::equals))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the track that decides whether the week has passed. That is {@link Week#storeTrack}, unless the student
     * has begun with the exercises of week 9's chapters instead.
     */
    Track firstTrack(Exercises exercises) throws IOException {
        Track store = week.storeTrack();
        boolean prefersChapters = store != Track.MAIN
                && (isSignaturesOnly() || hasStarted(exercises, Track.MAIN))
                && !hasStarted(exercises, store);
        return prefersChapters ? Track.MAIN : store;
    }

    Origins origins() {
        return new Origins(week, root);
    }

    /** The repository root. */
    Path root() {
        return root;
    }

    /** Returns where the copy of another week is expected: next to this one. */
    Path sibling(Week other) {
        return (named.endsWith(directory.getFileName()) ? named : directory).resolveSibling(other.toString());
    }

    /** Returns a file's path for display, based on the directory that the user specified. */
    String shown(String file) {
        return named.resolve(file).toString();
    }

    /** The directory as the user specified it. */
    Path named() {
        return named;
    }

    /** Whether the core classes were reduced to their signatures. Such a copy has no exercise markers. */
    boolean isSignaturesOnly() {
        return Files.exists(directory.resolve(SIGNATURES_ONLY));
    }

    /**
     * A method that is still a stub.
     *
     * @param name as {@code Class.method}
     * @param place as {@code file:line}
     */
    record Stub(String name, String place) {}

    /** Returns the remaining stubs of a copy with only signatures. */
    List<Stub> unwrittenMethods(List<String> names) throws IOException {
        List<Stub> methods = new ArrayList<>();
        for (String file : names) {
            List<String> lines = Exercises.lines(text(file));
            for (int i = 0; i < lines.size(); i++) {
                Matcher stub = Signatures.STUB.matcher(lines.get(i));
                if (stub.find()) {
                    methods.add(new Stub(stub.group(1), shown(file) + ":" + (i + 1)));
                }
            }
        }
        return methods;
    }

    /** A file in the copy. */
    Path file(String name) {
        return directory.resolve(name);
    }

    Path module() {
        return directory.resolve(week.module());
    }

    /**
     * Returns a test's location as {@code file:line}; empty if the test is inherited or not in the copy.
     *
     * @param test as {@code class#method}
     */
    Optional<String> placeOfTest(String test) throws IOException {
        OptionalInt line = lineOfTest(test);
        return line.isPresent() ? Optional.of(shown(fileOfTest(test)) + ":" + line.getAsInt()) : Optional.empty();
    }

    /** Returns the Raft rule named in a test's display name, if any. */
    Optional<Rule> ruleOfTest(String test) throws IOException {
        OptionalInt line = lineOfTest(test);
        if (line.isEmpty()) {
            return Optional.empty();
        }
        List<String> before = Exercises.lines(Files.readString(directory.resolve(fileOfTest(test))))
                .subList(0, line.getAsInt() - 1);
        String annotations = String.join("\n", before.subList(before.lastIndexOf("") + 1, before.size()));
        Matcher rule = RULE.matcher(annotations);
        return rule.find()
                ? Optional.of(List.of(Rule.values()).get(Integer.parseInt(rule.group(1)) - 1))
                : Optional.empty();
    }

    /** Returns the one-based line number of a test method. */
    private OptionalInt lineOfTest(String test) throws IOException {
        Path file = directory.resolve(fileOfTest(test));
        if (!Files.exists(file)) {
            return OptionalInt.empty();
        }
        List<String> lines = Exercises.lines(Files.readString(file));
        String method = " " + test.substring(test.indexOf('#') + 1) + "(";
        return IntStream.rangeClosed(1, lines.size())
                .filter(number -> lines.get(number - 1).contains(method))
                .findFirst();
    }

    private String fileOfTest(String test) {
        return week.module() + "/src/test/java/" + classOf(test).replace('.', '/') + ".java";
    }

    private static String classOf(String test) {
        return test.split("#", 2)[0];
    }

    /** Returns a task's regions in a file; empty if the file's markers are unbalanced. */
    private List<Region> regionsOf(Week owner, String task, String file) throws IOException {
        return Markers.ofTask(owner, task, Exercises.lines(text(file)));
    }

    /** The code that a copy has for a task. */
    enum State {
        /** At least one part is not written yet. */
        STUB,
        /** The reference solution, apart from whitespace, which the student has not typed. */
        REFERENCE,
        /** The student's code, whether it is correct or not. */
        OWN
    }

    /** Returns whose code a task has. With only signatures, it is a stub until its classes are complete. */
    State stateOf(Exercises exercises, Task task) throws IOException {
        List<Solution> ours = exercises.solution(task);
        if (isOpen(task, ours) || !unwrittenMethods(exercises.files(task)).isEmpty()) {
            return State.STUB;
        }
        boolean isTyped = Authorship.isLatest(this, task, Authorship.Event.STUB);
        return !isTyped && has(task.name(), ours) ? State.REFERENCE : State.OWN;
    }

    /** Returns a checksum of the Java sources and tests, other than those of {@link Track#OWN}. */
    String fingerprint() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String file : sources()) {
            if (file.endsWith(".java") && !Track.isOwn(file)) {
                sources.append(files.unstamped(file));
            }
        }
        return Long.toHexString(Checksums.crc(sources.toString().getBytes(ISO_8859_1)));
    }

    /** Records the result of a check of the whole main path, for the sources with the given fingerprint. */
    void recordCheck(String fingerprint, boolean passed) throws IOException {
        files.write(PASSED, passed ? fingerprint + "\n" : "");
    }

    /** Whether the main path has passed its check with the current sources. */
    boolean hasPassed() throws IOException {
        return files.read(PASSED).lines().anyMatch(fingerprint()::equals);
    }

    /** Whether the copy contains the unchanged reference solution of a task. */
    boolean has(String task, List<Solution> ours) throws IOException {
        for (String file : ours.stream().map(Solution::file).distinct().toList()) {
            List<String> lines = Exercises.lines(text(file));
            List<List<String>> theirs = regionsOf(week, task, file).stream()
                    .map(region -> Layout.ignore(region.in(lines)))
                    .toList();
            List<List<String>> expected = ours.stream()
                    .filter(solution -> solution.file().equals(file))
                    .map(solution -> Layout.ignore(solution.lines()))
                    .toList();
            if (!theirs.equals(expected)) {
                return false;
            }
        }
        return true;
    }

    /** Whether all regions of a task still contain their stubs. */
    boolean isUnchanged(Exercises exercises, Task task) throws IOException {
        for (String file : exercises.files(task)) {
            List<String> lines = Exercises.lines(text(file));
            List<Region> regions = regionsOf(week, task.exercise(), file);
            if (regions.isEmpty()
                    || !regions.stream()
                            .allMatch(region -> task.hasStubIn(week, String.join("\n", region.in(lines))))) {
                return false;
            }
        }
        return true;
    }

    /** Whether any region of a task still contains its stub, or will once its file is added. */
    boolean isOpen(Task task, List<Solution> ours) throws IOException {
        for (String file : ours.stream().map(Solution::file).distinct().toList()) {
            if (files.exists(file)
                    ? task.hasStubIn(week, text(file)) || Flaw.isUntouched(ours, text(file))
                    : !task.deeper()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the exercises of a track's engine that are still stubs; with only signatures, the methods. */
    List<String> unwritten(Exercises exercises, Track track) throws IOException {
        List<String> names = new ArrayList<>();
        for (Task task : exercises.tasks(track)) {
            if (!task.startsWithProgram()
                    && exercises.files(task).stream().anyMatch(track::isInEngine)
                    && isOpen(task, exercises.solution(task))) {
                names.add(task.name());
            }
        }
        unwrittenMethods(exercises.coreFiles(track).stream()
                        .filter(track::isInEngine)
                        .toList())
                .forEach(stub -> names.add(stub.name()));
        return names;
    }

    /** Returns whether the student has begun any exercise of a track. */
    boolean hasStarted(Exercises exercises, Track track) throws IOException {
        if (!hasTrack(exercises, track)) {
            return false;
        }
        if (isSignaturesOnly() && track != Track.PROJECT) {
            Starter starter = new Starter(exercises, root, true);
            for (String name : exercises.coreFiles(track)) {
                if (!Arrays.equals(files.unstamped(name).getBytes(ISO_8859_1), starter.source(name, Set.of()))) {
                    return true;
                }
            }
            return false;
        }
        for (Task task : exercises.tasks(track)) {
            List<Solution> ours = exercises.solution(task);
            if (task.deeper() ? !has(task.name(), ours) : !isOpen(task, ours)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the source files that lack a marker, so that a solution cannot be inserted. */
    List<String> withoutMarkers(Exercises exercises) throws IOException {
        Set<String> unmarked = new LinkedHashSet<>();
        for (Task task : exercises.tasks()) {
            Map<String, Long> parts = exercises.solution(task).stream()
                    .collect(Collectors.groupingBy(Solution::file, LinkedHashMap::new, Collectors.counting()));
            for (Map.Entry<String, Long> part : parts.entrySet()) {
                if (files.exists(part.getKey())
                        && regionsOf(exercises.week(), task.name(), part.getKey())
                                        .size()
                                != part.getValue()) {
                    unmarked.add(part.getKey());
                }
            }
        }
        return List.copyOf(unmarked);
    }

    /** Returns the reference test files that differ in the copy. */
    List<String> changedTests() throws IOException {
        List<String> changed = new ArrayList<>();
        for (String name : files.list(week.module() + "/src/test")) {
            if (origins().has(name)
                    && !Layout.normalize(files.unstamped(name))
                            .equals(Layout.normalize(Baseline.read(origins().path(name))))) {
                changed.add(name);
            }
        }
        return changed;
    }

    /**
     * Compiles the copy and its tests; in a week without an engine, only the exercises' tests and their dependencies.
     * Returns the errors.
     */
    List<String> compile(Path into) throws IOException {
        if (week.engine().isEmpty()) {
            List<String> tests = new ArrayList<>(testClasses());
            tests.removeIf(test -> Track.isOwn(test) && !files.exists(fileOfTest(test))); // added on request
            TaskFile.finalTests(week).values().forEach(test -> tests.addAll(test.tests()));
            return compile(tests, List.of(), into);
        }
        return compileAll(file -> true, List.of(), into);
    }

    /**
     * Compiles some tests and the sources that they use. Returns the errors.
     *
     * @param tests class names, or methods as {@code class#method}
     * @param earlier class directories that replace the reference classes of earlier weeks
     */
    List<String> compile(List<String> tests, List<Path> earlier, Path into) throws IOException {
        List<Path> wanted =
                tests.stream().map(test -> file(fileOfTest(test))).distinct().toList();
        List<Path> sourcePath = new ArrayList<>(List.of(
                module().resolve("src/main/java"),
                module().resolve("src/test/java"),
                origins().support()));
        week.counterparts().forEach(store -> sourcePath.add(root.resolve(store).resolve(Origins.GENERATED)));
        if (week.hasNodes()) {
            sourcePath.add(original().resolve("src/main/java")); // the classes that a RaftCopy leaves out
        }
        return CompileErrors.of(
                this, Compilation.compileWithNeeded(wanted, sourcePath, classPath(earlier), into, directory));
    }

    /** Compiles the wanted files of the module against the given classes of earlier weeks. Returns the errors. */
    List<String> compileAll(Predicate<String> isWanted, List<Path> earlier, Path into) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String below : List.of("src/main/java", "src/test/java")) {
            for (String file : Exercises.sources(module(), below)) {
                boolean describesOurs = below.equals("src/test/java") && file.endsWith("package-info.java");
                if (file.endsWith(".java")
                        && isWanted.test(file)
                        && !describesOurs) { // a package can be annotated only once
                    sources.add(module().resolve(file));
                }
            }
        }
        return CompileErrors.of(
                this,
                Compilation.compileWithNeeded(
                        sources, List.of(origins().support()), classPath(earlier), into, directory));
    }

    private List<Path> classPath(List<Path> earlier) throws IOException {
        return Stream.concat(earlier.stream(), ClassPath.of(week, root).stream())
                .toList();
    }

    /** Returns a runner for the compiled tests. */
    TestRun testRun(Path classes) throws IOException {
        List<Path> classPath = new ArrayList<>(
                List.of(classes, module().resolve("src/main/resources"), module().resolve("src/test/resources")));
        classPath.addAll(ClassPath.of(week, root));
        return new TestRun(classPath, original(), LIMIT, List.of(TestRun.BASE_DIRECTORY + module()));
    }

    /** Returns the reference test classes: all of them, or only the exercises' if the rest would take too long. */
    List<String> testClasses() throws IOException {
        if (week.engine().isEmpty()) {
            return testClassesOf(TaskFile.of(week));
        }
        String tests = week.module() + "/src/test/java/";
        return origins().names(Origins.Kind.WEEK, Origins.Kind.COUNTERPART).stream()
                .filter(name -> name.startsWith(tests) && name.endsWith("Test.java"))
                .map(name -> name.substring(tests.length(), name.length() - ".java".length())
                        .replace('/', '.'))
                .toList();
    }

    static List<String> testClassesOf(List<Task> tasks) {
        return tasks.stream()
                .flatMap(task -> task.tests().stream())
                .map(WorkingCopy::classOf)
                .distinct()
                .toList();
    }

    private Path original() {
        return root.resolve(week.module());
    }
}
