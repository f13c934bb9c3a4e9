package kvstore.course.raft.command;

import static kvstore.cli.command.FlagGroup.MINE;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import kvstore.cli.terminal.Suggestion;
import kvstore.course.learn.BasicNodes;
import kvstore.course.learn.StudentCode;
import kvstore.course.learn.StudentNodes;
import kvstore.course.learn.command.WeekArguments;
import kvstore.course.page.ReportFile;
import kvstore.course.raft.ForkedSimulator.NodesFailedException;
import kvstore.course.raft.RunPage;
import kvstore.lab.bugs.BugInjector;
import kvstore.lab.bugs.RaftBug;
import kvstore.lab.bugs.SourceChange;
import kvstore.lab.bugs.SourceTree;
import kvstore.raft.Rule;
import kvstore.raft.sim.SeedSimulator;
import kvstore.raft.trace.Findings;
import kvstore.raft.trace.FoundViolation;
import kvstore.raft.trace.RunTrace;
import kvstore.raft.trace.SequenceDiagram;
import kvstore.raft.trace.Simulator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv raft}. */
@Command(
        name = "raft",
        description = "Simulates Raft clusters with faults, and draws the run in which a check fails.",
        footer = {
            "",
            "Everything happens in memory; --data is not used. The same seed gives the same run. Exit status 3 if a check fails.",
            "",
            "'kv raft start' runs three such nodes as processes, with their logs on the disk."
        })
@Uses(value = MINE, connect = Connect.NEVER)
public final class RaftCommand extends Subcommand {
    private static final int SEEDS = 1000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Option(names = "--seed", paramLabel = "N", description = "The first seed. Without --seeds, the only one.")
    @Nullable
    Long seed;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of seeds. Default 1000.")
    @Nullable
    Integer seeds;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            completionCandidates = ProfileNames.class,
            description = "The focus of the runs: ${COMPLETION-CANDIDATES}. Default: all of them in turn.")
    @Nullable
    String profile;

    @Option(
            names = "--bug",
            paramLabel = "NAME",
            completionCandidates = BugNames.class,
            description =
                    "Plant this bug in the nodes, and show a run that it breaks. With --seed or --seeds: search for one. "
                            + "The bugs: ${COMPLETION-CANDIDATES}.")
    @Nullable
    String bug;

    @Option(
            names = "--basic",
            description = "Run the nodes without pre-votes, leader stickiness, the quorum check and pipelining.")
    boolean basic;

    @Option(
            names = "--into",
            paramLabel = "DIR",
            description = "With --mine, which runs the nodes of your exercises: the working copy."
                    + " Default: learn/week7 or learn/week8, whichever was changed last.")
    @Nullable
    Path into;

    @Option(names = "--html", paramLabel = "FILE.html", description = "Write the run to this file, as a page.")
    @Nullable
    Path html;

    @Option(names = "--replace", description = "Overwrite an existing file.")
    boolean replace;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE.run",
            description = "Replay this run instead of generating a random one.")
    @Nullable
    Path file;

    RaftCommand(CommandContext context) {
        super(context);
    }

    public static CommandLine with(CommandContext context) {
        return new CommandLine(new RaftCommand(context))
                .addSubcommand("start", new RaftStartCommand(context))
                .addSubcommand("status", new RaftStatusCommand(context))
                .addSubcommand("kill", new RaftKillCommand(context))
                .addSubcommand("stop", new RaftStopCommand(context))
                .addSubcommand("node", new RaftNodeCommand(context));
    }

    @Override
    public Integer call() throws IOException {
        if (file != null && (seed != null || seeds != null || profile != null)) {
            throw new IllegalArgumentException("a file has one run already; leave out --seed, --seeds and --profile");
        }
        if (context.flags().mine && bug != null) {
            throw new IllegalArgumentException("--mine runs your own nodes, without a planted bug; leave out --bug");
        }
        if (context.flags().mine && basic) {
            throw new IllegalArgumentException("--mine runs your own nodes as they are; leave out --basic");
        }
        if (into != null && !context.flags().mine) {
            throw new IllegalArgumentException(
                    "--into selects the working copy for --mine; add --mine, or leave out --into");
        }
        if (seeds != null && seeds < 1) {
            throw new IllegalArgumentException("--seeds is a number from 1 on, not " + seeds);
        }
        if (html != null) {
            new ReportFile("--html", html).check(".html", replace);
        }
        RaftBug planted = bug == null ? null : bugNamed(bug);
        Simulator simulator = new SeedSimulator();
        String chosen = chosenProfile(simulator, planted);
        if (planted != null) {
            SourceTree sources = SourceTree.find();
            print(planted.name() + ": " + planted.what());
            print("breaks " + List.of(Rule.values()).get(planted.rule() - 1));
            print("");
            print(new BugInjector(sources).diff(planted));
            print("");
        }
        if (planted != null || basic) {
            simulator = changedNodes(planted);
        }
        if (context.flags().mine) {
            return simulateMine(chosen);
        }
        if (file == null && planted != null && !basic && seed == null && seeds == null && profile == null) {
            return status(show(simulator, simulator.replay(planted.run()), ""));
        }
        return status(simulate(simulator, chosen));
    }

    private static int status(Findings findings) {
        return findings.found().isPresent() ? ExitStatus.DAMAGED : ExitStatus.DONE;
    }

    private Findings simulate(Simulator simulator, String chosen) throws IOException {
        return file == null
                ? search(simulator, chosen)
                : show(simulator, simulator.replay(Files.readString(file, StandardCharsets.UTF_8)), "");
    }

    private int simulateMine(String chosen) throws IOException {
        Path copy = into == null ? new StudentCode(context.environment()).raftCopy() : into;
        try (StudentNodes nodes = StudentNodes.in(copy, WeekArguments.root(), context::note)) {
            try {
                Findings findings = simulate(nodes.simulator(), chosen);
                print(html == null ? nodes.printed() : List.of()); // for a page, variants of the run were played last
                if (findings.found().isPresent()) {
                    print(nodes.save(findings.trace().orElseThrow()));
                }
                return status(findings);
            } catch (NodesFailedException e) {
                print(("RUN broken: " + e.getMessage()).lines().toList());
                print(nodes.printed());
                return ExitStatus.DAMAGED;
            }
        }
    }

    private Simulator changedNodes(@Nullable RaftBug planted) throws IOException {
        List<SourceChange> changes = new ArrayList<>(planted == null ? List.of() : planted.changes());
        if (basic) {
            changes.addAll(BasicNodes.changes(WeekArguments.root()));
        }
        return RaftBug.simulator(SourceTree.find(), planted == null ? "basic" : planted.name(), changes);
    }

    private String chosenProfile(Simulator simulator, @Nullable RaftBug planted) {
        if (profile == null) {
            return planted == null ? "" : planted.profile();
        }
        List<String> names = simulator.profiles();
        if (!names.contains(profile)) {
            throw new IllegalArgumentException("there is no profile '" + profile + "', only " + String.join(", ", names)
                    + Suggestion.phrase(profile, names));
        }
        return profile;
    }

    private static RaftBug bugNamed(String name) {
        List<RaftBug> all = RaftBug.all();
        List<String> names = all.stream().map(RaftBug::name).toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException("there is no bug '" + name + "' for Raft; 'kv raft --help' lists them"
                    + Suggestion.phrase(name, names));
        }
        return all.get(names.indexOf(name));
    }

    private Findings search(Simulator simulator, String chosen) throws IOException {
        long first = seed == null ? 1 : seed;
        int count = seeds != null ? seeds : seed != null ? 1 : SEEDS;
        long start = System.nanoTime();
        long[] shrinkingSince = new long[1];
        Findings findings = simulator.search(chosen, first, count, () -> {
            shrinkingSince[0] = shrinkingSince[0] == 0 ? System.nanoTime() : shrinkingSince[0];
            return System.nanoTime() - shrinkingSince[0] > TIMEOUT.toNanos();
        });
        long end = shrinkingSince[0] == 0 ? System.nanoTime() : shrinkingSince[0];
        double seconds = Math.max(0.001, (end - start) / 1e9);
        print(String.format(
                Locale.ROOT,
                "%,d %s and %,d steps in %.1f s: %,.0f seeds and %,.0f steps a second",
                findings.runs(),
                findings.runs() == 1 ? "seed" : "seeds",
                findings.steps(),
                seconds,
                findings.runs() / seconds,
                findings.steps() / seconds));
        print(String.format(
                Locale.ROOT,
                "%,d leaders, %,d crashes, %,d snapshots installed, %,d changes of members applied",
                findings.leaders(),
                findings.crashes(),
                findings.snapshots(),
                findings.changes()));
        // Only state.applies reports a rule, and students need not call it.
        String rules = findings.rulesDecided() + " of " + findings.rules().size() + " rules have decided something; ";
        print((context.flags().mine ? "" : rules) + "checksum " + Long.toHexString(findings.checksum()));
        String again = findings.found().map(this::again).orElse("");
        return show(simulator, findings, again);
    }

    private String again(FoundViolation found) {
        return "kv raft --seed " + found.seed() + " --profile " + found.profile() + chosenNodes();
    }

    private String chosenNodes() {
        if (context.flags().mine) {
            return into == null ? " --mine" : " --mine --into '" + into + "'";
        }
        return (basic ? " --basic" : "") + (bug != null ? " --bug " + bug : "");
    }

    /** @param again the command that reproduces a search result; empty when replaying a recorded run */
    private Findings show(Simulator simulator, Findings findings, String again) throws IOException {
        String verdict = findings.found().map(RaftCommand::verdict).orElse("no check failed");
        StringBuilder text = new StringBuilder(verdict).append('\n');
        if (!again.isEmpty()) {
            FoundViolation found = findings.found().orElseThrow();
            text.append(String.format(
                    Locale.ROOT,
                    "seed %d: %d steps, %d after shrinking%s; again: %s%n",
                    found.seed(),
                    found.stepsBefore(),
                    found.stepsAfter(),
                    found.shrunk() ? "" : ", which took too long to finish",
                    again));
        }
        if (findings.trace().isPresent()) {
            RunTrace trace = findings.trace().get();
            text.append('\n').append(SequenceDiagram.of(trace, context.flags().style() == Style.PLAIN));
        }
        findings.found()
                .ifPresent(found -> found.text()
                        .lines()
                        .skip(1)
                        .forEach(line -> text.append(line).append('\n')));
        if (!again.isEmpty() && !context.flags().mine) { // the run of the student's nodes is saved instead
            text.append("\nThe same as a file:\n\n")
                    .append(findings.trace().orElseThrow().run());
        }
        print(text.toString().lines().toList());
        if (html != null) {
            write(new ReportFile("--html", html), simulator, findings, verdict, text.toString());
        }
        return findings;
    }

    private static String verdict(FoundViolation found) {
        return found.check() + " broken in step " + found.stepsAfter() + ": "
                + found.text().lines().findFirst().orElse("") + "\n  What should hold: " + found.holds() + ".";
    }

    private void write(ReportFile file, Simulator simulator, Findings findings, String verdict, String text)
            throws IOException {
        if (findings.trace().isEmpty()) {
            context.note("kv: no run has failed, so there is no page; give a run, or a seed that fails");
            return;
        }
        String run = findings.trace().get().run();
        String command = "kv raft" + chosenNodes() + " changed.run\n\n" + run;
        String page = RunPage.of(
                verdict.lines().findFirst().orElse(""),
                findings.found().isPresent(),
                findings.trace().get(),
                simulator.variants(run),
                command,
                text);
        file.write(page);
    }

    private void print(List<String> lines) throws IOException {
        for (String line : lines) {
            print(line);
        }
    }

    private void print(String line) throws IOException {
        context.out().println(Escaping.visible(line));
    }

    /** For help and completion. */
    static final class ProfileNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return new SeedSimulator().profiles().iterator();
        }
    }

    /** For help and completion. */
    static final class BugNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return RaftBug.all().stream().map(RaftBug::name).iterator();
        }
    }
}
