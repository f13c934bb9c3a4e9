package kvstore.course.learn;

import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * A copy's append-only log of what happened to each exercise. The text of a solution does not identify its author,
 * because a student who follows a chapter may type exactly our lines.
 */
final class Authorship {
    static final String FILE = ".history";

    enum Event {
        /** The exercise was a stub, so any later code is the student's. */
        STUB,
        /** Our solution was inserted. */
        PUT,
        /** An {@link OwnDesign} passed all its stages. */
        PASSED;

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private Authorship() {}

    /** Records the current stubs, whether a new copy, an update or Git has produced them. */
    static void recordStubs(Exercises exercises, WorkingCopy copy) throws IOException {
        Map<String, String> latest = latest(copy);
        StringBuilder lines = new StringBuilder();
        for (Task task : exercises.tasks()) {
            if (!Event.STUB.word().equals(latest.get(task.name()))
                    && copy.state(exercises).isOpen(task)) {
                lines.append(line(task, Event.STUB));
            }
        }
        copy.files().append(FILE, lines.toString());
    }

    static void record(WorkingCopy copy, Task task, Event event) throws IOException {
        if (!isLatest(copy, task, event)) {
            copy.files().append(FILE, line(task, event));
        }
    }

    /** Returns whether an event is a task's latest. A task has none if the copy got it solved, or predates this log. */
    static boolean isLatest(WorkingCopy copy, Task task, Event event) throws IOException {
        return event.word().equals(latest(copy).get(task.exercise()));
    }

    /** Records that a design has passed, and with which stages, because a later version may add some. */
    static void recordPass(WorkingCopy copy, Task design) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Task stage : design.stages()) {
            if (!hasPassed(copy, stage)) {
                lines.append(stage.name() + " " + Event.PASSED.word() + "\n");
            }
        }
        copy.files().append(FILE, lines.toString());
        record(copy, design, Event.PASSED);
    }

    /** Returns whether a stage was part of a recorded pass. Versions up to 0.9 recorded no stages. */
    static boolean hasPassed(WorkingCopy copy, Task stage) throws IOException {
        return latest(copy).containsKey(stage.name());
    }

    private static String line(Task task, Event event) {
        return task.exercise() + " " + event.word() + "\n";
    }

    private static Map<String, String> latest(WorkingCopy copy) throws IOException {
        Map<String, String> events = new HashMap<>();
        copy.files()
                .read(FILE)
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> events.put(words[0], words[1]));
        return events;
    }
}
