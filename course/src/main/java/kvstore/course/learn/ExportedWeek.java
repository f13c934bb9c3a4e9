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
    /** Returns the started weeks that contribute to the store, in order. A passed own design replaces an unfinished one. */
    static List<ExportedWeek> in(Path parent, Path root, Consumer<String> notes) throws IOException {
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
                ExportedWeek started = new ExportedWeek(exercises, copy, states);
                if (started.isWritten()) {
                    weeks.put(week, started);
                } else if (OwnDesign.passedIn(week, directory, root).isPresent()) {
                    notes.accept("Note: your own design counts as " + week
                            + ". Its guided exercises are unfinished, so they are exported with our code.");
                } else if (week.hasEngine() && hasOwnTree(parent, root)) {
                    notes.accept("Note: " + week + " is unfinished, and is exported with our code, because your own-lsm"
                            + " needs an engine beside it that compacts.");
                } else {
                    weeks.put(week, started);
                }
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

    private static boolean hasOwnTree(Path parent, Path root) throws IOException {
        return OwnDesign.passedIn(Week.WEEK2, parent.resolve(Week.WEEK2.toString()), root)
                .isPresent();
    }

    Week week() {
        return exercises.week();
    }

    /** Returns whether the store can use this week: neither it nor the code that it runs on has a stub. */
    boolean works(List<ExportedWeek> all) {
        return isWritten() && hasWorkingBase(all);
    }

    private boolean isWritten() {
        return states.keySet().stream().filter(this::isInStore).noneMatch(this::isStub);
    }

    private boolean isInStore(Task task) {
        return !task.startsWithProgram() && exercises.files(task).stream().anyMatch(Track.MAIN::isInEngine);
    }

    private boolean isStub(Task task) {
        return states.get(task) == CopyState.State.STUB;
    }

    /** A Raft node needs the code of both its weeks. Week 10 also works without one. */
    private boolean hasWorkingBase(List<ExportedWeek> all) {
        Set<String> modules = new HashSet<>(Set.of(week().module()));
        week().prerequisites(Track.MAIN).forEach(earlier -> modules.add(earlier.module()));
        if (week() == Week.WEEK10) {
            modules.remove(Week.WEEK8.module());
        }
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
