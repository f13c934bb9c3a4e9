package kvstore.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.DiskOperation;
import kvstore.io.sim.OperationText;
import kvstore.io.sim.SimulatedDisk;

/**
 * A step-by-step report of one crash state: the operations issued, which of them reached the disk, the files that the
 * engine found, its recovery operations, and the outcome.
 *
 * @param lines the report
 * @param finding the outcome
 */
public record Replay(List<String> lines, Finding finding) {
    private static final int OPERATIONS_SHOWN = 12;

    /**
     * Reproduces a crash state.
     *
     * @param state the state's name, as printed in a failure message
     * @throws IllegalArgumentException if the experiment has no such state
     */
    public static Replay of(Experiment experiment, String state) throws IOException {
        Recording recording = Recording.of(experiment);
        Recovery recovery = new Recovery(experiment);
        List<String> lines = new ArrayList<>();
        String[] parts = state.split(Recovery.THEN, -1);
        CrashState first = recording.history().state(parts[0]);
        lines.add("The scenario did " + recording.history().operations().size() + " operations and "
                + recording.commits().newest() + " commits.");
        printCrash(recording.history(), first, lines);
        Recovery.Crashed crashed = Recovery.Crashed.of(recording, first);
        for (int i = 1; i < parts.length; i++) {
            Recovery.Second second = recovery.openAndCommit(crashed);
            lines.add("The store was opened with the first " + second.reached()
                    + " of these commits, and made two more.");
            CrashState next = second.history().state(parts[i]);
            printCrash(second.history(), next, lines);
            crashed = recovery.crashAgain(second, next);
        }
        printDisk(crashed.disk(), lines);
        Finding finding = examine(recovery, crashed, first.operationCount());
        printRecovery(crashed.disk().history().operations(), lines);
        printEnd(crashed, finding, lines);
        return new Replay(List.copyOf(lines), finding);
    }

    private static Finding examine(Recovery recovery, Recovery.Crashed crashed, int operation) {
        try {
            int reached = recovery.open(crashed);
            Outcome outcome = Outcome.of(reached, crashed.bounds());
            return new Finding(crashed.name(), operation, outcome, reached, Optional.empty());
        } catch (BrokenPromise e) {
            return Recovery.violation(crashed, operation, e);
        }
    }

    private static void printCrash(DiskHistory history, CrashState state, List<String> lines) {
        int count = state.operationCount();
        List<DiskOperation> operations = history.operations();
        lines.add("Power was lost after operation " + count + ". What became of the operations:");
        int from = history.pendingAfter(count).stream().findFirst().orElse(count);
        int begin = Math.max(0, Math.min(from, count - OPERATIONS_SHOWN / 2));
        if (begin > 0) {
            lines.add("    all before " + begin + ": durable");
        }
        for (int i = begin; i < count; i++) {
            lines.add("    " + i + " " + OperationText.of(operations.get(i)) + ": "
                    + state.fateOf(i).orElse("durable"));
        }
    }

    private static void printDisk(SimulatedDisk disk, List<String> lines) throws IOException {
        Path directory = CrashScenario.DIRECTORY;
        if (!disk.isDirectory(directory)) {
            lines.add("The directory " + directory + " does not exist.");
            return;
        }
        lines.add("Files on the disk:");
        for (String name : disk.list(directory)) {
            lines.add("    " + name + ", " + disk.size(directory.resolve(name)) + " bytes");
        }
    }

    private static void printRecovery(List<DiskOperation> operations, List<String> lines) {
        lines.add("The engine opened and closed the store, with " + operations.size() + " operations:");
        for (DiskOperation operation : operations.subList(0, Math.min(operations.size(), OPERATIONS_SHOWN))) {
            lines.add("    " + OperationText.of(operation));
        }
        if (operations.size() > OPERATIONS_SHOWN) {
            lines.add("    and so on");
        }
    }

    private static void printEnd(Recovery.Crashed crashed, Finding finding, List<String> lines) {
        lines.add("Commits promised: " + crashed.bounds().atLeast() + ", begun: "
                + crashed.bounds().atMost() + ", found: "
                + (finding.reached() < 0 ? "no prefix of them" : Integer.toString(finding.reached())) + ".");
        lines.add(finding.outcome().title() + ": " + finding.outcome().meaning() + ".");
        finding.broken()
                .ifPresent(broken -> String.valueOf(broken.getMessage()).lines().forEach(lines::add));
    }
}
