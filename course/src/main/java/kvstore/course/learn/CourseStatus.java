package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.cli.terminal.Failures;
import kvstore.cli.terminal.WordWrap;
import org.jspecify.annotations.Nullable;

/** The report of {@code kv learn status}: the progress of each week, whose code the latest builds on, and the next step. Nothing is compiled or written. */
public final class CourseStatus {
    /** What follows the last week of the main path. */
    static final String ENDING =
            "The main path ends here: export your store (docs/week10/finish.md). Weeks 11 and 12 are electives.";

    private static final int COLUMNS = 80;

    private final Path root;
    private final @Nullable Path parent;
    private final List<String> notes = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();
    private final Set<String> problems = new LinkedHashSet<>();

    private CourseStatus(Path root, @Nullable Path parent) {
        this.root = root;
        this.parent = parent;
    }

    /**
     * Returns the lines to print, for the copies as their next update will leave them. The next step is that of the latest started week.
     *
     * @param parent the directory that contains the copies, or {@code null} for the default location
     */
    public static List<String> of(Path root, @Nullable Path parent) throws IOException {
        if (parent != null && (!Files.isDirectory(parent) || Files.exists(parent.resolve(Checksums.FILE)))) {
            throw new IOException(parent
                    + " is not a directory of working copies; name the one that contains week1, week2 and so on");
        }
        return new CourseStatus(root, parent).lines();
    }

    /**
     * Where the student has stopped.
     *
     * @param task their own design, or {@code null} for the main path
     */
    public record Position(Week week, @Nullable String task) {}

    /**
     * Returns the position in the latest started week.
     *
     * @param only the directory of the only copy to consider, or {@code null} for the default location of each week
     */
    public static Position position(Path root, @Nullable Path only) throws IOException {
        for (Week week : List.of(Week.values()).reversed()) {
            Path directory = only == null ? DefaultLocation.find(week, Path.of(""), root) : only;
            if (WorkingCopy.exists(directory, week)) {
                Exercises exercises = Exercises.of(week, root);
                Optional<Task> own = designInProgress(exercises, CopyUpdate.preview(exercises, directory));
                return new Position(week, own.map(Task::name).orElse(null));
            }
        }
        throw new IOException("there is no working copy" + (only == null ? "" : " in " + only)
                + "; begin with 'kv learn start week1'");
    }

    /** Returns the own design if the copy has its files, unless the student is in the middle of the guided exercises. */
    private static Optional<Task> designInProgress(Exercises exercises, WorkingCopy copy) throws IOException {
        CopyState state = copy.state(exercises);
        boolean isGuided = state.hasStarted(Track.MAIN) && !copy.passRecord().isCurrent();
        return state.hasTrack(Track.OWN) && !isGuided ? exercises.ownTask() : Optional.empty();
    }

    private List<String> lines() throws IOException {
        List<String> next = List.of();
        Exercises latest = null;
        for (Week week : Week.values()) {
            if (WorkingCopy.exists(directory(week), week)) {
                try {
                    latest = Exercises.of(week, root);
                    next = addWeek(latest);
                } catch (IOException e) {
                    addRow(week, "needs your attention");
                    problems.add("Next: " + Failures.message(e));
                }
            } else {
                boolean isElective = !Week.ofOwnStore().contains(week);
                addRow(week, isElective ? "elective, not started" : "not started");
                next = next.isEmpty() && !isElective ? List.of("Next: " + command("start", week, "")) : next;
            }
        }
        List<String> lines = new ArrayList<>(notes);
        lines.addAll(rows);
        lines.add("");
        if (latest != null && problems.isEmpty()) {
            WorkingCopy copy = CopyUpdate.preview(latest, directory(latest.week()));
            lines.addAll(WhoseCode.lines(WhoseCode.beneathTests(latest, copy, Track.MAIN, note -> {})));
        }
        lines.addAll(problems);
        if (problems.isEmpty()) {
            lines.addAll(next.isEmpty() ? List.of(ENDING) : next);
        }
        return lines;
    }

    /** Adds the rows of a started week. Returns its next step, which is empty if the week has passed. */
    private List<String> addWeek(Exercises exercises) throws IOException {
        Week week = exercises.week();
        WorkingCopy copy = CopyUpdate.preview(exercises, directory(week));
        notePending(week, copy);
        List<Task> stubs = new ArrayList<>();
        List<String> ours = new ArrayList<>();
        boolean hasOwn = false;
        for (Task task : exercises.tasks()) {
            CopyState.State state = copy.state(exercises).of(task);
            hasOwn |= state == CopyState.State.OWN && copy.state(exercises).hasTrack(task.track());
            if (state == CopyState.State.STUB) {
                stubs.add(task);
            } else if (state == CopyState.State.REFERENCE && !task.optional()) {
                ours.add(task.name());
            }
        }
        Optional<Task> open =
                stubs.stream().filter(task -> task.track() == Track.MAIN).findFirst();
        boolean passed = copy.passRecord().isCurrent();
        String row =
                (week.isProject() ? "final project " : "") + count(exercises.required(Track.MAIN), stubs) + " written";
        if (open.isEmpty()) {
            row += passed ? ", passed" : ", to check";
        }
        Optional<OwnDesign> design = WhoseCode.named(exercises, copy).design();
        boolean passedOwn = design.isPresent()
                && WhoseCode.finished(exercises, copy).design().isPresent();
        if (passedOwn && !passed) {
            row = design.get().task().name() + " passed, which counts as the week; guided: " + row;
        } else if (design.isPresent()) {
            row += "; " + design.get().task().name() + (passedOwn ? " passed" : " begun");
        }
        if (!ours.isEmpty()) {
            row += "; ours: " + (hasOwn || open.isPresent() ? String.join(", ", ours) : "all");
        }
        addRow(week, row);
        if (passedOwn) {
            return List.of();
        }
        Optional<Task> own = designInProgress(exercises, copy);
        if (own.isPresent() && !passed) {
            return List.of("Next: " + command("check", week, " " + own.get().name()));
        }
        if (open.isEmpty()) {
            return passed ? List.of() : List.of("Next: " + command("check", week, ""));
        }
        List<String> next = new ArrayList<>(NextStep.lines(exercises, open.get(), copy));
        next.add("Then: " + command("check", week, " " + open.get().name()));
        return List.copyOf(next);
    }

    private void notePending(Week week, WorkingCopy copy) {
        List<String> pending = copy.files().pending();
        if (!pending.isEmpty()) {
            String files = pending.size() > FileUpdates.MAX_NAMED
                    ? pending.size() + " files"
                    : pending.stream()
                            .map(name -> name.substring(name.lastIndexOf('/') + 1))
                            .collect(Collectors.joining(", "));
            notes.add("Note: the next check of " + week + " will update " + files + ".");
        }
    }

    private static String count(List<Task> tasks, List<Task> stubs) {
        return tasks.stream().filter(task -> !stubs.contains(task)).count() + " of " + tasks.size();
    }

    private void addRow(Week week, String text) {
        String label = String.format(Locale.ROOT, "%-8s", week);
        List<String> wrapped = WordWrap.lines(text, " ".repeat(label.length()), COLUMNS);
        rows.add(label + wrapped.get(0).stripLeading());
        rows.addAll(wrapped.subList(1, wrapped.size()));
    }

    private String command(String verb, Week week, String task) {
        return "./kv learn " + verb + " " + week + task + (parent == null ? "" : " --into '" + directory(week) + "'");
    }

    private Path directory(Week week) {
        return parent == null ? DefaultLocation.find(week, Path.of(""), root) : parent.resolve(week.toString());
    }
}
