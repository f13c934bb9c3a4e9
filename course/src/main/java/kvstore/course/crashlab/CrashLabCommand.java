package kvstore.course.crashlab;

import static kvstore.cli.command.FlagGroup.CACHE_SIZE;
import static kvstore.cli.command.FlagGroup.COMPACTION;
import static kvstore.cli.command.FlagGroup.COMPRESSION;
import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.MEMTABLE_SIZE;
import static kvstore.cli.command.FlagGroup.MINE;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Uses.Rejected;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import kvstore.cli.terminal.Suggestion;
import kvstore.course.learn.StudentCode;
import kvstore.course.page.ReportFile;
import kvstore.lab.CrashLaboratory;
import kvstore.lab.Experiment;
import kvstore.lab.HeatMap;
import kvstore.lab.Replay;
import kvstore.lab.Results;
import kvstore.lab.SamplingRates;
import kvstore.lab.Scenario;
import kvstore.lab.Totals;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kv crash-lab}. */
@Command(
        name = "crash-lab",
        description = "Simulates a power loss after every disk operation.",
        footer = {
            "",
            "The disk is in memory; --data is not used. The engine opens every state that a power loss"
                    + " may leave on the disk, and the result is compared with the committed writes. Exit status 3"
                    + " if a guarantee is violated. With --bug alone, exit status 1 if the bug is not found in each"
                    + " of its engines."
        })
@Uses(
        value = {ENGINE, MINE},
        connect = Connect.NEVER,
        rejects = {
            @Rejected(flags = DATA, advice = "its disk is in memory, and your store is not touched; leave it out"),
            @Rejected(
                    flags = DURABILITY,
                    advice = "each scenario has its own; --scenario unforced is the one for mode os"),
            @Rejected(
                    flags = MEMTABLE_SIZE,
                    advice = "memtables are as small as they can be; --scenario memtable fills one after the other"),
            @Rejected(flags = CACHE_SIZE, advice = "caches do not survive a power cut; leave it out"),
            @Rejected(flags = COMPRESSION, advice = "leveled uses its default, lz4; leave it out"),
            @Rejected(
                    flags = COMPACTION,
                    advice = "leveled uses its default strategy; --scenario compactions compacts frequently")
        })
public final class CrashLabCommand extends Subcommand {
    /** Silenced during a run: engine messages about the simulated disk would look like real disk errors. */
    private static final Logger ENGINES = Logger.getLogger("kvstore");

    private static final int MAX_STATES = 100_000_000;
    private static final int VIOLATIONS_SHOWN = 3;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = "--scenario",
            paramLabel = "NAME",
            completionCandidates = ScenarioNames.class,
            description = "Operations on the store: ${COMPLETION-CANDIDATES}. Default mixed.")
    String scenario = Scenario.all().get(0).name();

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the random details. Default 1.")
    long seed = 1;

    @Option(
            names = "--states",
            paramLabel = "N",
            description = "Continue with further seeds until this many states were tested. Default: one seed.")
    int states = 1;

    @Option(names = "--html", paramLabel = "FILE.html", description = "Write the heat map to this file, as a page.")
    @Nullable
    Path html;

    @Option(names = "--replace", description = "Overwrite an existing file.")
    boolean replace;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description = "Explain one state, such as 'after 17: none'. Failures print its name.")
    @Nullable
    String state;

    @Mixin
    BugOptions bugs = new BugOptions();

    CrashLabCommand(CommandContext context) {
        super(context);
    }

    public static CommandLine with(CommandContext context) {
        return new CommandLine(new CrashLabCommand(context))
                .addSubcommand("replication", new CrashLabReplicationCommand(context));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Level previous = ENGINES.getLevel();
        ENGINES.setLevel(Level.OFF);
        try {
            return experiment();
        } finally {
            ENGINES.setLevel(previous);
        }
    }

    private int experiment() throws IOException, InterruptedException {
        if (context.flags().mine) {
            refuseBeside("--mine", "--bug", "--bugs");
        }
        if (bugs.list) {
            refuseBeside("--bugs", "--bug", "--scenario", "--states", "--state", "--html");
            return bugs.list(context);
        }
        if (bugs.name != null && !given("--scenario", "--states", "--state", "--html")) {
            return bugs.showBug(context, seed);
        }
        if (state != null) {
            refuseBeside("--state", "--states", "--html");
        }
        if (states < 1 || states > MAX_STATES) {
            throw new IllegalArgumentException("--states is a number from 1 to " + MAX_STATES + ", not " + states);
        }
        if (html != null) {
            page(html).check(".html", replace);
        }
        Scenario chosen = scenarioNamed(scenario);
        StorageEngine engine = engine();
        if (chosen.checkpointPercent() > 0) {
            Engines.requireTuned(engine, "the scenario " + chosen.name());
        }
        var experiment = new Experiment(engine, Engines.label(engine), chosen, seed, Optional.ofNullable(bugs.name));
        return state == null ? report(experiment) : replay(experiment, state);
    }

    private StorageEngine engine() throws IOException {
        if (!context.flags().mine) {
            return bugs.name == null ? context.flags().engineOfNewStore() : bugs.engine(context);
        }
        StudentCode code = new StudentCode(context.environment());
        StudentCode.Choice choice = code.choose(context.flags().engine);
        code.requireFinished(choice);
        return code.compile(choice).engine();
    }

    private static ReportFile page(Path file) {
        return new ReportFile("--html", file);
    }

    private boolean given(String... options) {
        return Stream.of(options).anyMatch(spec.commandLine().getParseResult()::hasMatchedOption);
    }

    /** Rejects options that would be silently ignored in combination with {@code chosen}. */
    private void refuseBeside(String chosen, String... options) {
        for (String option : options) {
            if (given(option)) {
                throw new IllegalArgumentException(option + " does not go with " + chosen);
            }
        }
    }

    private int replay(Experiment experiment, String name) throws IOException {
        Replay replay = replayOf(experiment, name);
        for (String line : replay.lines()) {
            context.out().println(Escaping.visible(line));
        }
        return replay.finding().outcome().isViolation() ? ExitStatus.DAMAGED : ExitStatus.DONE;
    }

    private static Replay replayOf(Experiment experiment, String name) throws IOException {
        try {
            return Replay.of(experiment, name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "--state '" + name + "' is none of this scenario's: " + e.getMessage()
                            + "; one is called, for instance, 'after 17: none', and a failure prints it",
                    e);
        }
    }

    private int report(Experiment first) throws IOException {
        List<Results> results = explore(first);
        Totals totals = totalsOf(results);
        print(first, results, totals);
        if (html != null) {
            page(html).write(HeatMapPage.of(titleOf(first), totals, results));
        }
        if (context.flags().mine) {
            StorageEngine reference =
                    new StudentCode(context.environment()).choose(first.label()).ours();
            List<Results> ours = explore(Experiment.on(reference, first.scenario(), seed));
            context.out()
                    .println("")
                    .print(text().of(
                                    "engine",
                                    List.of(summary(first.label(), results), summary(Engines.label(reference), ours))));
        }
        return totals.violations() > 0 ? ExitStatus.DAMAGED : ExitStatus.DONE;
    }

    private static Totals totalsOf(List<Results> results) {
        return results.stream().map(Results::totals).reduce(Totals.NONE, Totals::plus);
    }

    /** Adds up the outcomes of all crash states. */
    private static HeatMap.Row summary(String label, List<Results> results) {
        return HeatMap.merged(results.stream()
                        .flatMap(each -> each.heatMap().byKind().stream())
                        .map(row -> new HeatMap.Row(label, row.counts()))
                        .toList())
                .get(0);
    }

    private HeatMapText text() {
        return new HeatMapText(context.flags().style() == Style.PLAIN);
    }

    private List<Results> explore(Experiment first) throws IOException {
        CrashLaboratory laboratory =
                new CrashLaboratory(Math.max(1, Runtime.getRuntime().availableProcessors()));
        List<Results> results = new ArrayList<>();
        Totals totals = Totals.NONE;
        boolean oneSeed = !given("--states");
        try (ProgressDisplay display = new ProgressDisplay(context, "crashing", oneSeed ? "moments" : "states")) {
            for (long next = seed; totals.states() < states; next++) {
                long before = totals.states();
                var experiment = new Experiment(first.engine(), first.label(), first.scenario(), next, first.bug());
                results.add(laboratory.explore(experiment, SamplingRates.DEFAULT, (moment, of, soFar) -> {
                    if (oneSeed) {
                        display.of(moment, of);
                    } else {
                        display.of(before + soFar, Math.max(states, before + soFar)); // the last seed may overshoot
                    }
                }));
                totals = totals.plus(results.getLast().totals());
            }
        }
        return results;
    }

    private void print(Experiment first, List<Results> results, Totals totals) throws IOException {
        HeatMapText text = text();
        List<HeatMap> maps = results.stream().map(Results::heatMap).toList();
        context.out()
                .println(titleOf(first).replace(", bug ", ",\nbug "))
                .println(first.scenario().description())
                .println("")
                .print(text.of(
                        "power lost after",
                        HeatMap.merged(maps.stream()
                                .flatMap(map -> map.byOperation().stream())
                                .toList())))
                .println("")
                .print(text.of(
                        "what was left",
                        HeatMap.merged(maps.stream()
                                .flatMap(map -> map.byKind().stream())
                                .toList())))
                .println("")
                .println(totals.toString().replace(", then ", ",\nthen "));
        if (first.bug().isPresent() && totals.violations() == 0) {
            context.out().println("No power cut here shows this bug; --bug without the other options does.");
        }
        int shown = 0;
        for (Results each : results) {
            for (int i = 0; i < each.violations().size() && shown < VIOLATIONS_SHOWN; i++) {
                context.out()
                        .println("")
                        .println(each.describe(each.violations().get(i)) + (context.flags().mine ? " --mine" : ""));
                shown++;
            }
        }
    }

    private String titleOf(Experiment experiment) {
        return String.format(
                Locale.ROOT,
                "crash laboratory: engine %s, scenario %s%s",
                experiment.label(),
                experiment.scenario().name(),
                experiment.bug().map(bug -> ", bug " + bug).orElse(""));
    }

    private static Scenario scenarioNamed(String name) {
        List<String> names = Scenario.all().stream().map(Scenario::name).toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException("there is no scenario '" + name + "', only " + String.join(", ", names)
                    + Suggestion.phrase(name, names));
        }
        return Scenario.named(name);
    }

    /** For help and completion. */
    static final class ScenarioNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Scenario.all().stream().map(Scenario::name).iterator();
        }
    }
}
