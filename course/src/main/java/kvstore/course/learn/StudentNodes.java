package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kvstore.bench.process.ScratchDirectory;
import kvstore.cli.terminal.AtomicFile;
import kvstore.course.raft.ForkedSimulator;
import kvstore.debug.raft.BrokenNode;
import kvstore.lab.bugs.RaftBug;
import kvstore.raft.Rule;
import kvstore.raft.sim.BrokenNodeRuns;
import kvstore.raft.store.NodeFactory;
import kvstore.raft.trace.Findings;
import kvstore.raft.trace.RunTrace;
import kvstore.raft.trace.SequenceDiagram;
import kvstore.raft.trace.Simulator;

/** Runs the student's Raft nodes as a cluster in the simulator, in a JVM of their own. */
public final class StudentNodes implements Closeable {
    private static final String ROUND_TRIP = "n1 > n2\nn2 > n1\n";
    private static final String ELECTION = "n1 timeout\n" + ROUND_TRIP;

    /** The check that fails when a node throws. It is less instructive than the other checks. */
    private static final String EXCEPTION = "RUN";

    /** The number of seeds to run: enough to find nearly all planted bugs in a few seconds. */
    private static final int SEEDS = 1_500;

    private static final Duration SHRINK_TIMEOUT = Duration.ofSeconds(10);

    private static final String SAVED_RUN = "failure.run";
    private static final String REPLAY_TEST = "kvstore.raft.sim.LastRun#savedRunBreaksNoCheck";

    private final Exercises exercises;
    private final WorkingCopy copy;
    private final ScratchDirectory scratch;
    private final ForkedSimulator simulator;

    private StudentNodes(Exercises exercises, WorkingCopy copy, ScratchDirectory scratch, Path classes)
            throws IOException {
        this.exercises = exercises;
        this.copy = copy;
        this.scratch = scratch;
        this.simulator = new ForkedSimulator(classes);
    }

    /**
     * Compiles the nodes of a working copy for the search for a mistake. Unsolved exercises get the reference solution,
     * except for the improvements, which would add messages that the student does not know yet.
     */
    static StudentNodes of(Exercises exercises, WorkingCopy copy) throws IOException {
        return of(exercises, copy, BasicNodes::omits, Optional.empty());
    }

    /** Compiles the node of the debugging exercise. */
    static StudentNodes ofBrokenNode(Exercises exercises, WorkingCopy copy) throws IOException {
        return of(exercises, copy, BasicNodes::omits, Optional.of(BrokenNode.Factory.class.getName()));
    }

    /**
     * Compiles a copy's nodes, and starts their JVM.
     *
     * @param kept the tasks whose placeholders stay; other unsolved tasks of the guided node get the reference solution
     * @param factory the {@link NodeFactory} class that replaces the guided node
     */
    private static StudentNodes of(
            Exercises exercises, WorkingCopy copy, Predicate<Task> kept, Optional<String> factory) throws IOException {
        ScratchDirectory scratch = Compilation.scratch();
        try {
            Week week = exercises.week();
            for (String file : Exercises.sources(copy.module(), "src")) {
                Path to = scratch.path().resolve(week.module()).resolve(file);
                Files.createDirectories(to.getParent());
                Files.copy(copy.module().resolve(file), to);
            }
            Files.copy(
                    copy.module().resolve(Checksums.POM),
                    scratch.path().resolve(week.module()).resolve(Checksums.POM));
            WorkingCopy complete = WorkingCopy.in(scratch.path(), week, exercises.root());
            List<String> tests = new ArrayList<>(exercises.finalTests());
            for (Task task : exercises.tasks()) {
                if (task.track() == Track.OWN) {
                    tests.addAll(factory.filter(Track::isOwn).isPresent() ? task.tests() : List.of());
                    continue;
                }
                tests.addAll(task.tests());
                if (!task.isDebugging()
                        && !kept.test(task)
                        && complete.state(exercises).isOpen(task)) {
                    new SolutionInserter(exercises, complete).of(task);
                }
            }
            Path classes = scratch.path().resolve("classes");
            if (!complete.build().compile(tests, List.of(), classes).isEmpty()) {
                throw new IOException("the nodes in " + copy.shown(week.module()) + " do not compile; 'kv learn check "
                        + week + "' says why");
            }
            if (factory.isPresent()) {
                Path services = Files.createDirectories(classes.resolve("META-INF/services"));
                Files.writeString(services.resolve(NodeFactory.class.getName()), factory.get());
            }
            return new StudentNodes(exercises, copy, scratch, classes);
        } catch (IOException | RuntimeException e) {
            scratch.close();
            throw e;
        }
    }

    /** Returns the default working copy of week 7 or 8, whichever was modified last. */
    static Path latestCopy(Path root) throws IOException {
        Path seventh = DefaultLocation.of(Week.WEEK7, Path.of(""), root);
        Path eighth = DefaultLocation.of(Week.WEEK8, Path.of(""), root);
        return changed(eighth).compareTo(changed(seventh)) > 0 ? eighth : seventh;
    }

    /**
     * Compiles the nodes of the working copy of week 7 or 8 in a directory. Its placeholders stay. A node from an empty file replaces the guided one.
     *
     * @param root the repository root
     */
    public static StudentNodes in(Path directory, Path root, Consumer<String> notes) throws IOException {
        Exercises exercises = Exercises.of(weekOf(directory), root);
        WorkingCopy copy = CopyUpdate.open(exercises, directory, notes);
        WhoseCode code = WhoseCode.named(exercises, copy);
        Optional<OwnDesign> own = code.design();
        if (own.isPresent()) {
            WhoseCode.lines(List.of(code)).forEach(notes);
        }
        return of(exercises, copy, task -> !task.placeholders().isEmpty(), own.map(OwnDesign::provider));
    }

    /** Returns whether a copy is of week 7 or of week 8. */
    static Week weekOf(Path copy) throws IOException {
        return MavenFiles.isProjectOf(Week.WEEK8, copy) ? Week.WEEK8 : Week.WEEK7;
    }

    /** Returns the last modification time of a copy's sources, or the epoch if the copy does not exist. */
    private static FileTime changed(Path copy) throws IOException {
        FileTime latest = FileTime.fromMillis(0);
        for (String file : Exercises.sources(copy.resolve(Week.WEEK7.module()), "src/main/java")) {
            FileTime time =
                    Files.getLastModifiedTime(copy.resolve(Week.WEEK7.module()).resolve(file));
            latest = time.compareTo(latest) > 0 ? time : latest;
        }
        return latest;
    }

    /** Returns the simulator, which is valid until {@link #close}. */
    public Simulator simulator() {
        return simulator;
    }

    /** Formats the end of what the nodes printed in the simulator's latest call. Empty if they printed nothing. */
    public List<String> printed() {
        List<String> lines = new ArrayList<>(FailureText.output(String.join("\n", simulator.printed())));
        if (!lines.isEmpty()) {
            lines.addAll(0, List.of("", "Last printed by your nodes:"));
        }
        return lines;
    }

    /** Saves a failing run in the copy, where its replay test finds it. Returns the lines that say how to use it. */
    public List<String> save(RunTrace trace) throws IOException {
        AtomicFile.install(copy.file(SAVED_RUN), trace.run().getBytes(UTF_8));
        List<String> lines = new ArrayList<>(List.of(
                "",
                "The run is saved in " + copy.shown(SAVED_RUN) + ".",
                "  view   ./" + ClusterText.command(copy) + " '" + copy.shown(SAVED_RUN) + "' --html failure.html"));
        if (trace.run().contains("\nclass ") || !hasThrowingStub()) { // another class does not use the guided node
            copy.tests().placeOf(REPLAY_TEST).ifPresent(place -> lines.add("  debug  " + place));
        }
        return lines;
    }

    /** The simulator replaces such a stub with the reference solution, but the copy's replay test would stop at it. */
    private boolean hasThrowingStub() throws IOException {
        for (Task task : exercises.tasks(Track.MAIN)) {
            boolean isInNode = exercises.files(task).stream().anyMatch(file -> file.matches(".*/kvstore/raft/[^/]+"));
            if (isInNode
                    && task.placeholders().isEmpty()
                    && copy.state(exercises).isOpen(task)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        simulator.close();
        scratch.close();
    }

    /** An election without faults. */
    RunTrace election() {
        RunTrace trace = simulator.replay(ELECTION).trace().orElseThrow();
        boolean isElected = trace.frames()
                .get(trace.frames().size() - 1)
                .nodes()
                .get(0)
                .role()
                .equals("leader");
        return isElected
                ? trace
                : simulator.replay(ELECTION + ROUND_TRIP).trace().orElseThrow(); // after a pre-vote
    }

    /**
     * Finds a short run in which these nodes fail. Tries the recorded runs first, starting with those for {@code rule},
     * and then random seeds.
     *
     * @param rule the rule that a failing test reported as violated
     */
    Optional<Findings> shortestFailure(Rule rule) {
        List<RaftBug> known = new ArrayList<>(RaftBug.all());
        known.sort(Comparator.comparing((RaftBug bug) -> bug.rule() != rule.number())
                .thenComparingLong(bug -> bug.run().lines().count()));
        List<Findings> failures = known.stream()
                .map(bug -> simulator.replay(bug.run()))
                .filter(findings -> findings.found().isPresent())
                .toList();
        return failures.stream()
                .filter(failure -> !failure.found().orElseThrow().check().equals(EXCEPTION))
                .findFirst()
                .or(() -> search(known.get(0).profile()))
                .or(() -> failures.stream().findFirst());
    }

    /** Returns the run in which the node of the debugging exercise fails: the reported one, or else a random one. */
    Optional<Findings> brokenNodeFailure() {
        return Optional.of(simulator.replay(BrokenNodeRuns.REPORTED))
                .filter(findings -> findings.found().isPresent())
                .or(() -> search(BrokenNodeRuns.PROFILE));
    }

    /** Searches the random runs of all profiles for one in which these nodes fail. */
    Optional<Findings> randomFailure() {
        return search("");
    }

    private Optional<Findings> search(String profile) {
        return Optional.of(simulator.search(profile, 1, SEEDS, new TimeBudget(SHRINK_TIMEOUT, System::nanoTime)))
                .filter(findings -> findings.found().isPresent());
    }

    /** Renders a run as text. */
    static List<String> drawn(RunTrace trace) {
        return SequenceDiagram.of(trace, false).lines().toList();
    }
}
