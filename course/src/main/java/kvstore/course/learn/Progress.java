package kvstore.course.learn;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The student's progress: the test results for each task. */
final class Progress {
    /** The failure message for a listed test that was not found. */
    static final String MISSING = "this test is missing in your copy; delete its file, and the next check restores it";

    private final List<Task> tasks;
    private final Map<String, TestResult> verdicts = new LinkedHashMap<>();

    /** @param tasks the tasks that were checked, in course order */
    Progress(List<Task> tasks, List<TestResult> verdicts) {
        this.tasks = tasks.stream().flatMap(task -> task.parts().stream()).toList();
        verdicts.forEach(verdict -> this.verdicts.put(verdict.test(), verdict));
    }

    List<Task> tasks() {
        return tasks;
    }

    long green(Task task) {
        return task.tests().stream().filter(this::isGreen).count();
    }

    boolean isDone(Task task) {
        return green(task) == task.tests().size();
    }

    /** Whether all checked tasks are done and no other test has regressed. */
    boolean isComplete(Exercises exercises) {
        return next().isEmpty() && brokenBeside(exercises).isEmpty();
    }

    long count(Task task, TestResult.Outcome outcome) {
        return task.tests().stream().filter(test -> has(test, outcome)).count();
    }

    /** Whether a task lacks only the results of tests that timed out or were skipped. */
    boolean isUndecided(Task task) {
        return firstBroken(task)
                .flatMap(this::verdict)
                .filter(TestResult::isInconclusive)
                .isPresent();
    }

    /** Returns the first unfinished task. A task that lacks only skipped tests comes last. */
    Optional<Task> next() {
        return tasks.stream()
                .filter(task -> green(task) + count(task, TestResult.Outcome.SKIPPED)
                        < task.tests().size())
                .findFirst()
                .or(() -> tasks.stream().filter(task -> !isDone(task)).findFirst());
    }

    /** Returns the task's first failed test, or else the first that timed out, or else the first that did not run. */
    Optional<String> firstBroken(Task task) {
        return Stream.of(TestResult.Outcome.RED, TestResult.Outcome.TIMED_OUT)
                .flatMap(outcome -> task.tests().stream().filter(test -> has(test, outcome)))
                .findFirst()
                .or(() -> task.tests().stream().filter(test -> !isGreen(test)).findFirst());
    }

    Optional<TestResult> verdict(String test) {
        return Optional.ofNullable(verdicts.get(test));
    }

    /** Returns the measurements of the budgets' tests, whether they passed or not. */
    List<String> budgets() {
        return verdicts.values().stream()
                .flatMap(verdict -> verdict.budgets().stream())
                .toList();
    }

    /** Returns the test's failure message. */
    String failure(String test) {
        TestResult verdict = verdicts.get(test);
        return verdict == null ? MISSING : verdict.text();
    }

    /** Returns the regressions: failed tests that belong to no exercise and therefore passed initially. */
    List<String> brokenBeside(Exercises exercises) {
        Set<String> listed = new LinkedHashSet<>();
        exercises.tasks().forEach(task -> listed.addAll(task.tests()));
        listed.addAll(exercises.finalTests());
        List<String> beside = new ArrayList<>();
        for (TestResult verdict : verdicts.values()) {
            if (verdict.isRed() && !listed.contains(verdict.test())) {
                beside.add(verdict.test());
            }
        }
        return beside;
    }

    private boolean has(String test, TestResult.Outcome outcome) {
        TestResult verdict = verdicts.get(test);
        return verdict != null && verdict.outcome() == outcome;
    }

    private boolean isGreen(String test) {
        TestResult verdict = verdicts.get(test);
        return verdict != null && verdict.isGreen();
    }
}
