package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A started week of an export.
 *
 * @param copy the source of the week's code; for week 7, this is week 8's copy if that is exported
 * @param states the state of each exercise of the main path, in course order
 */
record ExportedWeek(Exercises exercises, WorkingCopy copy, Map<Task, CopyState.State> states, WhoseCode code) {
    /** Returns the weeks of the store that have a copy in a directory, in order. */
    static List<ExportedWeek> startedIn(Path parent, Path root, Consumer<String> notes) throws IOException {
        List<ExportedWeek> weeks = new ArrayList<>();
        for (Week week : Week.ofOwnStore()) {
            Path directory = parent.resolve(week.toString());
            if (WorkingCopy.exists(directory, week)) {
                Exercises exercises = Exercises.of(week, root);
                WorkingCopy copy = CopyUpdate.open(exercises, directory, notes);
                Map<Task, CopyState.State> states = new LinkedHashMap<>();
                for (Task task : exercises.tasks(Track.MAIN)) {
                    states.put(task, copy.state(exercises).of(task));
                }
                weeks.add(new ExportedWeek(exercises, copy, states, WhoseCode.finished(exercises, copy)));
            }
        }
        return weeks;
    }

    /** Returns the decision for each week that is finished, or that a finished week or a passed design runs on. */
    static List<WhoseCode> running(List<ExportedWeek> started) {
        Map<Week, WhoseCode> weeks = new EnumMap<>(Week.class);
        Set<String> needed = new HashSet<>();
        for (ExportedWeek week : started) {
            weeks.put(week.week(), week.code);
            if (week.code.isStudents()) {
                boolean yields = week.week() == Week.WEEK2 && week.code.design().isPresent(); // it does not compact
                needed.addAll(baseOf(yields ? Week.WEEK3 : week.week()));
            }
        }
        return Week.ofOwnStore().stream()
                .filter(week -> needed.contains(week.module()))
                .map(week -> weeks.getOrDefault(week, WhoseCode.ours(week)))
                .toList();
    }

    /** Returns the weeks whose guided sources are exported. An unfinished one keeps its stubs only if nothing runs on it. */
    static List<ExportedWeek> among(List<ExportedWeek> started, Consumer<String> notes) throws IOException {
        Map<Week, ExportedWeek> weeks = new EnumMap<>(Week.class);
        started.forEach(week -> weeks.put(week.week(), week));
        running(started).stream().filter(code -> code.guided().isEmpty()).forEach(code -> weeks.remove(code.week()));
        ExportedWeek week7 = weeks.get(Week.WEEK7);
        ExportedWeek week8 = weeks.get(Week.WEEK8);
        if (week7 != null && week8 != null) {
            if (WhoseCode.beforeWeek8(week8.exercises, week8.copy, notes)
                    .guided()
                    .isPresent()) {
                weeks.put(Week.WEEK7, new ExportedWeek(week7.exercises, week8.copy, week7.states, week7.code));
            } else {
                weeks.remove(Week.WEEK8);
                notes.accept(
                        "Note: week8 is left out, because your current week7 cannot be merged into it; 'kv learn check week8' says why."
                                + " To export week8 instead, move the copy of week7 away.");
            }
        }
        return List.copyOf(weeks.values());
    }

    Week week() {
        return exercises.week();
    }

    /** Returns whether the store can use this week, because it has no stub. */
    boolean isWritten() {
        return code.guided().isPresent();
    }

    private boolean isStub(Task task) {
        return states.get(task) == CopyState.State.STUB;
    }

    /** Returns the modules that a week runs on, and its own. Week 10 also has programs without the later ones. */
    private static Set<String> baseOf(Week week) {
        Set<String> modules = new HashSet<>(Set.of(week.module()));
        week.prerequisites(Track.MAIN).stream()
                .filter(earlier -> week != Week.WEEK10 || earlier.compareTo(Week.WEEK4) <= 0)
                .forEach(earlier -> modules.add(earlier.module()));
        return modules;
    }

    private boolean hasWorkingBase(List<ExportedWeek> all) {
        Set<String> modules = baseOf(week());
        return all.stream()
                .filter(other ->
                        other.week() != week() && modules.contains(other.week().module()))
                .allMatch(ExportedWeek::isWritten);
    }

    /** Returns the tests of the exercises and the final test, as {@code class#method}. */
    List<String> tests() {
        List<String> tests = new ArrayList<>();
        states.keySet().forEach(task -> tests.addAll(task.tests()));
        exercises.finalTest(Track.MAIN).ifPresent(test -> tests.addAll(test.tests()));
        return tests;
    }

    /** Returns the tests that may reach a stub. Each exercise uses the earlier ones. */
    List<String> blockedTests(List<ExportedWeek> all) {
        if (!hasWorkingBase(all)) {
            return tests();
        }
        if (isWritten()) { // only tasks that the store does not need can be unfinished
            return states.keySet().stream()
                    .filter(this::isStub)
                    .flatMap(task -> task.tests().stream())
                    .toList();
        }
        List<String> blocked = tests();
        states.keySet().stream().takeWhile(task -> !isStub(task)).forEach(task -> blocked.removeAll(task.tests()));
        return blocked;
    }
}
