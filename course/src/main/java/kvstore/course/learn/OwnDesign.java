package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A component that the student has written from an empty file, in {@code kvstore.own}. It replaces the guided one as a
 * {@link java.util.ServiceLoader} provider. The repository registers no provider, and so always runs the guided code.
 */
record OwnDesign(Week week, Task task, WorkingCopy copy) {
    /** Returns the design in a copy, once its stub is gone. The commands of its own week then run it. */
    static Optional<OwnDesign> writtenIn(Exercises exercises, WorkingCopy copy) throws IOException {
        Optional<Task> task = exercises.ownTask();
        return task.isEmpty() || copy.isOpen(task.get(), exercises.solution(task.get()))
                ? Optional.empty()
                : Optional.of(new OwnDesign(exercises.week(), task.get(), copy));
    }

    /** Like {@link #writtenIn}, for a directory that need not have a copy. */
    static Optional<OwnDesign> writtenIn(Week week, Path directory, Path root) throws IOException {
        boolean isStarted = WorkingCopy.exists(directory, week)
                && WorkingCopy.in(directory, week, root).sources().stream().anyMatch(Track::isOwn);
        return isStarted
                ? writtenIn(Exercises.of(week, root), WorkingCopy.in(directory, week, root))
                : Optional.empty();
    }

    /** Whether all stages have passed since it was a stub. Later weeks and the export wait for that. */
    boolean hasPassed() throws IOException {
        return Authorship.isLatest(copy, task, Authorship.Event.PASSED);
    }
}
