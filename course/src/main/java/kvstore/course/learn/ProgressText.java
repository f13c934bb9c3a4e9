package kvstore.course.learn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import kvstore.cli.terminal.WordWrap;

/** Formats the progress report of {@code kv learn check}. */
final class ProgressText {
    private static final int MAX_FAILURE_LINES = 30;
    private static final int MAX_BESIDE = 5;

    /** Begins the line in which a check explains its failure. */
    private static final String CAUSE = "\n     cause: ";

    private static final String INDENT = " ".repeat(9);
    private static final int COLUMNS = 80;

    private final Exercises exercises;
    private final WorkingCopy copy;
    private final Progress progress;
    private final Optional<Check.FinalResult> finalResult;
    private final Optional<Task> culprit;
    private final List<Week> faultyWeeks;

    ProgressText(Exercises exercises, WorkingCopy copy, Check.Result result) {
        this.exercises = exercises;
        this.copy = copy;
        this.progress = result.progress();
        this.finalResult = result.finalResult();
        this.culprit = result.culprit();
        this.faultyWeeks = result.faultyWeeks();
    }

    List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        int width = progress.tasks().stream()
                .mapToInt(task -> task.name().length())
                .max()
                .orElse(0);
        Task next = progress.next().orElse(null);
        for (Task task : progress.tasks()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%s  %-" + width + "s  %2d of %2d  %s",
                    state(task),
                    task.name(),
                    progress.green(task),
                    task.tests().size(),
                    task.title()
                            + remark(task, TestResult.Outcome.TIMED_OUT, "timed out")
                            + remark(task, TestResult.Outcome.SKIPPED, "not run")));
        }
        if (!progress.budgets().isEmpty()) {
            lines.add("");
            progress.budgets().forEach(budget -> lines.add("budget  " + budget));
        }
        if (next != null) {
            lines.add("");
            lines.addAll(explained(next));
        }
        lines.addAll(beside());
        if (finalResult.isPresent()) {
            lines.addAll(finalTest(finalResult.get()));
        }
        return lines;
    }

    private String remark(Task task, TestResult.Outcome outcome, String words) {
        long count = progress.count(task, outcome);
        return count == 0 ? "" : " (" + count + " " + words + ")";
    }

    private String state(Task task) {
        if (progress.isUndecided(task)) {
            return "?   ";
        }
        if (culprit.or(progress::next)
                .filter(next -> next.parts().contains(task))
                .isPresent()) {
            return progress.isDone(task) ? "fix " : "next";
        }
        return progress.isDone(task) ? "done" : "open";
    }

    private List<String> explained(Task task) throws IOException {
        String test = progress.firstBroken(task).orElseThrow();
        Optional<Task> open = exercises.tasks().stream()
                .filter(each -> progress.failure(test).contains(Task.notDone(exercises.week(), each.name())))
                .findFirst();
        if (open.isPresent() && !open.get().name().equals(task.exercise())) {
            List<String> earlier = new ArrayList<>(List.of(task.name() + " needs an earlier exercise.", ""));
            earlier.addAll(NextStep.lines(exercises, open.get(), copy));
            return earlier;
        }
        Matcher stub = Signatures.STUB.matcher(progress.failure(test));
        if (stub.find()) {
            return unwritten(stub.group(1), task, test);
        }
        if (open.isPresent() || hasOnlyPlaceholders(task)) {
            return toBegin(task, test);
        }
        return progress.isUndecided(task) ? inconclusive(progress.verdict(test).orElseThrow()) : failed(task, test);
    }

    /** Returns whether the student has yet to begin a task whose stubs do not throw. */
    private boolean hasOnlyPlaceholders(Task task) throws IOException {
        return !task.placeholders().isEmpty() && copy.state(exercises).isUnchanged(task);
    }

    /** Reports a test that timed out or was skipped. It gets no cause and no hint, because the code may be correct. */
    private List<String> inconclusive(TestResult verdict) throws IOException {
        if (verdict.outcome() == TestResult.Outcome.SKIPPED) {
            List<String> lines = testResult("Not run: ", verdict);
            lines.addAll(item("note", "A test that was not run says nothing about your code."));
            return lines;
        }
        if (verdict.isDeadlock()) {
            List<String> lines = testResult("Deadlock: ", verdict);
            lines.addAll(item("note", "Look for a lock that is never released, or a thread that is never woken."));
            return lines;
        }
        List<String> lines = testResult("Timed out: ", verdict);
        lines.addAll(item(
                "note",
                "A busy machine can cause this, so check again. If the test stops at the same place,"
                        + " look there for an infinite loop or a deadlock."));
        return lines;
    }

    private List<String> earlierWeeks() {
        return item(
                "cause",
                "The test passes with our code of the earlier weeks. Check yours: "
                        + faultyWeeks.stream()
                                .map(week -> "./kv learn check " + week)
                                .collect(Collectors.joining(", ")));
    }

    /** Points to the stub that a test has reached in a copy with only signatures. */
    private List<String> unwritten(String method, Task task, String test) throws IOException {
        List<String> lines = new ArrayList<>(List.of("Next: " + method + ", which " + task.name() + " needs"));
        lines.add("  read   " + task.place());
        copy.state(exercises).unwrittenMethods(exercises.coreFiles()).stream()
                .filter(stub -> stub.name().equals(method))
                .forEach(stub -> lines.add("  write  " + stub.place()));
        copy.tests().placeOf(test).ifPresent(place -> lines.add("  test   " + place));
        return lines;
    }

    private List<String> toBegin(Task task, String test) throws IOException {
        List<String> lines = NextStep.lines(exercises, task, copy);
        copy.tests().placeOf(test).ifPresent(place -> lines.add("  test   " + place));
        String promise = task.promise() + " (" + task.promise().page() + ")";
        lines.addAll(item("rule", raftRule(test).orElse(promise)));
        return lines;
    }

    /** Shows the failure first, and then the hint for the code that caused it. */
    private List<String> failed(Task task, String test) throws IOException {
        List<String> lines = firstFailure(
                progress.verdict(test).orElse(new TestResult(test, TestResult.Outcome.RED, Progress.MISSING)));
        if (!faultyWeeks.isEmpty()) {
            lines.addAll(earlierWeeks());
            return lines;
        }
        Task faulty = culprit.orElse(task);
        lines.addAll(attribution());
        // The student has written the faulty exercise, so its whole hint reveals only what is missing there.
        String hint = task.hints().forTest(test).contains("exercise " + faulty.exercise())
                ? task.hints().forTest(test)
                : faulty.hints().forTest(test);
        boolean namesCause = progress.failure(test).contains(CAUSE); // the hint may be about another mistake
        if (!namesCause) {
            lines.addAll(item("hint", hint));
        }
        if (namesCause || !faulty.hints().general().equals(List.of(hint))) {
            lines.add("  more   ./kv learn hint " + exercises.week() + " " + faulty.name());
        }
        raftRule(test).ifPresent(rule -> lines.addAll(item("rule", rule)));
        lines.add("");
        lines.addAll(NextStep.lines(exercises, faulty, copy));
        return lines;
    }

    private List<String> attribution() {
        return culprit.map(task -> item(
                        "cause",
                        "The mistake is in " + task.name()
                                + ": the test also fails with your code for only that exercise."
                                + (progress.isDone(task) ? " Its own tests miss this case." : "")))
                .orElse(List.of());
    }

    private List<String> firstFailure(TestResult verdict) throws IOException {
        return testResult("First failing test: ", verdict);
    }

    private List<String> testResult(String heading, TestResult verdict) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(heading + shortName(verdict.test()));
        copy.tests().placeOf(verdict.test()).ifPresent(place -> lines.add("  " + place));
        // Without a hint that points into the code, the whole history or diagram is the only evidence.
        int maxLines = Track.isOwn(verdict.test()) || verdict.text().contains("\nHistory:\n")
                ? Integer.MAX_VALUE
                : MAX_FAILURE_LINES;
        lines.addAll(FailureText.lines(
                verdict.text().replace(ClusterText.OWN_NODES, ClusterText.command(copy)), "  ", maxLines));
        if (!verdict.output().isBlank()) {
            lines.addAll(List.of("", "  Printed during this test:"));
            lines.addAll(FailureText.output(verdict.output()));
        }
        lines.add("");
        if (verdict.isRed()) {
            lines.add("  debug  " + copy.shown(LastFailure.file(exercises.week())));
        }
        return lines;
    }

    /** Formats the outcome of the week's final test. */
    private List<String> finalTest(Check.FinalResult result) throws IOException {
        List<String> lines = new ArrayList<>(List.of(""));
        if (result.failure().filter(TestResult::isInconclusive).isPresent()) {
            lines.addAll(List.of("Final test not finished: " + result.test().title(), ""));
            lines.addAll(inconclusive(result.failure().get()));
            return lines;
        }
        lines.add("Final test " + (result.passed() ? "passed: " : "failed: ")
                + result.test().title());
        if (result.failure().isPresent()) {
            TestResult failure = result.failure().get();
            lines.add("");
            lines.addAll(firstFailure(failure));
            lines.addAll(faultyWeeks.isEmpty() ? attribution() : earlierWeeks());
            lines.addAll(item("hint", result.test().hint()));
            if (culprit.isPresent()) {
                lines.add("  more   ./kv learn hint " + exercises.week() + " "
                        + culprit.get().name());
                lines.add("");
                lines.addAll(NextStep.lines(exercises, culprit.get(), copy));
            }
        }
        return lines;
    }

    /** Returns the Raft rule that the test covers, if any. */
    private Optional<String> raftRule(String test) throws IOException {
        return copy.tests().ruleOf(test).map(rule -> rule.number() + ": " + rule.sentence());
    }

    private static List<String> item(String word, String text) {
        List<String> lines = new ArrayList<>(WordWrap.lines(text, INDENT, COLUMNS));
        lines.set(0, "  " + word + lines.get(0).substring(2 + word.length()));
        return lines;
    }

    private List<String> beside() {
        List<String> beside = progress.brokenBeside(exercises).stream()
                .filter(test ->
                        progress.next().isEmpty() || !progress.failure(test).contains(Task.NOT_DONE))
                .toList();
        List<String> lines = new ArrayList<>();
        if (!beside.isEmpty()) {
            lines.add("");
            lines.add("Other failing tests, which belong to no exercise:");
            beside.stream().limit(MAX_BESIDE).forEach(test -> {
                boolean timedOut = progress.verdict(test).orElseThrow().isInconclusive();
                lines.add("  " + shortName(test) + (timedOut ? " (timed out)" : ""));
                lines.addAll(FailureText.lines(progress.failure(test), "    ", 3));
            });
            if (beside.size() > MAX_BESIDE) {
                lines.add("  and " + (beside.size() - MAX_BESIDE) + " more");
            }
        }
        return lines;
    }

    private static String shortName(String test) {
        return test.substring(test.lastIndexOf('.', test.indexOf('#')) + 1);
    }
}
