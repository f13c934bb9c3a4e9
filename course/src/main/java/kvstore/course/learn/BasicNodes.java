package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.lab.bugs.SourceChange;

/** The reference Raft nodes without the improvements of chapter 7.5, as a student has them before that chapter. */
public final class BasicNodes {
    private static final String IMPROVEMENTS = "docs/week7/05-improvements.md";

    private BasicNodes() {}

    /** Returns whether a task is one of the improvements. */
    static boolean omits(Task task) {
        return task.place().chapter().equals(IMPROVEMENTS);
    }

    /**
     * Returns the changes that replace each improvement with its placeholders.
     *
     * @param root the repository root
     */
    public static List<SourceChange> changes(Path root) throws IOException {
        Exercises exercises = Exercises.of(Week.WEEK7, root);
        List<SourceChange> changes = new ArrayList<>();
        for (Task task : exercises.tasks().stream().filter(BasicNodes::omits).toList()) {
            List<Solution> parts = exercises.solution(task);
            for (int i = 0; i < parts.size(); i++) {
                String solution = String.join("\n", parts.get(i).lines());
                changes.add(new SourceChange(
                        parts.get(i).file(), solution, task.placeholders().get(i)));
            }
        }
        return changes;
    }
}
