package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A component that the student has written from an empty file, in {@code kvstore.own}. It replaces the guided one as a
 * {@link java.util.ServiceLoader} provider. The repository registers no provider, and so always runs the guided code.
 */
record OwnDesign(Week week, Task task, WorkingCopy copy) {
    /** A design that passed in version 0.9 still counts as its week without these stages. Their test classes are separate. */
    private static final Set<String> STAGES_AFTER_09 = Set.of(
            "own-leveled/sessions", "own-leveled/full", "own-raft/timers", "own-raft/snapshots", "own-raft/cost");

    /** Returns the design in a copy, once its stub is gone. The commands of its own week then run it. */
    static Optional<OwnDesign> writtenIn(Exercises exercises, WorkingCopy copy) throws IOException {
        Optional<Task> task = exercises.ownTask();
        return task.isEmpty() || copy.state(exercises).isOpen(task.get())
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

    /** Returns the designs of earlier weeks whose classes that of a week may use: a tree may keep the log of the map. */
    static List<OwnDesign> foundationsOf(Week week, WorkingCopy copy) throws IOException {
        List<OwnDesign> designs = new ArrayList<>();
        if (week.hasEngine()) {
            for (Week earlier : week.prerequisites(Track.OWN)) {
                writtenIn(earlier, copy.sibling(earlier), copy.root()).ifPresent(designs::add);
            }
        }
        return designs;
    }

    /** The name of the class that provides the component. */
    String provider() {
        return task.provides().values().iterator().next();
    }

    /** Returns the resources that register the providers of some designs, by their path. */
    static Map<String, String> services(Collection<OwnDesign> designs) {
        Map<String, String> files = new TreeMap<>();
        for (OwnDesign design : designs) {
            design.task
                    .provides()
                    .forEach((service, provider) ->
                            files.merge("META-INF/services/" + service, provider + "\n", String::concat));
        }
        return files;
    }

    /** Whether servers run this design for new data. They need an engine that frees space, which only week 3's must. */
    boolean suitsServers() {
        return week == Week.WEEK3 || week.hasNodes();
    }

    /** Returns what the student reads when all stages have passed. */
    static List<String> afterPassing(Week week, Task task) {
        List<String> lines = new ArrayList<>(List.of("Your " + task.name() + " counts as " + week + "."));
        lines.add(
                switch (week) {
                    case WEEK1, WEEK2 -> "--mine runs it. Servers need an engine that compacts, which week3 builds.";
                    default -> "--mine, your servers and the export now use it, and say so.";
                });
        Week next = Week.ofOwnStore().stream()
                .filter(later -> later.compareTo(week) > 0)
                .findFirst()
                .orElseThrow();
        lines.add("");
        lines.add("Next: ./kv learn start " + next);
        switch (next) {
            case WEEK2 -> lines.add("Then, to continue from an empty file: ./kv learn start week2 own-lsm");
            case WEEK3 -> lines.add("Then, to continue with your tree: ./kv learn start week3 own-leveled");
            default -> {}
        }
        return lines;
    }

    /** Returns the stages that were added after the design passed. */
    List<Task> newStages() throws IOException {
        List<Task> stages = new ArrayList<>();
        for (Task stage : task.stages()) {
            if (STAGES_AFTER_09.contains(stage.name()) && !Authorship.hasPassed(copy, stage)) {
                stages.add(stage);
            }
        }
        return stages;
    }

    /** Whether all stages have passed since it was a stub. Later weeks and the export wait for that. */
    boolean hasPassed() throws IOException {
        return Authorship.isLatest(copy, task, Authorship.Event.PASSED);
    }
}
