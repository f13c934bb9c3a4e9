package kvstore.course.compare;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.LOGIN;
import static kvstore.cli.command.FlagGroup.MINE;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.Limits;
import kvstore.StoreOptions;
import kvstore.bench.CommonOptions;
import kvstore.bench.StoreLocation;
import kvstore.course.compare.engines.Comparison;
import kvstore.course.compare.engines.ComparisonPage;
import kvstore.course.compare.engines.ComparisonResult;
import kvstore.course.compare.engines.ComparisonText;
import kvstore.course.compare.engines.Contender;
import kvstore.course.compare.engines.LoadSettings;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Json;
import kvstore.bench.report.ShellWords;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Uses.Rejected;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import kvstore.cli.terminal.Suggestion;
import kvstore.course.distributed.DistributedComparison;
import kvstore.course.learn.StudentCode;
import kvstore.course.page.ReportFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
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
                    + "until its background work is done.",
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
    private static final long SEED = 20_260_101;
    private static final int MAX_ENTRIES = 10_000_000;
    private static final int MAX_SIZES = 8;
    private static final int DEFAULT_SIZE = 4_000;
    private static final int DEFAULT_RUNS = 9;
    private static final Duration DEFAULT_TIME_LIMIT = Duration.ofSeconds(18);
    private static final int DEFAULT_RUNS_BESIDE = 3;
    private static final int MAX_THREADS = 64;
    private static final int MAX_RUNS = 100;
    private static final String DEFAULT_WORKLOADS = "fillrandom,readrandom,readmissing,seekrandom,overwrite";

    /** Options that are rejected with {@code --beside}, where they would have no effect. */
    private static final List<String> OF_ENGINES = List.of(
            "--mine",
            "--engines",
            "--workloads",
            "--num",
            "--value-size",
            "--threads",
            "--keys",
            "--compressible",
            "--seed",
            "--in",
            "--report",
            "--md",
            "--json",
            "--replace",
            "--details");

    private static final String HTML = ".html";
    private static final String MARKDOWN = ".md";
    private static final String PLOT = ".svg";
    private static final String JSON = ".json";

    @Parameters(
            paramLabel = "ENGINE",
            description =
                    "Weeks or engines to compare, as in 'week1 week2' or 'week3 leveled'; by default weeks 1 to 3. With --mine, your"
                            + " versions are added. An engine may have settings, as in leveled:filter=0:compression=none; "
                            + Contenders.SETTINGS
                            + ". Weeks 4 to 10, as in 'week4 week6 week7 week9', run as processes under faults; they take"
                            + " only --mine, --in and --json.")
    List<String> arguments = new ArrayList<>();

    @Option(names = "--engines", split = ",", paramLabel = "NAME", description = "The engines, separated by commas.")
    String @Nullable [] engines;

    @Option(
            names = "--workloads",
            split = ",",
            paramLabel = "NAME",
            description = "Workloads to run, or \"all\". Default " + DEFAULT_WORKLOADS + ".")
    String @Nullable [] workloads;

    @Option(
            names = "--beside",
            paramLabel = "ADDRESS",
            description = "Compare this remote store with the one given by --connect.")
    @Nullable
    String beside;

    @Option(
            names = "--num",
            paramLabel = "N",
            split = ",",
            description = "Keys in a store. Several sizes show trends. Default 4000.")
    int @Nullable [] entries;

    @Option(
            names = "--value-size",
            paramLabel = "B",
            description = "Bytes per value, such as 100 or 4KB. Default 1000.")
    String valueSize = "1000";

    @Option(names = "--threads", paramLabel = "T", description = "Threads per workload. Default 1.")
    int threads = 1;

    @Option(
            names = "--runs",
            paramLabel = "R",
            description = "Number of timed runs. Default 3 to 9, as many as begin within 18 seconds.")
    @Nullable
    Integer runs;

    @Option(names = "--details", description = "Also print rates, percentiles and a verdict for each workload.")
    boolean details;

    @Option(
            names = "--keys",
            paramLabel = "HOW",
            description =
                    "Distribution of random keys: uniform, or zipfian (a few keys are used very often). Default zipfian "
                            + "for YCSB, otherwise uniform.")
    @Nullable
    String keys;

    @Option(
            names = "--compressible",
            paramLabel = "PERCENT",
            description = "Part of each value that compresses well. Default 50.")
    int compressible = 50;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the keys and values. Default 20260101.")
    long seed = SEED;

    @Option(names = "--in", paramLabel = "DIR", description = StoreLocation.HELP)
    @Nullable
    Path in;

    @Option(names = "--report", paramLabel = "FILE.html", description = "Write a self-contained page with plots.")
    @Nullable
    Path report;

    @Option(
            names = "--md",
            paramLabel = "FILE.md",
            description = "Write a Markdown page, with its plot beside it as FILE.svg.")
    @Nullable
    Path markdown;

    @Option(names = "--json", paramLabel = "FILE.json", description = "Write all measurements.")
    @Nullable
    Path json;

    @Option(names = "--replace", description = "Overwrite existing files.")
    boolean replace;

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
            var weeks = new DistributedComparison(
                    context, names(), spec.root().commandLine().getParseResult());
            checkReports();
            return weeks.run(in, json);
        }
        LoadSettings load = load();
        StoreOptions options = context.flags()
                .storeOptions()
                .withDurability(context.flags().durabilityOr("os"))
                .withMemtableBytes(context.flags().tuning.memtableBytesOr(String.valueOf(load.defaultMemtableBytes())));
        List<Contender> compared = contenders(options);
        checkReports();
        String address = context.flags().connect;
        ComparisonResult outcome = address == null ? run(load, compared) : runBeside(address, load, compared, options);
        Style style = context.flags().style();
        if (details) {
            context.out().print(ComparisonText.details(outcome, style::text));
        }
        context.out().print(ComparisonText.summary(outcome, style::text));
        context.out().flush();
        context.environment().err().print(ComparisonText.warnings(outcome, style::text));
        writeReports(outcome);
        if (!outcome.correct()) {
            return ExitStatus.DAMAGED;
        }
        return outcome.complete() ? ExitStatus.DONE : ExitStatus.IO_ERROR;
    }

    private int compareBeside(String other) throws IOException, InterruptedException {
        String address = context.flags().connect;
        if (address == null) {
            throw new IllegalArgumentException("--beside needs a store to compare with: add --connect ADDRESS");
        }
        List<String> useless = OF_ENGINES.stream()
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .collect(Collectors.toCollection(() -> new ArrayList<>(arguments)));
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

    /** Runs the comparison with the remote store at {@code address} as an additional contender. */
    private ComparisonResult runBeside(String address, LoadSettings load, List<Contender> others, StoreOptions options)
            throws IOException {
        try (ScratchKeys keys = new ScratchKeys(address, context.flags().login())) {
            List<Contender> all = new ArrayList<>(others);
            all.add(new Contender(address, new ServedEngine(keys), options));
            return run(load, all);
        }
    }

    private void checkReports() throws IOException {
        if (report != null) {
            new ReportFile("--report", report).check(HTML, replace);
        }
        if (markdown != null) {
            new ReportFile("--md", markdown).check(MARKDOWN, replace);
            new ReportFile("--md", markdown).beside(MARKDOWN, PLOT).check(PLOT, replace);
        }
        if (json != null) {
            new ReportFile("--json", json).check(JSON, replace);
        }
    }

    private void writeReports(ComparisonResult outcome) throws IOException {
        if (report != null) {
            new ReportFile("--report", report).write(ComparisonPage.html(outcome));
        }
        if (markdown != null) {
            ReportFile plot = new ReportFile("--md", markdown).beside(MARKDOWN, PLOT);
            plot.write(ComparisonPage.chart(outcome));
            new ReportFile("--md", markdown)
                    .write(ComparisonPage.markdown(
                            outcome, String.valueOf(plot.path().getFileName())));
        }
        if (json != null) {
            new ReportFile("--json", json).write(Json.write(outcome));
        }
    }

    private List<Contender> contenders(StoreOptions options) throws IOException {
        if (context.flags().mine) {
            return Contenders.withOwn(names(), options, new StudentCode(context.environment()), context::note);
        }
        return Contenders.parse(
                names().isEmpty()
                        ? Engines.simple().stream().map(Engines::label).toList()
                        : names(),
                options);
    }

    private int runs() {
        return Objects.requireNonNullElse(runs, beside == null ? DEFAULT_RUNS : DEFAULT_RUNS_BESIDE);
    }

    /** Returns the weeks and engines that the command line names, as arguments or with {@code --engines}. */
    private List<String> names() {
        return Stream.concat(arguments.stream(), engines == null ? Stream.empty() : Stream.of(named(engines)))
                .toList();
    }

    /** A value of only commas splits into an empty array. Maps it to one empty name, which is then rejected. */
    private static String[] named(String[] names) {
        return names.length == 0 ? new String[] {""} : names;
    }

    private LoadSettings load() {
        List<Integer> sizes = sizes();
        CommonOptions.requireWithin("--threads", threads, 1, MAX_THREADS);
        if (threads > sizes.get(0)) {
            throw new IllegalArgumentException(
                    "--threads " + threads + " needs as many entries; --num is " + sizes.get(0));
        }
        CommonOptions.requireWithin("--runs", runs(), 1, MAX_RUNS);
        CommonOptions.requireWithin("--compressible", compressible, 0, 100);
        long valueBytes = ByteSize.parse(valueSize);
        CommonOptions.requireWithin("--value-size", valueBytes, 1, Limits.MAX_VALUE_BYTES);
        return new LoadSettings(
                chosen(), sizes.getLast(), (int) valueBytes, threads, compressible, keyChoice(), seed, sizes);
    }

    /** Returns the store sizes in ascending order. */
    private List<Integer> sizes() {
        boolean remote = context.flags().connect != null;
        if (entries == null) {
            return List.of(DEFAULT_SIZE);
        }
        List<Integer> sizes = Arrays.stream(entries).distinct().sorted().boxed().toList();
        if (sizes.size() > 1 && sizes.contains(0)) {
            throw new IllegalArgumentException(
                    "--num has a size of 0; commas separate sizes, so write 100000, not 100,000");
        }
        sizes.forEach(size -> CommonOptions.requireWithin("--num", size, 1, MAX_ENTRIES));
        if (sizes.isEmpty() || sizes.size() > MAX_SIZES) {
            throw new IllegalArgumentException("--num takes 1 to " + MAX_SIZES + " sizes, not " + sizes.size());
        }
        if (remote && sizes.size() > 1) {
            throw new IllegalArgumentException("with --connect, --num takes one size; run the command for each size");
        }
        return sizes;
    }

    private List<Workload> chosen() {
        String[] names = workloads == null ? DEFAULT_WORKLOADS.split(",", -1) : named(workloads);
        return Arrays.stream(names).flatMap(CompareCommand::workloads).toList();
    }

    private static Stream<Workload> workloads(String name) {
        if (name.equalsIgnoreCase("all")) {
            return Workload.compared().stream();
        }
        List<String> known = Workload.compared().stream().map(Workload::id).toList();
        int index = known.indexOf(name.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new IllegalArgumentException("there is no workload '" + name + "', only " + String.join(", ", known)
                    + Suggestion.phrase(name, known));
        }
        return Stream.of(Workload.compared().get(index));
    }

    private KeyChoice keyChoice() {
        if (keys == null) {
            return KeyChoice.USUAL;
        }
        return switch (keys.toLowerCase(Locale.ROOT)) {
            case "uniform" -> KeyChoice.UNIFORM;
            case "zipfian" -> KeyChoice.ZIPFIAN;
            default ->
                throw new IllegalArgumentException("keys are uniform or zipfian, not '" + keys + "'"
                        + Suggestion.phrase(keys, List.of("uniform", "zipfian")));
        };
    }

    private ComparisonResult run(LoadSettings load, List<Contender> compared) throws IOException {
        Path parent = StoreLocation.choose(in, context.environment().variable("TMPDIR"));
        String variable = context.environment().variable("KV_JAVA_OPTS");
        List<String> javaOptions = variable == null ? List.of() : List.of(variable.split("\\s+", -1));
        try (ScratchDirectory place = ScratchDirectory.in(parent, "compare")) {
            place.removeLeftOvers("a comparison", told -> context.note("kv: " + told));
            Duration timeLimit = runs == null ? DEFAULT_TIME_LIMIT : ChronoUnit.FOREVER.getDuration();
            return run(new Comparison(load, compared, runs(), timeLimit, place.path(), javaOptions));
        }
    }

    private ComparisonResult run(Comparison comparison) throws IOException {
        PrintStream err = context.environment().err();
        boolean hasBar = context.environment().terminals().err();
        try (ProgressDisplay progress = ProgressDisplay.ofSteps(context, "compare", comparison.turns())) {
            return comparison.run(command(), (contender, run, turn) -> {
                progress.at(turn, (run == 0 ? "warm-up" : "run " + run) + ": " + contender);
                if (!hasBar) { // a log gets one line, with a dot for each turn
                    err.print(turn == 0 ? "measuring ." : ".");
                    err.flush();
                }
            });
        } finally {
            if (!hasBar) {
                err.println();
            }
        }
    }

    /** Returns the command line as the user typed it. */
    private String command() {
        return ShellWords.join(
                "./kv", spec.root().commandLine().getParseResult().originalArgs());
    }
}
