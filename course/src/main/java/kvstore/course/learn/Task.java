package kvstore.course.learn;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kvstore.cli.terminal.Failures;
import kvstore.lab.Promise;

/**
 * An exercise, or a stage of one. A stage is a part of the exercise's tests that can be checked separately.
 *
 * @param name the name used in the source markers, or {@code exercise/stage}
 * @param title a short description
 * @param place where the course describes it
 * @param promise the promise that the store violates without this code
 * @param tests the tests that fail until this and all earlier tasks are done, as {@code class#method}, most instructive
 *     first
 * @param start what a new copy has in its regions
 * @param placeholders for each region, the naive statement that a copy has until the task is solved, so that the
 *     student can watch it fail; empty if the task's stubs throw an exception
 * @param methods the methods that a stage writes; empty for all methods of its exercise
 * @param provides for an {@link OwnDesign}, the implementation class of each service that it provides
 * @param stages the stages that partition the tests; empty for most exercises
 */
record Task(
        String name,
        String title,
        Place place,
        Hints hints,
        Promise promise,
        List<String> tests,
        Start start,
        Track track,
        List<String> placeholders,
        List<String> methods,
        Map<String, String> provides,
        List<Task> stages) {
    /** The suffix of the exception message thrown by a stub. */
    static final String NOT_DONE = Failures.NOT_DONE;

    /**
     * A numbered step in a chapter's "Steps" section.
     *
     * @param chapter the path, relative to the repository root
     */
    record Place(String chapter, int step) {
        @Override
        public String toString() {
            return chapter + ", step " + step;
        }
    }

    /**
     * The help for a task.
     *
     * @param general from the gentlest to the most explicit
     * @param byTest the hints that are shown when a particular test fails
     */
    record Hints(List<String> general, Map<String, String> byTest) {
        Hints {
            general = List.copyOf(general);
            byTest = Map.copyOf(byTest);
        }

        /** Returns the hint for a failed test: its own, or else the gentlest. */
        String forTest(String test) {
            return byTest.getOrDefault(test, general.getFirst());
        }
    }

    /** The code that a new copy has in a task's regions. */
    enum Start {
        /** A stub that throws, or else the task's placeholders. */
        UNWRITTEN,

        /** Our solution, which the student may remove. */
        SOLVED,

        /** A program with a {@link Flaw}. Its regions are in one file. */
        BROKEN,

        /** Placeholders that are correct, but exceed a budget. */
        SLOW
    }

    Task {
        tests = List.copyOf(tests);
        placeholders = List.copyOf(placeholders);
        methods = List.copyOf(methods);
        provides = Map.copyOf(provides);
        stages = List.copyOf(stages);
    }

    /** The name in the source markers, which all stages of an exercise share. */
    String exercise() {
        return name.split("/", 2)[0];
    }

    boolean optional() {
        return start == Start.SOLVED;
    }

    boolean isDebugging() {
        return start == Start.BROKEN;
    }

    /** Whether the student changes a given program. The student's store works without such a task. */
    boolean startsWithProgram() {
        return start == Start.BROKEN || start == Start.SLOW;
    }

    /** The rows of this task in a progress report: its stages, or else the task itself. */
    List<Task> parts() {
        return stages.isEmpty() ? List.of(this) : stages;
    }

    /** Returns whether a region of the exercise belongs to this task or stage. */
    boolean writes(Part part) {
        return part.task().equals(exercise()) && (methods.isEmpty() || methods.contains(part.method()));
    }

    /** Like {@link #place}, with the steps of all stages, which share the task's stubs. */
    String placeOfAllStages() {
        int last = parts().stream().mapToInt(part -> part.place.step).max().orElse(place.step);
        return last > place.step ? place.chapter + ", steps " + place.step + " to " + last : place.toString();
    }

    /** Returns the statement that takes the place of the task's region with the given index. */
    String stubStatement(Week week, int region) {
        String notDone = notDone(week, exercise());
        return placeholders.isEmpty()
                ? "throw new UnsupportedOperationException(\"" + notDone + "\");"
                : placeholders.get(region) + " // placeholder: " + notDone;
    }

    /**
     * Returns whether a source has a stub of this task. A placeholder is solved once its statement has changed or has
     * other code beside it, even if its comment stays.
     */
    boolean hasStubIn(Week week, String source) {
        if (placeholders.isEmpty()) {
            return source.contains(notDone(week, exercise()));
        }
        List<String> lines = Layout.ignore(source.lines().toList()).stream()
                .filter(line -> isMarker(line) || !(line.isEmpty() || line.startsWith("//")))
                .toList();
        List<String> stubs = IntStream.range(0, placeholders.size())
                .mapToObj(region -> stubStatement(week, region))
                .toList();
        return IntStream.range(0, lines.size())
                .anyMatch(at -> stubs.contains(lines.get(at))
                        && (at == 0 || isMarker(lines.get(at - 1)))
                        && (at == lines.size() - 1 || isMarker(lines.get(at + 1))));
    }

    private static boolean isMarker(String line) {
        return line.startsWith("// exercise ");
    }

    /** The exception message thrown by the task's stub. */
    static String notDone(Week week, String task) {
        return "exercise " + week + "/" + task + NOT_DONE;
    }
}
