package kvstore.course.compare;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.LOGIN;
import static kvstore.cli.command.FlagGroup.MINE;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.bench.CommonOptions;
import kvstore.bench.StoreLocation;
import kvstore.bench.process.AtExit;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.ShellWords;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Uses.Rejected;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.compare.engines.Comparison;
import kvstore.course.compare.engines.ComparisonResult;
import kvstore.course.compare.engines.Contender;
import kvstore.course.compare.engines.EarlierResults;
import kvstore.course.compare.engines.JavaOptions;
import kvstore.course.compare.engines.Lineup;
import kvstore.course.compare.engines.LoadSettings;
import kvstore.course.compare.engines.Probe;
import kvstore.course.compare.engines.Target;
import kvstore.course.distributed.DistributedComparison;
import kvstore.course.learn.StudentCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code kv compare}. */
@Command(
        name = "compare",
        description = "Compares weeks or engines, and reports what each one gains and costs.",
        footer = {
            "",
            "Workloads: fillseq, fillsync, fillrandom, readrandom, readhot, readmissing, readseq, seekrandom, "
                    + "overwrite, readwhilewriting, deleterandom, and ycsb-a to ycsb-f. They run in this order. fillseq "
                    + "and fillsync have stores of their own; the others use the store that fillrandom wrote, and wait "
                    + "until its background work is done. readcold gets keys after an eviction from the page cache, burst times the"
                    + " longest put during a flush, fillheap fills a small heap, and powercut counts lost puts.",
            "",
            "Each engine gets its own JVM. Counts come from an untimed run, and repeat exactly for a seed and one thread."
                    + " After a warm-up, the engines take turns at timed runs, each of which ends with a recovery as"
                    + " after a kill. Every result is verified: exit status 3 if one is wrong.",
            "",
            "With --connect, the store at that address is included, with its server's settings. The keys"
                    + " get a random prefix, and only they are deleted at the end. With --beside, two remote stores are compared on puts and gets,"
                    + " without local engines; for a cluster and 'kv raft start', the output also explains the"
                    + " difference.",
            "",
            "Unless options or variables say otherwise, writes have durability os, because sync would measure "
                    + "the disk, and a memtable holds at most a sixteenth of the data (256KB to 4MB), so that few keys "
                    + "fill many tables."
        })
@Uses(
        value = {CONNECT, DURABILITY, TUNING, MINE},
        connected = LOGIN,
        connect = Connect.BESIDE_LOCAL_STORES,
        rejects = {
            @Rejected(flags = ENGINE, advice = "use --engines to select the engines, such as --engines lsm,leveled"),
            @Rejected(flags = DATA, advice = "it creates and deletes temporary stores; --in sets their location")
        })
public final class CompareCommand extends Subcommand {
    private static final int DEFAULT_RUNS = 9;
    private static final int DEFAULT_RUNS_BESIDE = 3;
    private static final int MAX_RUNS = 100;
    private static final Duration TIME_PER_CONTENDER = Duration.ofSeconds(7);

    /** Week 1's steps fsync every write, which takes up to 20 ms on a laptop. */
    private static final int SYNCED_SIZE = 200;

    /** The global options that stand for a setting of every contender that has it. */
    private static final Map<String, String> SETTINGS = Map.of(
            "--memtable-size", "memtable",
            "--cache-size", "cache",
            "--compression", "compression",
            "--compaction", "compaction");

    @Parameters(
            paramLabel = "ENGINE",
            description =
                    "Weeks or engines to compare, as in 'week1 week2' or 'week3 leveled rocksdb'; by default weeks 1 to"
                            + " 3. With --mine, your versions are added. An engine may have settings, as in week3:filter=0:cache=0:"
                            + " durability, memtable, background, filter, compression, compaction and cache. Weeks 4 to 10, as in"
                            + " 'week4 week6 week7 week9', run as processes under faults; they take only --mine, --in and --json.")
    List<String> arguments = new ArrayList<>();

    @Option(names = "--engines", paramLabel = "NAME", description = "The engines, separated by commas.")
    List<String> engines = new ArrayList<>();

    @Option(
            names = "--steps",
            description =
                    "Start from the week before, and switch one week's lessons on one at a time. With --mine, in your code.")
    boolean steps;

    @Option(
            names = "--beside",
            paramLabel = "ADDRESS",
            description = "Compare this remote store with the one given by --connect.")
    @Nullable
    String beside;

    @Option(
            names = "--runs",
            paramLabel = "R",
            description = "Number of timed runs. Default 3 to 9, as many as begin within 7 seconds per engine.")
    @Nullable
    Integer runs;

    @Option(names = "--in", paramLabel = "DIR", description = StoreLocation.HELP)
    @Nullable
    Path in;

    @Mixin
    LoadFlags work = new LoadFlags();

    @Mixin
    ReportFlags reports = new ReportFlags();

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    public CompareCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (beside != null) {
            return compareBeside(beside);
        }
        if (DistributedComparison.isNamedIn(names())) {
            var weeks = new DistributedComparison(context, names(), commandLine());
            reports.check();
            return weeks.run(in, tables -> reports.print(context, tables), json -> reports.writeJson(context, json));
        }
        CommonOptions.requireWithin("--runs", runs(), 1, MAX_RUNS);
        if (steps && (context.flags().connect != null || reports.baseline != null)) {
            throw new IllegalArgumentException(
                    "--steps compares a week's lessons with each other; leave out --connect and --baseline");
        }
        reports.check();
        Path parent = StoreLocation.choose(in, context.environment().variable("TMPDIR"));
        try (ScratchDirectory place = ScratchDirectory.in(parent, "compare")) {
            place.mark();
            ComparisonResult outcome = compareEngines(place);
            if (!outcome.correct()) {
                return ExitStatus.DAMAGED;
            }
            return outcome.complete() ? ExitStatus.DONE : ExitStatus.IO_ERROR;
        }
    }

    private int compareBeside(String other) throws IOException, InterruptedException {
        String address = context.flags().connect;
        if (address == null) {
            throw new IllegalArgumentException("--beside needs a store to compare with: add --connect ADDRESS");
        }
        Stream<String> options = matchedOptions()
                .filter(option -> spec.root().findOption(option.longestName()) == null
                        || option.longestName().equals("--mine"))
                .map(OptionSpec::longestName)
                .filter(name -> !name.equals("--beside") && !name.equals("--runs"));
        List<String> useless =
                Stream.concat(arguments.stream(), options).distinct().toList();
        if (!useless.isEmpty()) {
            throw new IllegalArgumentException(
                    "--beside always measures the same puts and gets; leave out " + String.join(", ", useless));
        }
        CommonOptions.requireWithin("--runs", runs(), 1, MAX_RUNS);
        for (String line : SideBySide.compare(address, other, runs(), SideBySide.TURN)) {
            context.out().println(line);
        }
        return ExitStatus.DONE;
    }

    private ComparisonResult compareEngines(ScratchDirectory place) throws IOException, InterruptedException {
        StudentCode code = context.flags().mine ? new StudentCode(context.environment()) : null;
        int defaultSize = steps && isWeek1(code) ? SYNCED_SIZE : LoadFlags.DEFAULT_SIZE;
        LoadSettings load = work.load(context, defaultSize, place.path().resolve(Comparison.DATA_FILE));
        boolean hasWeek3 = names().isEmpty() || names().stream().anyMatch(name -> name.contains("week3"));
        StoreOptions options = context.flags()
                .storeOptions(hasWeek3)
                .withDurability(context.flags().durabilityOr("os"))
                .withMemtableBytes(context.flags().tuning.memtableBytesOr(String.valueOf(load.defaultMemtableBytes())));
        StudentCode.Compilations<Lineup> choice = () ->
                steps ? Contenders.steps(names(), options, code) : new Lineup(contenders(options, code), List.of());
        Lineup lineup = code == null ? choice.run() : code.together(choice);
        requireSettingsOf(lineup.contenders());
        if (lineup.contenders().stream()
                        .map(contender -> contender.options().durability())
                        .distinct()
                        .count()
                > 1) {
            load = load.with(Probe.POWERCUT); // otherwise an fsync would show only its cost
        }
        String address = context.flags().connect;
        try (ScratchKeys remote = address == null
                ? null
                : new ScratchKeys(address, context.flags().login())) {
            List<Contender> all = new ArrayList<>(lineup.contenders());
            if (remote != null) {
                all.add(new Contender(remote.address(), new ServedTarget(remote), options));
            }
            return run(load, new Lineup(all, lineup.steps()), place);
        }
    }

    private boolean isWeek1(@Nullable StudentCode code) throws IOException {
        return names().isEmpty()
                ? code != null && code.latest().week() == 1
                : names().getFirst().matches("(my-)?(week1|simple-map)(:.*)?");
    }

    private List<Contender> contenders(StoreOptions options, @Nullable StudentCode code) throws IOException {
        if (code != null) {
            return Contenders.withOwn(names(), options, code, context::note);
        }
        return Contenders.parse(
                names().isEmpty()
                        ? Engines.simple().stream().map(Engines::label).toList()
                        : names(),
                options);
    }

    /** Rejects an option that no contender has, and a value that one of them would replace with another. */
    private void requireSettingsOf(List<Contender> contenders) {
        matchedOptions()
                .filter(option -> SETTINGS.containsKey(option.longestName()))
                .forEach(option -> {
                    String setting = Objects.requireNonNull(SETTINGS.get(option.longestName()));
                    List<Contender> affected = contenders.stream()
                            .filter(contender -> contender.hasSetting(setting))
                            .toList();
                    if (affected.isEmpty()) {
                        throw new IllegalArgumentException("none of the compared engines has the setting '" + setting
                                + "'; leave out " + option.longestName());
                    }
                    affected.stream()
                            .filter(contender -> !contender.name().contains(":" + setting + "="))
                            .forEach(contender -> contender.with(
                                    setting, option.stringValues().getLast()));
                });
    }

    private ComparisonResult run(LoadSettings load, Lineup lineup, ScratchDirectory place)
            throws IOException, InterruptedException {
        Path baseline = reports.baseline;
        EarlierResults earlier = baseline == null ? null : EarlierResults.read(baseline, load, lineup.contenders());
        place.removeLeftOvers("a comparison", told -> context.note("kv: " + told));
        List<Contender> compared = withLibraries(lineup.contenders(), place.path());
        List<String> javaOptions = JavaOptions.choose(load, compared, context.environment()::variable);
        Duration timeLimit =
                runs == null ? TIME_PER_CONTENDER.multipliedBy(compared.size()) : ChronoUnit.FOREVER.getDuration();
        ComparisonOutput output =
                new ComparisonOutput(context, reports, lineup.steps(), earlier, compared.size() * (1 + runs()));
        try (Closeable _ = AtExit.closing(output)) {
            String command = ShellWords.join("./kv", commandLine().originalArgs());
            ComparisonResult outcome =
                    new Comparison(command, load, compared, place.path(), output).run(runs(), timeLimit, javaOptions);
            output.finish(outcome);
            return outcome;
        }
    }

    private List<Contender> withLibraries(List<Contender> contenders, Path scratch)
            throws IOException, InterruptedException {
        if (contenders.stream().noneMatch(contender -> contender.target() instanceof Target.RocksDb)) {
            return contenders;
        }
        String classPath = RocksDbLibrary.classPath(scratch, context::note);
        return contenders.stream()
                .map(one -> one.target() instanceof Target.RocksDb
                        ? new Contender(one.name(), one.target(), one.options(), classPath, null)
                        : one)
                .toList();
    }

    private int runs() {
        return Objects.requireNonNullElse(runs, beside == null ? DEFAULT_RUNS : DEFAULT_RUNS_BESIDE);
    }

    /** Returns the weeks and engines that the command line names, as arguments or with {@code --engines}. */
    private List<String> names() {
        return Contenders.names(
                Stream.concat(arguments.stream(), engines.stream()).toList());
    }

    private ParseResult commandLine() {
        return spec.root().commandLine().getParseResult();
    }

    /** Returns the options that were given, before the command's name or after it. */
    private Stream<OptionSpec> matchedOptions() {
        return commandLine().asCommandLineList().stream()
                .flatMap(level -> level.getParseResult().matchedOptions().stream());
    }
}
