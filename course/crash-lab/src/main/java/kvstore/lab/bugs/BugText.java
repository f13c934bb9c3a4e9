package kvstore.lab.bugs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kvstore.StorageEngine;
import kvstore.lab.experiments.ExperimentResult;

/** Formats text reports on planted bugs: the list of all bugs, or the details of one. */
public final class BugText {
    private BugText() {}

    /** Returns one line per bug. */
    public static List<String> list() {
        List<Bug> bugs = Bug.all();
        int width = bugs.stream().mapToInt(bug -> bug.name().length()).max().orElse(1);
        return bugs.stream()
                .map(bug -> String.format(Locale.ROOT, "%-" + width + "s  %s", bug.name(), bug.what()))
                .toList();
    }

    /** Returns the bug's description, its impact and its source diff. */
    public static List<String> introduction(Bug bug, BugInjector planting) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(bug.name() + ", in " + String.join(" and ", bug.places()));
        lines.add("  what is wrong   " + bug.what());
        lines.add("  what it costs   " + bug.cost());
        lines.add("  what it breaks  " + bug.promise());
        lines.add("");
        lines.addAll(planting.diff(bug));
        return lines;
    }

    /**
     * The result of running a bug's experiment.
     *
     * @param foundEverywhere whether the bug was detected in every affected engine
     */
    public record Hunt(List<String> lines, boolean foundEverywhere) {
        public Hunt {
            lines = List.copyOf(lines);
        }
    }

    /** Plants the bug and runs its experiment on each affected engine. */
    public static Hunt hunt(PlantedBug bug, BugInjector planting, long seed) throws IOException {
        List<String> lines = new ArrayList<>();
        boolean foundEverywhere = true;
        for (StorageEngine engine : planting.plant(bug)) {
            ExperimentResult verdict = bug.experiment().on(engine, seed);
            String where = engine.name() + ", " + bug.experiment().title() + ": "
                    + bug.experiment().description();
            lines.add(where);
            foundEverywhere &= verdict.broken().isPresent();
            verdict.broken()
                    .ifPresentOrElse(
                            broken -> {
                                lines.add("  found after " + verdict.tried() + " "
                                        + bug.experiment().unit());
                                broken.what().lines().forEach(line -> lines.add("  " + line));
                                lines.add("  broken: " + broken.promise());
                            },
                            () -> lines.add("  not found with seed " + seed + ", in " + verdict.tried() + " "
                                    + bug.experiment().unit() + "; try another seed"));
        }
        return new Hunt(lines, foundEverywhere);
    }
}
