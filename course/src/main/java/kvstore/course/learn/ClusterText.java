package kvstore.course.learn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.course.raft.ForkedSimulator.NodesFailedException;
import kvstore.raft.Rule;
import kvstore.raft.trace.Findings;
import kvstore.raft.trace.FoundViolation;
import kvstore.raft.trace.RunTrace;

/** Draws a simulated run of the student's Raft nodes: their first election, or a failure caused by a mistake. */
final class ClusterText {
    /** The exercise after which nodes can elect a leader. */
    private static final String ELECTION = "lead";

    /** The command that simulates the nodes of the default working copy. Failure messages of tests may suggest it. */
    static final String OWN_NODES = "kv raft --mine";

    private final Exercises exercises;
    private final WorkingCopy copy;

    ClusterText(Exercises exercises, WorkingCopy copy) {
        this.exercises = exercises;
        this.copy = copy;
    }

    /** Returns the command that simulates the nodes of this very copy. */
    static String command(WorkingCopy copy) {
        return OWN_NODES + " --into '" + copy.named() + "'";
    }

    List<String> lines(Check.Result result) throws IOException {
        if (result.finalResult().isPresent()) {
            Optional<TestResult> failure =
                    result.finalResult().get().failure().filter(verdict -> !verdict.isInconclusive());
            boolean isMistake = failure.isPresent() && !failure.get().text().contains(Task.NOT_DONE);
            return isMistake
                    ? simulated(StudentNodes.of(exercises, copy), nodes -> failure(nodes, nodes.randomFailure()))
                    : List.of();
        }
        Progress progress = result.progress();
        Optional<Task> next = progress.next();
        if (next.filter(task -> task.isDebugging() && !progress.isUndecided(task))
                .isPresent()) {
            return simulated(
                    StudentNodes.ofBrokenNode(exercises, copy), nodes -> failure(nodes, nodes.brokenNodeFailure()));
        }
        if (next.isPresent()) {
            String test = progress.firstBroken(next.get()).orElseThrow();
            Optional<Rule> rule = copy.tests().ruleOf(test);
            boolean begun = !progress.failure(test).contains(Task.NOT_DONE)
                    && !copy.state(exercises).isUnchanged(next.get());
            return begun && !progress.isUndecided(next.get()) && rule.isPresent()
                    ? simulated(
                            StudentNodes.of(exercises, copy),
                            nodes -> failure(nodes, nodes.shortestFailure(rule.get())))
                    : List.of();
        }
        boolean elects = progress.tasks().stream()
                        .allMatch(task -> task.exercise().equals(ELECTION))
                && progress.tasks().stream().anyMatch(task -> task.name().equals(ELECTION + "/count"));
        return elects
                ? simulated(
                        StudentNodes.of(exercises, copy),
                        nodes -> drawn("Your nodes elect a leader:", nodes.election()))
                : List.of();
    }

    private interface Simulation {
        List<String> describe(StudentNodes nodes) throws IOException;
    }

    /** The tests have given the verdict, so nodes that end their JVM only lose their diagram. */
    private static List<String> simulated(StudentNodes nodes, Simulation simulation) throws IOException {
        try (nodes) {
            return simulation.describe(nodes);
        } catch (NodesFailedException e) {
            return FailureText.lines("No cluster is drawn: " + e.getMessage(), "", Integer.MAX_VALUE);
        }
    }

    private static List<String> failure(StudentNodes nodes, Optional<Findings> findings) throws IOException {
        if (findings.isEmpty()) {
            return List.of();
        }
        FoundViolation found = findings.get().found().orElseThrow();
        RunTrace trace = findings.get().trace().orElseThrow();
        List<String> lines = drawn("A simulated cluster of your nodes fails in this run:", trace);
        lines.addAll(violation(found.check(), found.text()));
        lines.addAll(nodes.save(trace));
        return lines;
    }

    /** Formats a violated invariant. Its text may have several lines, such as the history of a stale read. */
    static List<String> violation(String check, String text) {
        return FailureText.lines(check + " broken: " + text, "", Integer.MAX_VALUE);
    }

    private static List<String> drawn(String title, RunTrace trace) {
        List<String> lines = new ArrayList<>(List.of("", title, ""));
        lines.addAll(StudentNodes.drawn(trace));
        return lines;
    }
}
