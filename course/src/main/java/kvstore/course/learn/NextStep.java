package kvstore.course.learn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Formats what to read and where to write for a task or stage. */
final class NextStep {
    private NextStep() {}

    /** Returns a modifiable list. */
    static List<String> lines(Exercises exercises, Task task, WorkingCopy copy) throws IOException {
        List<String> lines =
                new ArrayList<>(List.of("Next: " + task.name() + ", " + task.title(), "  read   " + task.place()));
        for (String file : exercises.files(task)) {
            String source = Layout.normalize(Baseline.decode(copy.files().read(file)));
            List<Region> regions = Markers.ofTask(exercises.week(), task.exercise(), Exercises.lines(source));
            if (regions.isEmpty()) {
                lines.add("  write  " + copy.shown(file));
            } else if (!task.methods().isEmpty()) {
                regions = Part.in(exercises.week(), source).stream()
                        .filter(task::writes)
                        .map(Part::region)
                        .toList();
            }
            regions.forEach(region -> lines.add("  write  " + copy.shown(file) + ":" + (region.begin() + 1)));
        }
        return lines;
    }
}
