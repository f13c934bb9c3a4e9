package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    /** Returns the design in the copy of a week next to {@code other}, once it has passed. */
    static Optional<OwnDesign> passedBeside(WorkingCopy other, Week week) throws IOException {
        Optional<OwnDesign> design = writtenIn(week, other.sibling(week), other.root());
        return design.isPresent() && design.get().hasPassed() ? design : Optional.empty();
    }

    /**
     * Returns the engine for the servers of a copy. The map keeps all data in memory, so it only replaces our code.
     *
     * @param hasLaterEngine whether the student has written the guided engine of week 2 or 3
     */
    static Optional<OwnDesign> engineBeside(WorkingCopy other, boolean hasLaterEngine) throws IOException {
        Optional<OwnDesign> lsm = passedBeside(other, Week.WEEK2);
        return lsm.isPresent() || hasLaterEngine ? lsm : passedBeside(other, Week.WEEK1);
    }

    /** Returns the design whose classes that of a week may use: the LSM tree may keep the log of the map. */
    static Optional<OwnDesign> foundationOf(Week week, WorkingCopy copy) throws IOException {
        return week == Week.WEEK2 ? writtenIn(Week.WEEK1, copy.sibling(Week.WEEK1), copy.root()) : Optional.empty();
    }

    /** The name of the class that provides the component. */
    String provider() {
        return task.provides().values().iterator().next();
    }

    /** Returns the resources that register the {@link #provider}, by their path. */
    Map<String, String> services() {
        Map<String, String> files = new TreeMap<>();
        task.provides().forEach((service, provider) -> files.put("META-INF/services/" + service, provider + "\n"));
        return files;
    }

    /** Tells the student that this design runs. */
    String note() {
        return task.name() + ": your own design, from " + copy.named() + ", replaces the guided "
                + (week.hasNodes() ? "node" : "engine");
    }

    /** Whether all stages have passed since it was a stub. Later weeks and the export wait for that. */
    boolean hasPassed() throws IOException {
        return Authorship.isLatest(copy, task, Authorship.Event.PASSED);
    }
}
