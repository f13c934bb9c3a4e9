package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.lab.bugs.SourceTree;

/** Creates copies of a week's module with some exercises unsolved, and runs their tests. */
final class StarterHarness {
    private final Week week;
    private final Path root;
    private final Path directory;
    private int copies;

    StarterHarness(Week week, Path directory) throws IOException {
        this.week = week;
        this.root = root();
        this.directory = directory;
    }

    static Path root() throws IOException {
        return SourceTree.find().root().toRealPath();
    }

    /** Returns the class directories, with the tests', that Maven has built for a week. */
    static List<Path> built(Week week) throws IOException {
        Origins origins = new Origins(week, root());
        return Stream.of("target/test-classes", ClassPath.CLASSES)
                .map(origins::directory)
                .toList();
    }

    /** A compiled working copy with some solutions removed. */
    record Compiled(WorkingCopy copy, Path classes) {}

    Compiled compiled(Exercises exercises, Set<String> open) throws IOException {
        Path place = directory.resolve("copy" + copies++);
        new Starter(exercises, root).writeSources(place, open);
        WorkingCopy copy = WorkingCopy.in(place, week, root);
        Path classes = place.resolve("classes");
        assertThat(copy.build().compile(classes))
                .as("errors of the compiler, with %s open", open)
                .isEmpty();
        return new Compiled(copy, classes);
    }

    /** Runs the module's tests and returns the verdict of each. */
    List<TestResult> verdicts(Compiled compiled) throws IOException, InterruptedException {
        return compiled.copy()
                .build()
                .testRun(compiled.classes())
                .of(compiled.copy().tests().classes(), verdict -> {});
    }

    static Set<String> red(List<TestResult> verdicts) {
        return verdicts.stream()
                .filter(TestResult::isRed)
                .map(TestResult::test)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
