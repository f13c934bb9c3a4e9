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
record ExportedWeek(Exercises exercises, WorkingCopy copy, Map<Task, CopyState.State> states) {
    /** Returns the started weeks that contribute to the store, in order. As in a check, our code replaces an unfinished week that a finished one or a passed design runs on. */
    static List<ExportedWeek> in(Path parent, Path root, List<OwnDesign> designs, Consumer<String> notes)
            throws IOException {
        Map<Week, ExportedWeek> weeks = new EnumMap<>(Week.class);
        for (Week week : Week.ofOwnStore()) {
            Path directory = parent.resolve(week.toString());
            if (WorkingCopy.exists(directory, week)) {
                Exercises exercises = Exercises.of(week, root);
                WorkingCopy copy = CopyUpdate.open(exercises, directory, notes);
                Map<Task, CopyState.State> states = new LinkedHashMap<>();
                for (Task task : exercises.tasks(Track.MAIN)) {
                    states.put(task, copy.state(exercises).of(task));
                }
                weeks.put(week, new ExportedWeek(exercises, copy, states));
            }
        }
        Set<String> needed = new HashSet<>();
        weeks.values().stream().filter(ExportedWeek::isWritten).forEach(week -> needed.addAll(baseOf(week.week())));
        for (OwnDesign design : designs) {
            needed.addAll(baseOf(design.week() == Week.WEEK2 ? Week.WEEK3 : design.week())); // own-lsm does not compact
        }
        for (ExportedWeek week : List.copyOf(weeks.values())) {
            if (!week.isWritten() && needed.contains(week.week().module())) {
                weeks.remove(week.week());
                notes.accept("Note: the guided exercises of " + week.week()
                        + " are unfinished, so our code is exported in their place.");
            }
        }
        ExportedWeek week7 = weeks.get(Week.WEEK7);
        ExportedWeek week8 = weeks.get(Week.WEEK8);
        if (week7 != null && week8 != null) {
            EarlierWeek inherited = EarlierWeek.beforeWeek8(week8.exercises, week8.copy, notes);
            if (inherited.own().isPresent()) {
                weeks.put(Week.WEEK7, new ExportedWeek(week7.exercises, week8.copy, week7.states));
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
        return states.keySet().stream().filter(this::isInStore).noneMatch(this::isStub);
    }

    private boolean isInStore(Task task) {
        return !task.startsWithProgram() && exercises.files(task).stream().anyMatch(Track.MAIN::isInEngine);
    }

    private boolean isStub(Task task) {
        return states.get(task) == CopyState.State.STUB;
    }

    /** Returns the modules that a week runs on, and its own. Week 10 also works without a Raft node. */
    private static Set<String> baseOf(Week week) {
        Set<String> modules = new HashSet<>(Set.of(week.module()));
        week.prerequisites(Track.MAIN).forEach(earlier -> modules.add(earlier.module()));
        if (week == Week.WEEK10) {
            modules.remove(Week.WEEK8.module());
        }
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
