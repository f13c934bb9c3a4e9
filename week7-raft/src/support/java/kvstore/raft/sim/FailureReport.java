package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kvstore.raft.sim.Replayer.Played;
import kvstore.raft.trace.RunTrace;
import kvstore.raft.trace.RunTrace.Frame;
import kvstore.raft.trace.SequenceDiagram;

/** The message of a failed {@link Scenario}: the verdict, a diagram of the run, and the nodes' final state. */
final class FailureReport {
    private static final int MAX_ROWS = 36;

    /** How much of a vain wait is drawn. The nodes usually repeat themselves after that. */
    private static final int ROWS_OF_A_WAIT = 18;

    /** Leaves a test enough of its time limit to report the smallest run so far. */
    private static final long SHRINK_NANOS = TimeUnit.SECONDS.toNanos(4);

    private FailureReport() {}

    static String ofSeed(Played played, long seed, Profile profile) {
        return ofCheck(played) + "Replay: ./kv raft --mine --seed " + seed + " --profile "
                + profile.name().toLowerCase(Locale.ROOT);
    }

    /** Shrinks a run that has failed one of the simulator's checks. */
    static String ofCheck(Played played) {
        long start = System.nanoTime();
        Shrinker shrinker = new Shrinker(played, () -> System.nanoTime() - start > SHRINK_NANOS);
        shrinker.shrink();
        Failure failure = shrinker.smallest().failure().orElseThrow();
        RunTrace trace = TraceRecorder.trace(shrinker.smallest());
        return failure.check() + " broken: " + failure.text() + "\nExpected: "
                + failure.check().sentence() + ".\n" + drawn(trace, trace.frames());
    }

    /**
     * Draws a run in which an outcome is missing. Such a run cannot be shrunk, because the empty run lacks the outcome
     * too. Instead, steps that change no node are left out, except for the messages of the wait.
     *
     * @param waitStart the number of steps before the scenario began to wait for the outcome
     */
    static String ofExpectation(String expectation, Run run, int waitStart) {
        int firstOfWait = TraceRecorder.trace(new Run(run.setup(), run.steps().subList(0, waitStart)), false)
                .frames()
                .size();
        RunTrace trace = TraceRecorder.trace(run, true);
        List<Frame> frames = trace.frames();
        List<Frame> shown = new ArrayList<>(frames.subList(0, 1));
        int waitRows = 0;
        for (int i = 1; i < frames.size() && waitRows < ROWS_OF_A_WAIT; i++) {
            Frame frame = frames.get(i);
            boolean isRoutine = frame.from().isEmpty() ? frame.step().contains(" tick") : i < firstOfWait;
            if (!isRoutine || !frame.nodes().equals(frames.get(i - 1).nodes())) {
                shown.add(frame);
                waitRows += i < firstOfWait ? 0 : 1;
            }
        }
        return expectation + ".\nThe diagram omits most steps that change no node, and the rest of a long wait.\n"
                + drawn(trace, shown);
    }

    private static String drawn(RunTrace trace, List<Frame> frames) {
        int omitted = Math.max(0, frames.size() - 1 - MAX_ROWS);
        RunTrace end = new RunTrace(trace.run(), trace.nodes(), frames.subList(omitted, frames.size()));
        return (omitted == 0 ? "" : "After " + omitted + " earlier steps:\n") + "\n" + SequenceDiagram.of(end, false)
                + trace.frames().get(trace.frames().size() - 1).nodes().stream()
                        .map(FailureReport::finalState)
                        .collect(Collectors.joining());
    }

    private static String finalState(RunTrace.Node node) {
        String log = node.log().stream()
                .skip(Math.max(0, node.log().size() - 4))
                .map(box -> box.index() + ": t" + box.term() + (box.text().isEmpty() ? "" : " " + box.text()))
                .collect(Collectors.joining(", ", node.log().size() > 4 ? "[…, " : "[", "]"));
        return "At the end, " + node.name() + ": " + node.role() + ", term " + node.term() + ", applied "
                + node.commit() + ", log " + log + "\n";
    }
}
