package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Compiles a working copy, and prepares the run of its tests. */
record CopyBuild(Week week, WorkingCopy copy) {
    /** Per-test timeout. The slowest reference test takes a third of it on a busy machine. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /**
     * Compiles the copy and its tests; in a week without an engine, only the exercises' tests and their dependencies.
     * Returns the errors.
     */
    List<String> compile(Path into) throws IOException {
        if (!week.hasEngine()) {
            List<String> tests = new ArrayList<>(copy.tests().classes());
            tests.removeIf(test ->
                    Track.isOwn(test) && !copy.files().exists(copy.tests().fileOf(test))); // added on request
            TaskFile.finalTests(week).values().forEach(test -> tests.addAll(test.tests()));
            return compile(tests, List.of(), into);
        }
        return compileAll(into);
    }

    /**
     * Compiles some tests and the sources that they use. Returns the errors.
     *
     * @param tests class names, or methods as {@code class#method}
     * @param earlier class directories that replace the reference classes of earlier weeks
     */
    List<String> compile(List<String> tests, List<Path> earlier, Path into) throws IOException {
        List<Path> wanted = tests.stream()
                .map(test -> copy.file(copy.tests().fileOf(test)))
                .distinct()
                .toList();
        List<Path> sourcePath = new ArrayList<>(List.of(
                copy.module().resolve("src/main/java"),
                copy.module().resolve("src/test/java"),
                copy.origins().support()));
        if (week.hasNodes()) {
            sourcePath.add(original().resolve("src/main/java")); // the classes that a RaftCopy leaves out
        }
        return CompileErrors.of(
                copy, Compilation.compileWithNeeded(wanted, sourcePath, classPath(earlier), into, copy.file("")));
    }

    private List<String> compileAll(Path into) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String below : List.of("src/main/java", "src/test/java")) {
            for (String file : Exercises.sources(copy.module(), below)) {
                boolean describesOurs = below.equals("src/test/java") && file.endsWith("package-info.java");
                if (file.endsWith(".java") && !describesOurs) { // a package can be annotated only once
                    sources.add(copy.module().resolve(file));
                }
            }
        }
        return CompileErrors.of(
                copy,
                Compilation.compileWithNeeded(
                        sources, List.of(copy.origins().support()), classPath(List.of()), into, copy.file("")));
    }

    private List<Path> classPath(List<Path> earlier) throws IOException {
        return Stream.concat(earlier.stream(), ClassPath.of(week, copy.root()).stream())
                .toList();
    }

    /** Returns a runner for the compiled tests. */
    TestRun testRun(Path classes) throws IOException {
        List<Path> classPath = new ArrayList<>(List.of(
                classes,
                copy.module().resolve("src/main/resources"),
                copy.module().resolve("src/test/resources")));
        classPath.addAll(ClassPath.of(week, copy.root()));
        return new TestRun(classPath, original(), LIMIT, List.of(TestRun.BASE_DIRECTORY + copy.module()));
    }

    private Path original() {
        return copy.root().resolve(week.module());
    }
}
