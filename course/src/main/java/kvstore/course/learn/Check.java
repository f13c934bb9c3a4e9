package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import kvstore.bench.process.ScratchDirectory;

/** Compiles a working copy into a temporary directory and runs its tests. */
final class Check {
    private final Exercises exercises;
    private final WorkingCopy copy;
    private final Track track;
    private final EngineBuild earlier;
    private final ProgressListener doing;

    Check(Exercises exercises, WorkingCopy copy, Track track, EngineBuild earlier, ProgressListener doing) {
        this.track = track;
        this.earlier = earlier;
        this.doing = doing;
        this.exercises = exercises;
        this.copy = copy;
    }

    /**
     * The result of a check.
     *
     * @param errors compiler errors; if there are any, no test was run
     * @param finalResult the outcome of the week's final test, if it was run
     * @param culprit the exercise that causes the first failure, if it is known and does not list the failed test
     * @param faultyWeeks the student's earlier weeks, if the first failure disappears without their code
     */
    record Result(
            List<String> errors,
            Progress progress,
            Optional<FinalResult> finalResult,
            Optional<Task> culprit,
            List<Week> faultyWeeks) {}

    /**
     * The outcome of a week's final test.
     *
     * @param failure the first test method that did not pass
     */
    record FinalResult(FinalTest test, Optional<TestResult> failure) {
        /** Evaluates the verdicts. A test method that was skipped or not found has not passed. */
        static FinalResult of(FinalTest test, List<TestResult> verdicts) {
            Optional<TestResult> failure = test.tests().stream()
                    .map(name -> verdicts.stream()
                            .filter(verdict -> verdict.test().equals(name))
                            .findFirst()
                            .orElse(new TestResult(name, TestResult.Outcome.SKIPPED, Progress.MISSING)))
                    .filter(verdict -> !verdict.isGreen())
                    .findFirst();
            return new FinalResult(test, failure);
        }

        boolean passed() {
            return failure.isEmpty();
        }
    }

    /**
     * Checks the track's required tasks and any optional ones that were started. If all of them pass, runs its final test.
     */
    Result all() throws IOException, InterruptedException {
        List<Task> tasks = new ArrayList<>();
        for (Task task : exercises.tasks(track)) {
            if (!task.optional() || !copy.state(exercises).hasReference(task)) {
                tasks.add(task);
            }
        }
        return run(tasks, testsOf(tasks), exercises.finalTest(track));
    }

    /** After week 3, selects whole classes, to detect regressions outside the exercises. */
    private List<String> testsOf(List<Task> tasks) {
        return exercises.week().hasEngine()
                ? tasks.stream().flatMap(task -> task.tests().stream()).toList()
                : CopyTests.classesOf(exercises.tasks(track));
    }

    /** Runs only the tests of one task. */
    Result one(Task task) throws IOException, InterruptedException {
        return run(List.of(task), task.tests(), Optional.empty());
    }

    private Result run(List<Task> tasks, List<String> tests, Optional<FinalTest> finalTest)
            throws IOException, InterruptedException {
        try (ScratchDirectory classes = Compilation.scratch()) {
            doing.now("compiling…");
            TestProgress listener = new TestProgress(doing);
            EngineBuild.Result base = earlier.compile();
            List<String> errors = base.errors().isEmpty() ? compile(base.classes(), classes.path()) : base.errors();
            if (errors.isEmpty() && tasks.stream().allMatch(Task::isDebugging)) {
                errors = replaceStubs(
                        tasks, copy.build().testRun(classes.path()).shadowedBy(base.classes()), classes.path());
            }
            if (!errors.isEmpty()) {
                return new Result(
                        errors, new Progress(tasks, List.of()), Optional.empty(), Optional.empty(), List.of());
            }
            TestRun run = copy.build().testRun(classes.path());
            Progress progress = track == Track.OWN
                    ? inStages(tasks, run.shadowedBy(base.classes()), listener)
                    : new Progress(tasks, run.shadowedBy(base.classes()).of(tests, listener));
            if (finalTest.isEmpty() || !progress.isComplete(exercises)) {
                return diagnose(run, base.classes(), progress, Optional.empty());
            }
            TestRun finalRun = run.with(finalTest.get().properties());
            List<TestResult> verdicts =
                    finalRun.shadowedBy(base.classes()).of(finalTest.get().tests(), listener);
            return diagnose(finalRun, base.classes(), progress, Optional.of(FinalResult.of(finalTest.get(), verdicts)));
        }
    }

    /** Stops at the first stage that fails, because the later ones are slower and would fail for the same reason. */
    private static Progress inStages(List<Task> tasks, TestRun run, TestProgress listener)
            throws IOException, InterruptedException {
        List<TestResult> verdicts = new ArrayList<>();
        for (Task stage : tasks.stream().flatMap(task -> task.parts().stream()).toList()) {
            verdicts.addAll(run.of(stage.tests(), listener));
            if (!new Progress(tasks, verdicts).isDone(stage)) {
                break;
            }
        }
        return new Progress(tasks, verdicts);
    }

    /** Compiles only what the tests of the track need, so that it does not depend on the state of the other. */
    private List<String> compile(List<Path> base, Path into) throws IOException {
        List<String> tests = new ArrayList<>(testsOf(exercises.tasks(track)));
        exercises.finalTest(track).ifPresent(test -> tests.addAll(test.tests()));
        return copy.build().compile(tests, base, into);
    }

    /**
     * Compiles our version over each class that still has a stub, for a student who has an own design instead. A
     * debugging exercise is built from these classes. Returns the errors.
     */
    private List<String> replaceStubs(List<Task> checked, TestRun run, Path classes) throws IOException {
        if (WhoseCode.named(exercises, copy).design().isEmpty()) {
            return List.of();
        }
        Set<String> files = new TreeSet<>();
        for (String unwritten : copy.state(exercises).unwritten(track)) {
            exercises.tasks(track).stream()
                    .filter(task -> task.name().equals(unwritten))
                    .forEach(task -> files.addAll(exercises.files(task)));
        }
        checked.forEach(task -> exercises.files(task).forEach(files::remove));
        List<Path> ours = files.stream().map(exercises.origins()::path).toList();
        return ours.isEmpty() ? List.of() : Compilation.compile(ours, run.classPath(), classes, exercises.root());
    }

    /**
     * Saves the first failure, and looks for its cause. A timeout has no reliable cause, because it depends on the machine's load.
     *
     * @param run runs tests on the reference code of the earlier weeks
     * @param base the student's classes of the earlier weeks
     */
    private Result diagnose(TestRun run, List<Path> base, Progress progress, Optional<FinalResult> finalResult)
            throws IOException, InterruptedException {
        Optional<TestResult> first = finalResult
                .flatMap(FinalResult::failure)
                .or(() -> progress.next().flatMap(progress::firstBroken).flatMap(progress::verdict));
        if (first.isPresent()) {
            LastFailure.write(exercises.week(), copy, first.get().test(), run.properties());
        }
        Optional<String> failed = first.filter(
                        verdict -> !verdict.isInconclusive() && !verdict.text().contains(Task.NOT_DONE))
                .map(TestResult::test);
        Optional<Task> culprit = Optional.empty();
        if (failed.isPresent() && track != Track.OWN) {
            doing.now("locating the mistake…");
            if (!base.isEmpty()
                    && run.of(List.of(failed.get()), verdict -> {}).stream().anyMatch(TestResult::isGreen)) {
                return new Result(List.of(), progress, finalResult, culprit, earlier.ownWeeks());
            }
            culprit = new FaultLocator(exercises, copy, track, run.shadowedBy(base), failed.get())
                    .locate(progress.next());
        }
        return new Result(List.of(), progress, finalResult, culprit, List.of());
    }
}
