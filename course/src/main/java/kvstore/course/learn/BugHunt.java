package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.lab.bugs.SourceTree;

/**
 * Mutation testing for the student's tests: runs them against the reference module, first unchanged and then with each
 * planted bug. Neither the working copy nor the sources are modified; the mutated classes shadow the originals on the
 * class path.
 */
final class BugHunt {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Week week;
    private final SourceTree tree;
    private final StudentTests tests;
    private final Path temporary;

    BugHunt(Week week, SourceTree tree, StudentTests tests, Path temporary) {
        this.week = week;
        this.tree = tree;
        this.tests = tests;
        this.temporary = temporary;
    }

    /**
     * The outcome for one bug.
     *
     * @param killer the first test that failed with the bug; empty if the bug survived
     */
    record Fate(HiddenBug bug, Optional<TestResult> killer) {}

    /**
     * The result of a hunt.
     *
     * @param errors compiler errors; if there are any, no test was run
     * @param sound the verdicts without a bug; if any is a failure, no bug was planted
     */
    record Result(List<String> errors, List<TestResult> sound, List<Fate> fates) {}

    /** @param doing receives progress updates */
    Result hunt(List<HiddenBug> bugs, ProgressListener doing) throws IOException, InterruptedException {
        Origins origins = new Origins(week, tree.root());
        List<Path> classPath = new ArrayList<>(List.of(origins.directory(ClassPath.CLASSES)));
        classPath.addAll(ClassPath.of(week, tree.root()));
        Path compiled = temporary.resolve("tests");
        doing.now("compiling…");
        List<String> errors = tests.compile(classPath, compiled);
        if (!errors.isEmpty()) {
            return new Result(errors, List.of(), List.of());
        }
        classPath.add(0, compiled);
        classPath.add(origins.directory("src/test/resources"));
        doing.now("without a bug…");
        List<TestResult> sound = run(classPath);
        List<Fate> fates = new ArrayList<>();
        if (!sound.isEmpty() && sound.stream().noneMatch(TestResult::isRed)) {
            for (HiddenBug bug : bugs) {
                doing.now((fates.size() + 1) + " of " + bugs.size() + ": " + bug.name());
                fates.add(new Fate(bug, killer(bug, classPath)));
            }
        }
        return new Result(List.of(), sound, fates);
    }

    private Optional<TestResult> killer(HiddenBug bug, List<Path> classPath) throws IOException, InterruptedException {
        List<Path> withBug = BuggyClasses.before(classPath, bug.mistake(), tree, temporary);
        return run(withBug).stream().filter(TestResult::isRed).findFirst();
    }

    private List<TestResult> run(List<Path> classPath) throws IOException, InterruptedException {
        return new TestRun(classPath, ours(), LIMIT).of(tests.classes(), verdict -> {});
    }

    private Path ours() {
        return tree.root().resolve(week.module());
    }
}
