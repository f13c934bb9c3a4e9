package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.bench.process.ScratchDirectory;
import kvstore.cli.terminal.Suggestion;
import kvstore.cli.terminal.WordWrap;
import kvstore.lab.bugs.SourceTree;
import org.jspecify.annotations.Nullable;

/** The operations behind {@code kv learn} for one week's exercises. */
public final class Learning {
    private static final int COLUMNS = 80;

    private final Week week;
    private final Path root;
    private final Exercises exercises;

    private Learning(Week week, Path root, Exercises exercises) {
        this.week = week;
        this.root = root;
        this.exercises = exercises;
    }

    /**
     * Loads a week's exercises from the sources.
     *
     * @param root the repository root
     */
    public static Learning of(Week week, Path root) throws IOException {
        return new Learning(week, root, Exercises.of(week, root));
    }

    /**
     * The outcome of a check.
     *
     * @param compiled whether the code compiled, so that the tests could run
     * @param done whether everything requested is complete
     */
    public record Report(List<String> lines, boolean compiled, boolean done) {}

    /** The name of the first task or stage in a new copy. */
    public String first() {
        Task task = exercises.required(Track.MAIN).get(0);
        return task.stages().stream().findFirst().orElse(task).name();
    }

    /** Creates a working copy. Returns the lines to print. */
    public List<String> start(Path directory) throws IOException {
        new Starter(exercises, root).writeTo(directory);
        WorkingCopy copy = WorkingCopy.in(directory, week, root);
        List<Task> main = exercises.required(Track.MAIN);
        List<String> lines = new ArrayList<>();
        if (week.isProject()) {
            lines.add("The final project is in " + directory + ".");
        } else {
            lines.add(main.size() + " exercises of " + week + " are in " + directory + ", where README.md lists them.");
        }
        lines.addAll(List.of(openInEditor(directory), keepWithGit(directory), ""));
        if (week == Week.WEEK8) {
            CopyUpdate.open(exercises, directory, lines::add);
            lines.addAll(
                    1,
                    WhoseCode.lines(List.of(
                            WhoseCode.beforeWeek8(exercises, copy, lines::add).withoutDesign())));
        }
        lines.addAll(NextStep.lines(exercises, exercises.taskOrStage(first()), copy));
        return lines;
    }

    /** Creates a working copy in which the core classes have only their signatures. Returns the lines to print. */
    public List<String> startWithSignatures(Path directory) throws IOException {
        if (week.isProject()) {
            throw new IllegalArgumentException(
                    week + " is a project that you design, so it has no signatures; leave out --signatures");
        }
        new Starter(exercises, root, true).writeTo(directory);
        WorkingCopy copy = WorkingCopy.in(directory, week, root);
        List<String> lines = new ArrayList<>();
        lines.add(copy.state(exercises).unwrittenMethods(exercises.coreFiles()).size() + " methods of " + week
                + " are left to write, in these files:");
        exercises.coreFiles().forEach(file -> lines.add("  " + copy.shown(file)));
        lines.add(openInEditor(directory));
        lines.add(keepWithGit(directory));
        lines.add("");
        return lines;
    }

    private static String openInEditor(Path directory) {
        return "In your editor, open " + directory + ", not the repository, which has our solutions.";
    }

    private static String keepWithGit(Path directory) {
        return "To keep your work, add " + directory + " to Git and commit it.";
    }

    /** Adds a task's files to an existing working copy, or replaces its code with a stub. Returns the lines to print. */
    public List<String> start(String name, Path directory) throws IOException {
        Task task = exercises.named(name);
        List<String> lines = new ArrayList<>();
        boolean hadTrack =
                WorkingCopy.in(directory, week, root).state(exercises).hasTrack(task.track());
        WorkingCopy copy = CopyUpdate.open(exercises, directory, task.track(), lines::add);
        if (hadTrack || task.optional()) {
            lines.addAll(new SolutionInserter(exercises, copy).taken(task));
        }
        lines.add("");
        lines.addAll(NextStep.lines(exercises, task.parts().get(0), copy));
        return lines;
    }

    /** Returns the success message, naming the following task even if that is already done. */
    private List<String> done(Task task, WorkingCopy copy) throws IOException {
        List<Task> track = exercises.tasks(task.track()).stream()
                .flatMap(each -> each.parts().stream())
                .toList();
        List<Task> later =
                track.subList(track.indexOf(task.parts().get(0)) + task.parts().size(), track.size());
        List<String> lines = new ArrayList<>(List.of("Done."));
        if (exercises.finalTest(task.track()).isPresent()) {
            lines.add("A final test can still find mistakes: 'kv learn check " + week
                    + "' runs it once all exercises pass.");
        }
        Task exercise = exercises.named(task.exercise());
        boolean isWhole = task.parts().getLast().equals(exercise.parts().getLast());
        if (isWhole && isComparable(exercise, copy)) {
            lines.add("Compare yours with our solution: ./kv learn solution " + week + " " + exercise.name());
        }
        if (task.track() == Track.OWN && later.isEmpty()) {
            lines.addAll(ownDone(task, copy));
        }
        Optional<Task> next = later.stream().filter(each -> !each.optional()).findFirst();
        if (next.isPresent()) {
            lines.add("");
            lines.addAll(NextStep.lines(exercises, next.get(), copy));
        }
        return lines;
    }

    private boolean isComparable(Task exercise, WorkingCopy copy) throws IOException {
        return exercise.track() != Track.OWN && copy.state(exercises).of(exercise) == CopyState.State.OWN;
    }

    /** Returns the last lines after the main path, which say where the course continues. */
    private List<String> nextWeek(WorkingCopy copy) throws IOException {
        if (week == Week.WEEK10) {
            return List.of("", CourseStatus.ENDING);
        }
        Optional<Week> next = week.next();
        if (next.isEmpty()) {
            return List.of();
        }
        String command = WorkingCopy.exists(copy.sibling(next.get()), next.get()) ? "check " : "start ";
        return List.of("", "Next week: ./kv learn " + command + next.get());
    }

    private List<String> ownDone(Task task, WorkingCopy copy) throws IOException {
        if (!task.name().equals(task.exercise())) {
            return List.of("Now run all stages together: ./kv learn check " + week + " " + task.exercise());
        }
        Authorship.recordPass(copy, task);
        return OwnDesign.afterPassing(week, task);
    }

    private List<String> allDone(WorkingCopy copy) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(week.isProject() ? "The final project is done." : "All exercises of " + week + " are done.");
        lines.addAll(waysToRun());
        for (Task task : exercises.tasks(Track.MAIN).reversed()) {
            if (isComparable(task, copy)) {
                lines.add("Compare any exercise with our solution, such as: ./kv learn solution " + week + " "
                        + task.name());
                break;
            }
        }
        if (!copy.state(exercises).hasStarted(Track.OWN)) {
            exercises
                    .ownTask()
                    .ifPresent(task -> lines.add(
                            "Design it yourself, from an empty file: ./kv learn start " + week + " " + task.name()));
        }
        exercises.tasks(Track.MAIN).stream()
                .filter(Task::optional)
                .forEach(task -> lines.add("Optional: " + task.title() + " (" + task.place() + "): kv learn start "
                        + week + " " + task.name()));
        lines.addAll(nextWeek(copy));
        return lines;
    }

    private List<String> waysToRun() {
        if (!week.hasEngine()) {
            return week.hasProcesses() ? List.of("Run your code: ./kv learn run " + week + " --mine") : List.of();
        }
        return List.of("Run your engine: ./kv --mine -e " + week, "Cut its power:   ./kv crash-lab --mine -e " + week);
    }

    /**
     * Runs the tests of a working copy.
     *
     * @param name the task to test, or {@code null} for all
     * @param doing receives progress updates
     */
    public Report check(Path directory, @Nullable String name, ProgressListener doing)
            throws IOException, InterruptedException {
        Task asked = name == null ? null : exercises.taskOrStage(name);
        List<String> lines = new ArrayList<>();
        Track track = asked == null ? Track.MAIN : asked.track();
        WorkingCopy copy = CopyUpdate.open(exercises, directory, track, lines::add);
        lines.addAll(notes(copy));
        String fingerprint = copy.passRecord().fingerprint();
        Report report = checkTrack(copy, track, asked, lines, doing);
        if (asked == null) {
            copy.passRecord().write(fingerprint, report.done());
        }
        return report;
    }

    /** Starts to watch the sources that {@link #check} uses. Fails if the copy or the task does not exist. */
    public SourceWatcher watch(Path directory, @Nullable String name) throws IOException {
        if (name != null) {
            exercises.taskOrStage(name);
        }
        WorkingCopy copy = WorkingCopy.in(directory, week, root);
        List<Path> sources = new ArrayList<>(List.of(copy.module().resolve("src")));
        for (Week other : Week.values()) {
            if (other.compareTo(week) < 0) {
                sources.add(copy.sibling(other).resolve(other.module()).resolve("src/main"));
            }
        }
        return new SourceWatcher(sources);
    }

    /** @param lines the lines that are not printed yet; the track's report is appended */
    private Report checkTrack(
            WorkingCopy copy, Track track, @Nullable Task asked, List<String> lines, ProgressListener doing)
            throws IOException, InterruptedException {
        List<WhoseCode> weeks = WhoseCode.beneathTests(exercises, copy, track, lines::add);
        lines.addAll(WhoseCode.lines(weeks));
        EngineBuild earlier = new EngineBuild(exercises, copy, track, weeks);
        Check check = new Check(exercises, copy, track, earlier, doing);
        Check.Result result = asked == null ? check.all() : check.one(asked);
        if (!result.errors().isEmpty()) {
            lines.addAll(Compilation.report("The working copy does not compile, so no test was run:", result.errors()));
            return new Report(lines, false, false);
        }
        lines.addAll(new ProgressText(exercises, copy, result).lines());
        if (week.hasNodes()) {
            doing.report(List.copyOf(lines)); // the verdict must not wait for the simulator
            lines.clear();
            doing.now("simulating a cluster…");
            lines.addAll(new ClusterText(exercises, copy).lines(result));
        }
        boolean passed = result.progress().isComplete(exercises)
                && result.finalResult().map(Check.FinalResult::passed).orElse(true);
        if (!passed) {
            return new Report(lines, true, false);
        }
        lines.add("");
        List<CopyState.Stub> stubs = copy.state(exercises).unwrittenMethods(exercises.coreFiles());
        if (asked == null && !stubs.isEmpty()) {
            lines.add("The tests pass, but these methods are not written yet:");
            stubs.forEach(stub -> lines.add("  " + stub.name() + "  " + stub.place()));
            return new Report(lines, true, false);
        }
        lines.addAll(asked == null ? allDone(copy) : done(asked, copy));
        return new Report(lines, true, true);
    }

    private List<String> notes(WorkingCopy copy) throws IOException {
        List<String> notes = new ArrayList<>();
        for (String file : copy.tests().changed()) {
            notes.add("Note: " + file
                    + " differs from the repository's version: delete it, and the next check restores it.");
        }
        if (!copy.isSignaturesOnly()) {
            for (String file : copy.state(exercises).withoutMarkers()) {
                notes.add("Note: a marker '// exercise' or '// exercise ends' is missing in " + copy.shown(file)
                        + "; without it, 'kv learn solution --put' does not work there.");
            }
        }
        return notes;
    }

    /**
     * Runs the student's own tests against planted bugs.
     *
     * @param name the only bug to plant, or {@code null} for all bugs of the week
     * @param doing receives progress updates
     */
    public Report bugs(Path directory, @Nullable String name, ProgressListener doing)
            throws IOException, InterruptedException {
        List<HiddenBug> bugs = bugsNamed(name);
        List<String> lines = new ArrayList<>();
        Report report = hunt(CopyUpdate.open(exercises, directory, lines::add), bugs, doing);
        lines.addAll(report.lines());
        return new Report(lines, report.compiled(), report.done());
    }

    private Report hunt(WorkingCopy copy, List<HiddenBug> bugs, ProgressListener doing)
            throws IOException, InterruptedException {
        StudentTests own = new StudentTests(exercises.origins(), copy.module());
        if (own.classes().isEmpty()) {
            throw new IOException(
                    "there are no tests of yours in " + copy.module().resolve("src/test/java")
                            + "; write a class named …Test there, in a package of your own such as mine");
        }
        try (ScratchDirectory scratch = Compilation.scratch()) {
            BugHunt.Result result = new BugHunt(week, SourceTree.find(), own, scratch.path()).hunt(bugs, doing);
            if (!result.errors().isEmpty()) {
                return new Report(
                        Compilation.report("Your tests do not compile with our sources:", result.errors()),
                        false,
                        false);
            }
            boolean scored = !result.fates().isEmpty();
            BugHuntText text = new BugHuntText(result);
            return new Report(scored ? text.lines() : text.redOnSound(), true, scored);
        }
    }

    private List<HiddenBug> bugsNamed(@Nullable String name) {
        List<HiddenBug> bugs = HiddenBug.of(week);
        if (bugs.isEmpty()) {
            List<String> weeks = Week.names().stream()
                    .filter(other -> !HiddenBug.of(Week.named(other)).isEmpty())
                    .toList();
            throw new IllegalArgumentException(
                    week + " has no planted bugs; choose one of " + String.join(", ", weeks));
        }
        if (name == null) {
            return bugs;
        }
        List<String> names = bugs.stream().map(HiddenBug::name).toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException("there is no bug '" + name + "' in " + week + ", only "
                    + String.join(", ", names) + Suggestion.phrase(name, names));
        }
        return List.of(bugs.get(names.indexOf(name)));
    }

    /** Returns one of a task's hints, counted from 1, the chapter to read, and how to open the next. */
    public List<String> hint(String name, int number) {
        Task task = exercises.taskOrStage(name);
        int count = task.hints().general().size();
        if (number < 1 || number > count) {
            throw new IllegalArgumentException(
                    name + " has no hint " + number + ", only " + (count == 1 ? "hint 1" : "hints 1 to " + count));
        }
        String label = count == 1 ? "" : "Hint " + number + " of " + count + ". ";
        List<String> lines =
                new ArrayList<>(WordWrap.lines(label + task.hints().general().get(number - 1), "", COLUMNS));
        lines.add("");
        lines.add("Read: " + task.place());
        String command = "./kv learn hint " + week + " ";
        if (number < count) {
            lines.add("Next hint: " + command + name + " " + (number + 1));
        } else if (!task.stages().isEmpty()) {
            lines.add("Each stage has hints too: " + command
                    + task.stages().getFirst().name());
        }
        return lines;
    }

    /** Returns a task's reference solution. */
    public List<String> solution(String name) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Solution part : exercises.solution(withSolution(name))) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.add(exercises.origins().shown(part.file()) + ":" + part.line());
            lines.addAll(part.lines());
        }
        return lines;
    }

    private Task withSolution(String name) {
        Task task = exercises.named(name);
        if (task.track() == Track.OWN) {
            throw new IllegalArgumentException(name
                    + " has no solution, because you design it; the guided exercises of " + week + " show one design");
        }
        return task;
    }

    /** Inserts the reference solutions of the main path's unwritten exercises. Returns the lines to print. */
    public List<String> putAll(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        WorkingCopy copy = CopyUpdate.open(exercises, directory, lines::add);
        List<String> inserted = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        for (Task task : exercises.required(Track.MAIN)) {
            if (copy.state(exercises).of(task) != CopyState.State.STUB) {
                kept.add(task.name());
                continue;
            }
            lines.addAll(new SolutionInserter(exercises, copy).filled(task));
            inserted.add(task.name());
        }
        if (!inserted.isEmpty()) {
            lines.addAll(WordWrap.lines("Inserted our solutions: " + String.join(", ", inserted), "", COLUMNS));
        }
        if (!kept.isEmpty()) {
            lines.addAll(WordWrap.lines("Already written, and kept: " + String.join(", ", kept), "", COLUMNS));
        }
        return lines;
    }

    /** Inserts a task's reference solution into a working copy. Returns the lines to print. */
    public List<String> put(String name, Path directory) throws IOException {
        Task task = withSolution(name);
        List<String> lines = new ArrayList<>();
        WorkingCopy copy = CopyUpdate.open(exercises, directory, task.track(), lines::add);
        lines.addAll(new SolutionInserter(exercises, copy).of(task));
        return lines;
    }
}
