package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.bench.process.ScratchDirectory;
import kvstore.lab.bugs.SourceTree;
import kvstore.lab.bugs.TestedBug;

/** Plants a bug in the reference module and runs the test that should detect it. */
public final class BugTest {
    /** Generous, because some tests start three nodes, possibly on a busy machine. */
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private BugTest() {}

    /** Returns the failing verdict, or empty if the test passes and therefore missed the bug. */
    public static Optional<TestResult> run(TestedBug bug, SourceTree tree) throws IOException, InterruptedException {
        Path module = tree.root().resolve(bug.testModule());
        Path tests = module.resolve("src/test/java");
        String testClass = bug.test().substring(0, bug.test().indexOf('#'));
        List<Path> classPath = new ArrayList<>(List.of(module.resolve("target/classes")));
        classPath.add(module.resolve("target/test-classes")); // reuse Maven's output; compile only this test
        classPath.addAll(ClassPath.of(bug.testModule(), tree.root()));
        try (ScratchDirectory scratch = Compilation.scratch()) {
            Path compiled = scratch.path().resolve("tests");
            List<String> errors = Compilation.compileWithNeeded(
                    List.of(tests.resolve(testClass.replace('.', '/') + ".java")),
                    List.of(tests),
                    classPath,
                    compiled,
                    module);
            if (!errors.isEmpty()) {
                throw new IOException("the test of the bug does not compile: " + errors.get(0));
            }
            classPath.add(0, compiled);
            List<Path> withBug = BuggyClasses.before(classPath, bug, tree, scratch.path());
            return new TestRun(withBug, module, LIMIT)
                    .of(List.of(bug.test()), verdict -> {}).stream()
                            .filter(TestResult::isRed)
                            .findFirst();
        }
    }
}
