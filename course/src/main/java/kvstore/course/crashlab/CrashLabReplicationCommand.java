package kvstore.course.crashlab;

import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Suggestion;
import kvstore.lab.replication.ReplicationLaboratory;
import kvstore.lab.replication.ReplicationLaboratory.Finding;
import kvstore.lab.replication.ReplicationMode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv crash-lab replication}. */
@Command(
        name = "replication",
        description = "Simulates failovers, and shows what each replication mode loses.",
        footer = {
            "",
            "Five replicas of a store run in memory. The leader is partitioned away, and a standby is"
                    + " promoted. The history of all client calls is then checked for linearizability. If the check"
                    + " fails, the shortest failing history is printed.",
            "Exit status 3 if a mode that should be safe fails the check."
        })
@Uses({})
final class CrashLabReplicationCommand extends Subcommand {
    private static final int MAX_RUNS = 10_000_000;

    @Option(
            names = "--mode",
            paramLabel = "NAME",
            completionCandidates = ModeNames.class,
            description = "Run only this mode: ${COMPLETION-CANDIDATES}.")
    @Nullable
    String mode;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the first run. Default 1.")
    long seed = 1;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Number of failovers to simulate for each mode. Default 1000. If N is 1, that run is shown.")
    int runs = 1_000;

    CrashLabReplicationCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        if (runs < 1 || runs > MAX_RUNS) {
            throw new IllegalArgumentException("--runs is a number from 1 to " + MAX_RUNS + ", not " + runs);
        }
        List<ReplicationMode> modes = mode == null ? List.of(ReplicationMode.values()) : List.of(named(mode));
        ReplicationLaboratory laboratory = new ReplicationLaboratory();
        boolean safeIsBroken = false;
        for (ReplicationMode each : modes) {
            if (!each.equals(modes.get(0))) {
                context.out().println("");
            }
            Optional<Finding> finding = search(laboratory, each);
            print(each, finding);
            if (finding.isEmpty() && runs == 1) {
                context.out().println("");
                printStory(laboratory.story(each, seed + 1));
            }
            safeIsBroken |= each.isSafe() && finding.isPresent();
        }
        return safeIsBroken ? ExitStatus.DAMAGED : ExitStatus.DONE;
    }

    private Optional<Finding> search(ReplicationLaboratory laboratory, ReplicationMode each) throws IOException {
        try (ProgressDisplay display = new ProgressDisplay(context, each.toString(), "runs")) {
            return laboratory.search(each, seed, runs, run -> display.of(run, runs));
        }
    }

    private void print(ReplicationMode each, Optional<Finding> finding) throws IOException {
        context.out().println(each + ": " + each.description());
        if (finding.isEmpty()) {
            context.out()
                    .println(String.format(Locale.ROOT, "  not broken in %,d %s", runs, runs == 1 ? "run" : "runs"));
            return;
        }
        Finding found = finding.get();
        context.out()
                .println(String.format(Locale.ROOT, "  broken in run %,d (seed %d)", found.run(), found.seed()))
                .println("");
        printStory(found.story());
        context.out()
                .println("")
                .println(context.flags().style().text(found.history().strip()));
    }

    private void printStory(List<String> story) throws IOException {
        for (String line : story) {
            context.out().println(context.flags().style().text(line));
        }
    }

    private static ReplicationMode named(String name) {
        List<String> names = Arrays.stream(ReplicationMode.values())
                .map(ReplicationMode::toString)
                .toList();
        return Arrays.stream(ReplicationMode.values())
                .filter(known -> known.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no way of replication '" + name + "', only "
                        + String.join(", ", names) + Suggestion.phrase(name, names)));
    }

    /** For help and completion. */
    static final class ModeNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(ReplicationMode.values())
                    .map(ReplicationMode::toString)
                    .iterator();
        }
    }
}
