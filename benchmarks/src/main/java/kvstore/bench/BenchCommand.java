package kvstore.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.LargePages;
import kvstore.bench.sidebyside.MarkdownReport;
import kvstore.bench.sidebyside.Results;
import kvstore.bench.sidebyside.Runner;
import kvstore.bench.store.Compressions;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code kv bench} command. Also implements {@code benchmarks/run}, which adds third-party stores to the class
 * path.
 */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        subcommands = {SizesCommand.class, RenderCommand.class, PublishCommand.class},
        description = "Benchmarks stores with the workloads of LevelDB's db_bench.",
        footer = {
            "",
            "Workloads: fillseq fillrandom readrandom readhot readmissing readseq seekrandom overwrite "
                    + "readwhilewriting deleterandom fillsync1 fillsync4 fillsync16 recovery.",
            "",
            "Each store runs in its own process and directory, which is removed afterwards. Before anything is timed, its answers are"
                    + " compared with those of a sorted map. The reading workloads use the store that fillrandom wrote. With"
                    + " --report DIR, DIR/notes.md becomes part of the page."
        })
public class BenchCommand implements Callable<Integer> {
    @Parameters(paramLabel = "WORKLOAD", description = "Which workloads; default all.")
    List<String> workloads = new ArrayList<>();

    @Mixin
    CommonOptions common = new CommonOptions();

    @Option(names = "--num", paramLabel = "N", description = "How many entries a store has. Default ${DEFAULT-VALUE}.")
    long count = 1_000_000;

    @Option(names = "--value-size", paramLabel = "B", description = "Bytes of a value. Default ${DEFAULT-VALUE}.")
    int valueBytes = 100;

    @Option(
            names = "--compressible",
            paramLabel = "PERCENT",
            description = "Which part of a value is the same byte over and over; the rest is random. Default 0.")
    int compressible = 0;

    @Option(
            names = "--threads",
            paramLabel = "T",
            description = "Threads that write or get, where a workload has no number of its own. Default 1.")
    int threads = 1;

    @Option(
            names = "--writes-per-second",
            paramLabel = "N",
            description = "How many the writer of readwhilewriting does. Default: as many as it can.")
    int writesPerSecond = 0;

    @Option(names = "--rounds", paramLabel = "R", description = "How often, in turn. Default ${DEFAULT-VALUE}.")
    int rounds = 3;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description =
                    "How long each workload runs that does not write or delete every key once; fillsync, too, ends when"
                            + " every key is written. Default ${DEFAULT-VALUE}.")
    long seconds = 2;

    @Option(
            names = "--java",
            split = " ",
            paramLabel = "ARGS",
            description =
                    "What each Java machine is started with. Default -Xmx1g, and -XX:+UseTransparentHugePages where"
                            + " the system has large pages. With the latter, native memory is asked for in large pages as well.")
    List<String> jvmArguments = LargePages.with("-Xmx1g");

    @Option(
            names = "--readme",
            paramLabel = "FILE",
            description = "With --report: puts the table into that page, where its two marks are.")
    @Nullable
    Path readme;

    @Option(
            names = "--quick",
            description = "200,000 entries and one round, unless --num or --rounds say otherwise: to try it out.")
    boolean quick;

    private final Supplier<Optional<String>> compression;

    /**
     * @param compression supplies the value of {@code --compression}, if given; called after the command line is parsed
     */
    public BenchCommand(Supplier<Optional<String>> compression) {
        this.compression = compression;
    }

    /** Creates the standalone command, with its own {@code --compression} option. */
    public static CommandLine byItself() {
        CompressionOption option = new CompressionOption();
        CommandLine command = new CommandLine(new BenchCommand(option::name));
        return command.addMixin("compression", option);
    }

    /** Runs the benchmark. If a store fails, the remaining stores are still measured and the exit status is 1. */
    @Override
    public Integer call() throws IOException {
        common.check(ReportDirectory.SIDE_BY_SIDE, readme);
        CommonOptions.requireWithin("--num", count, 1, 1_000_000_000);
        CommonOptions.requireWithin("--value-size", valueBytes, 0, 64 * CommonOptions.MIB);
        CommonOptions.requireWithin("--compressible", compressible, 0, 100);
        CommonOptions.requireWithin("--threads", threads, 1, 256);
        List<Workload> wanted = Workload.named(workloads);
        if (writesPerSecond != 0) {
            if (!wanted.contains(Workload.READWHILEWRITING)) {
                throw new IllegalArgumentException(
                        "--writes-per-second holds back the writer of readwhilewriting, which is not among the workloads");
            }
            CommonOptions.requireWithin("--writes-per-second", writesPerSecond, 100, 100_000_000);
        }
        CommonOptions.requireWithin("--rounds", rounds, 1, 100);
        CommonOptions.requireWithin("--seconds", seconds, 1, 3600);
        ChildJvm.requireStarting("--java", jvmArguments);
        if (quick) {
            count = common.isTyped("--num") ? count : 200_000;
            rounds = common.isTyped("--rounds") ? rounds : 1;
        }
        List<SubjectProvider> providers = common.stores.isEmpty() ? Subjects.all() : common.providers(List.of());
        Plan plan = common.plan(wanted, count, valueBytes, threads, seconds)
                .with(Compressions.named(compression.get().orElse("none")), compressible, writesPerSecond);
        Results results = new Runner(plan, providers, rounds, jvmArguments, common.directory())
                .run(common.command(), common.progress());
        String page = MarkdownReport.of(results, "");
        if (!results.hasMeasurements()) {
            common.show(page);
            common.progress().accept("nothing was measured, so no file was written");
            return 1;
        }
        common.finish(page, ReportDirectory.SIDE_BY_SIDE, results, readme);
        return results.failures().isEmpty() ? 0 : 1;
    }

    /** Rejects arguments before a subcommand's name. They apply only to {@code bench} itself and would be ignored. */
    static void requireNothingBefore(CommandSpec subcommand) {
        CommandSpec bench = subcommand.parent();
        if (bench == null || !(bench.userObject() instanceof BenchCommand)) {
            return;
        }
        if (!bench.commandLine().getParseResult().matchedArgs().isEmpty()) {
            String name = subcommand.name();
            throw new IllegalArgumentException(
                    "'" + name + "' is a command of its own, and what stands before it would do"
                            + " nothing: put it after '" + name + "', or leave it out");
        }
    }
}
