package kvstore.course.learn;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Generates the README of a working copy. */
final class Readme {
    private Readme() {}

    static String of(Exercises exercises, Path directory, boolean signaturesOnly) {
        Week week = exercises.week();
        List<String> lines = new ArrayList<>(List.of(
                "# Exercises of " + week,
                "",
                introduction(week, signaturesOnly) + sharedModuleNote(week),
                "",
                "Open this directory in your editor, as a Maven project; the repository's root has our solutions instead of your code.",
                "After a failing check, debug the test `LastFailure`.",
                "",
                "Commit this directory to Git, including its hidden files, which updates need.",
                "",
                "In the directory of the repository:",
                "",
                "```sh",
                "./kv learn check " + week + "           # your progress, and the next exercise",
                "./kv learn check " + week + " TASK      # only the tests of one exercise, which is faster",
                "./kv learn hint " + week + " TASK       # a hint; add 2 or 3 for the next ones",
                "./kv learn solution " + week + " TASK   # the reference solution",
                "./kv learn status                # your progress in all weeks",
                "```",
                "",
                "Add `--into DIR` if this is not `learn/" + week + "`. In this directory `"
                        + MavenFiles.command(System.getenv("PATH"), directory, exercises.root())
                        + " test -Dtest=CLASS` runs one test class.",
                ""));
        lines.addAll(table(exercises.tasks(Track.MAIN)));
        if (week.hasProcesses()) {
            lines.addAll(List.of("", "`./kv learn run " + week + " --mine` runs your code."));
        } else if (week.hasEngine()) {
            lines.addAll(List.of("", "`./kv --mine` runs your engine."));
        }
        exercises
                .ownTask()
                .ifPresent(task -> lines.addAll(List.of(
                        "",
                        "Afterwards, design it yourself from an empty file: `./kv learn start " + week + " "
                                + task.name() + "`.")));
        lines.addAll(List.of("", "## Hints", "", "Try first. Then open the hint that you need."));
        for (Task task : exercises.tasks()) {
            lines.addAll(foldedHints(task));
            task.stages().stream()
                    .filter(stage ->
                            !stage.hints().general().equals(task.hints().general()))
                    .forEach(stage -> lines.addAll(foldedHints(stage)));
        }
        return String.join("\n", lines) + "\n";
    }

    private static List<String> foldedHints(Task task) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < task.hints().general().size(); i++) {
            String number = task.hints().general().size() == 1 ? "" : ", hint " + (i + 1);
            String summary = "<details><summary><code>" + task.name() + "</code>" + number + "</summary>";
            lines.addAll(List.of("", summary, "", task.hints().general().get(i), "", "</details>"));
        }
        return lines;
    }

    /** Converts the README of an ordinary copy to that of a copy made with {@code --signatures}. Both texts are raw. */
    static String withSignatures(Week week, String readme) {
        return readme.replace(Baseline.encode(introduction(week, false)), introduction(week, true));
    }

    private static List<String> table(List<Task> tasks) {
        List<String> lines = new ArrayList<>(List.of("| | task | what | where to read |", "|---|---|---|---|"));
        int number = 1;
        for (Task task : tasks) {
            lines.add("| " + number++ + " | `" + task.name() + "` | " + task.title() + " | " + task.place() + " |");
        }
        return lines;
    }

    /** Returns a paragraph about the other week's solutions, or an empty string if no other week uses the module. */
    private static String sharedModuleNote(Week week) {
        return Week.names().stream()
                .filter(other -> !other.equals(week.toString()) && week.sharesModuleWith(other))
                .map(other -> "\n\nThis copy contains the solutions of " + other
                        + ", because the module does not run without them.\nThey are marked `// exercise " + other
                        + "/…`; skip them if you have not done that week yet.")
                .collect(Collectors.joining());
    }

    private static String introduction(Week week, boolean signaturesOnly) {
        return "This is the module `" + week.module()
                + (signaturesOnly
                        ? "` with only the signatures of its core classes.\nWrite every method that throws `UnsupportedOperationException`."
                        : "` without the code of the exercises. Write your code between\n`// exercise " + week
                                + "/…` and `// exercise ends`, and keep these two lines.");
    }
}
