package kvstore.bench.parts;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kvstore.bench.process.ExternalCpuLoad;
import kvstore.bench.process.LargePages;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.report.Json;
import kvstore.bench.report.Provenance;
import kvstore.bench.report.ShellWords;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Entry point of {@code benchmarks/run parts}. */
@Command(
        name = "benchmarks/run parts",
        mixinStandardHelpOptions = true,
        description =
                "Measures memtable, log, commit queue, table, filter, codecs and reads by themselves, with JMH, and shows"
                        + " what they took. For the weeks' code, run: benchmarks/run parts week1|week2|week3 [--mine]")
public final class PartsMain implements Callable<Integer> {
    private static final String RESULTS_FILE = "parts.json";

    /** Patterns of the published benchmarks. They omit, among others, tracing overhead. */
    private static final List<String> PUBLISHED = List.of("Log", "Commit", "Codec", "TableBenchmark", "Memtable");

    private static final long PUBLISHED_MILLIS = 200;

    /** With five iterations, the confidence interval is 3.5 times as wide. */
    private static final int PUBLISHED_ITERATIONS = 15;

    @Parameters(paramLabel = "PATTERN", description = "Which benchmarks, by a part of their names; default all.")
    List<String> patterns = new ArrayList<>();

    @Option(names = "--millis", paramLabel = "MS", description = "How long an iteration takes. Default 1000.")
    long millis = 1000;

    @Option(
            names = "--report",
            paramLabel = "DIR",
            description = "Writes parts.md and parts.json there; a file parts-notes.md there becomes part of the page.")
    @Nullable
    Path report;

    @Option(
            names = "--section",
            paramLabel = "FILE",
            description =
                    "Measures the parts that the documentation shows, for three seconds each, and writes a section for its page"
                            + " of results. Refuses to on a busy machine.")
    @Nullable
    Path section;

    @Option(names = "--render", description = "With --report: makes parts.md once more, and measures nothing.")
    boolean render;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    /** Exits with status 0 on success, 1 on failure and 2 on a usage error. */
    public static void main(String[] arguments) {
        CommandLine command = new CommandLine(new PartsMain()).setExecutionExceptionHandler((e, line, parsed) -> {
            line.getErr().println("benchmarks/run: " + e.getMessage());
            return CommandLine.ExitCode.SOFTWARE;
        });
        System.exit(command.execute(arguments));
    }

    @Override
    public Integer call() throws RunnerException, IOException {
        if (render && report == null) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--render needs --report");
        }
        if (section != null) {
            ExternalCpuLoad.requireNone();
            patterns = PUBLISHED;
            millis = PUBLISHED_MILLIS;
            MachineInfo machine = MachineInfo.look(Path.of(System.getProperty("kvstore.bench.directory", ".")));
            Files.writeString(section, measure().section(Provenance.of(machine, "benchmarks/publish parts")));
            return 0;
        }
        PartsReport parts = render && report != null
                ? Json.read(Files.readString(report.resolve(RESULTS_FILE)), PartsReport.class)
                : measure();
        if (report != null) {
            Path notes = report.resolve("parts-notes.md");
            Files.createDirectories(report);
            Files.writeString(report.resolve(RESULTS_FILE), Json.write(parts));
            Files.writeString(
                    report.resolve("parts.md"), parts.markdown(Files.exists(notes) ? Files.readString(notes) : ""));
        }
        spec.commandLine().getOut().println();
        spec.commandLine().getOut().print(parts.markdown(""));
        spec.commandLine().getOut().flush();
        return 0;
    }

    private PartsReport measure() throws RunnerException {
        List<String> java = LargePages.with("-Xmx1g");
        String machine = String.format(
                Locale.ROOT,
                "%d cores, Java %s with `%s`, load average before the run %.1f",
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.runtime.version"),
                String.join(" ", java),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        List<RetainedBytes> retained = patterns.isEmpty() || section != null
                ? Stream.of(10_000, 500_000).map(RetainedBytes::of).toList()
                : List.of();
        OptionsBuilder options = new OptionsBuilder();
        patterns.forEach(options::include);
        options.exclude("Week[0-9]Benchmark") // WeekPartsMain runs these
                .forks(1)
                .shouldFailOnError(true) // by default, JMH omits a benchmark that throws or crashes
                .warmupIterations(3)
                .warmupTime(TimeValue.milliseconds(millis))
                .measurementIterations(section == null ? 5 : PUBLISHED_ITERATIONS)
                .measurementTime(TimeValue.milliseconds(millis))
                .jvmArgsPrepend(java.toArray(String[]::new)) // a second jvmArgsAppend would replace the first
                .jvmArgsAppend("-Dkvstore.bench.directory=" + System.getProperty("kvstore.bench.directory", "."))
                .addProfiler(GCProfiler.class);
        String command = ShellWords.join(
                "benchmarks/run parts", spec.commandLine().getParseResult().originalArgs());
        return new PartsReport(command, machine, figures(run(options)), retained);
    }

    private Collection<RunResult> run(OptionsBuilder options) throws RunnerException {
        try {
            return new Runner(options.build()).run();
        } catch (NoBenchmarksException e) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(),
                    "no part has " + String.join(" or ", patterns)
                            + " in its name; there are Log, Commit, Memtable, Table, Filter, Codec and more",
                    e);
        }
    }

    private static List<ComponentResult> figures(Collection<RunResult> results) {
        return results.stream().map(PartsMain::figure).toList();
    }

    private static ComponentResult figure(RunResult result) {
        BenchmarkParams params = result.getParams();
        Result<?> primary = result.getPrimaryResult();
        Result<?> allocated = result.getSecondaryResults().get("gc.alloc.rate.norm");
        String entries = params.getParam("entries");
        String part = primary.getLabel().replaceFirst("By[0-9]+$", "");
        double divisor = perEntry(part, entries);
        String engine = params.getParam("engine");
        return new ComponentResult(
                engine == null ? part : part + ", " + engine,
                entries == null ? 0 : Long.parseLong(entries),
                params.getThreads(),
                primary.getScore() / divisor,
                primary.getScoreError() / divisor,
                divisor == 1 ? primary.getScoreUnit() : "ns/entry",
                allocated == null ? 0 : allocated.getScore() / divisor);
    }

    /** Returns the divisor that converts the score of a benchmark over all entries to a score per entry. */
    private static double perEntry(String part, @Nullable String entries) {
        if (part.endsWith("Fill") || part.equals("memtableScan") || part.equals("jdkScan")) {
            return entries == null ? 1 : Double.parseDouble(entries);
        }
        return part.endsWith("ableScan") || part.endsWith("ableWrite") ? TableBenchmark.ENTRIES : 1;
    }
}
