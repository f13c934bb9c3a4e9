package kvstore.course.learn;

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

    /** Maven's output directory for protobuf sources. They are generated, so the copy uses the original's. */
    private static final String GENERATED = "target/generated-sources/protobuf";

    /** An empty file that marks a copy created with {@code --signatures}. */
    static final String SIGNATURES_ONLY = ".signatures";

    private static final Pattern RULE = Pattern.compile("@DisplayName\\(\\s*\"rule ([0-9]+): ");

    private final Week week;
    private final Path root;
    private final Path directory;

    /** The directory as the user specified it, for messages. */
    private final Path named;

    private WorkingCopy(Week week, Path root, Path directory, Path named) {
        this.week = week;
        this.root = root;
        this.directory = directory;
        this.named = named;
    }

    /** Opens the copy in a directory, or throws an {@link IOException} that explains how to create it. */
    static WorkingCopy in(Path directory, Week week, Path root) throws IOException {
        if (!Files.isDirectory(directory.resolve(week.module()))) {
            throw new IOException("there is no working copy of " + week + " in " + directory + "; 'kv learn start "
                    + week + " --into " + directory + "' makes one");
        }
        MavenFiles.updateVersion(week.module(), directory, root);
        return new WorkingCopy(week, root, directory.toRealPath(), directory);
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
    List<Stub> unwrittenMethods(Exercises exercises) throws IOException {
        List<Stub> methods = new ArrayList<>();
        for (String file : exercises.coreFiles()) {
            List<String> lines = Exercises.lines(Files.readString(directory.resolve(file)));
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
     * Returns the locations of a task's regions, as {@code file:line}.
     *
     * @param ours the parts of the reference solution
     */
    List<String> placesOf(String task, List<Solution> ours) throws IOException {
        List<String> places = new ArrayList<>();
        for (String file : ours.stream().map(Solution::file).distinct().toList()) {
            List<Region> regions = regionsOf(task, file);
            regions.forEach(region -> places.add(named.resolve(file) + ":" + (region.begin() + 1)));
            if (regions.isEmpty()) {
                places.add(named.resolve(file).toString());
            }
        }
        return places;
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
        return test.substring(0, test.indexOf('#'));
    }

    /** Returns a task's regions in a file; empty if the file's markers are unbalanced. */
    private List<Region> regionsOf(String task, String file) throws IOException {
        List<String> lines = Exercises.lines(Files.readString(directory.resolve(file)));
        try {
            return Markers.of(week, file, lines).stream()
                    .filter(region -> region.task().equals(task))
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Whether the copy contains the unchanged reference solution of a task. */
    boolean has(String task, List<Solution> ours) throws IOException {
        for (String file : ours.stream().map(Solution::file).distinct().toList()) {
            List<String> lines = Exercises.lines(Files.readString(directory.resolve(file)));
            List<List<String>> theirs = regionsOf(task, file).stream()
                    .map(region -> lines.subList(region.begin(), region.end()))
                    .toList();
            List<List<String>> expected = ours.stream()
                    .filter(solution -> solution.file().equals(file))
                    .map(Solution::lines)
                    .toList();
            if (!theirs.equals(expected)) {
                return false;
            }
        }
        return true;
    }

    /** Whether any region of a task still contains its stub. */
    boolean isOpen(Task task, List<Solution> ours) throws IOException {
        for (String file : ours.stream().map(Solution::file).distinct().toList()) {
            if (Files.readString(directory.resolve(file)).contains(Task.notDone(week, task.name()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the source files that lack a marker, so that a solution cannot be inserted. */
    List<String> withoutMarkers(Exercises exercises) throws IOException {
        Set<String> files = new LinkedHashSet<>();
        for (Task task : exercises.tasks()) {
            Map<String, Long> parts = exercises.solution(task).stream()
                    .collect(Collectors.groupingBy(Solution::file, LinkedHashMap::new, Collectors.counting()));
            for (Map.Entry<String, Long> part : parts.entrySet()) {
                if (regionsOf(task.name(), part.getKey()).size() != part.getValue()) {
                    files.add(part.getKey());
                }
            }
        }
        return List.copyOf(files);
    }

    /** Returns the reference files that are missing from the copy. */
    List<String> missing() throws IOException {
        List<String> missing = new ArrayList<>();
        for (String file : ours()) {
            if (!Files.exists(module().resolve(file))) {
                missing.add(file);
            }
        }
        return missing;
    }

    /** Returns the reference test files that differ in the copy. */
    List<String> changedTests() throws IOException {
        List<String> changed = new ArrayList<>();
        for (String file : Exercises.sources(original(), "src/test")) {
            byte[] copy = Files.readAllBytes(module().resolve(file));
            if (!Arrays.equals(copy, Files.readAllBytes(original().resolve(file)))) {
                changed.add(file);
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
            Path tests = module().resolve("src/test/java");
            List<String> finalTests =
                    TaskFile.finalTest(week).map(FinalTest::tests).orElse(List.of());
            List<Path> wanted = Stream.concat(
                            testClasses().stream(), finalTests.stream().map(WorkingCopy::classOf))
                    .distinct()
                    .map(test -> tests.resolve(test.replace('.', '/') + ".java"))
                    .toList();
            List<Path> sourcePath =
                    List.of(module().resolve("src/main/java"), tests, original().resolve(GENERATED));
            return Compilation.compileWithNeeded(wanted, sourcePath, ClassPath.of(week, root), into, directory);
        }
        List<Path> sources = new ArrayList<>();
        for (String below : List.of("src/main/java", "src/test/java")) {
            for (String file : Exercises.sources(module(), below)) {
                boolean describesOurs = below.equals("src/test/java") && file.endsWith("package-info.java");
                if (file.endsWith(".java") && !describesOurs) { // a package can be annotated only once
                    sources.add(module().resolve(file));
                }
            }
        }
        return Compilation.compile(sources, ClassPath.of(week, root), into, directory);
    }

    /** Returns a runner for the compiled tests. */
    TestRun testRun(Path classes) throws IOException {
        List<Path> classPath = new ArrayList<>(
                List.of(classes, module().resolve("src/main/resources"), module().resolve("src/test/resources")));
        classPath.addAll(ClassPath.of(week, root));
        return new TestRun(classPath, original(), LIMIT);
    }

    /** Returns the reference test classes: all of them, or only the exercises' if the rest would take too long. */
    List<String> testClasses() throws IOException {
        if (week.engine().isEmpty()) {
            return TaskFile.of(week).stream()
                    .flatMap(task -> task.tests().stream())
                    .map(WorkingCopy::classOf)
                    .distinct()
                    .toList();
        }
        return Exercises.sources(original(), "src/test/java").stream()
                .filter(file -> file.endsWith("Test.java"))
                .map(file -> file.substring("src/test/java/".length(), file.length() - ".java".length())
                        .replace('/', '.'))
                .toList();
    }

    private List<String> ours() throws IOException {
        return Stream.concat(
                        Exercises.sources(original(), "src/main").stream(),
                        Exercises.sources(original(), "src/test").stream())
                .toList();
    }

    private Path original() {
        return root.resolve(week.module());
    }
}
