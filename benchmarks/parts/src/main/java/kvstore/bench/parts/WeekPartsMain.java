package kvstore.bench.parts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import kvstore.bench.process.LargePages;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Provenance;
import kvstore.bench.report.Table;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * {@code benchmarks/run parts WEEK [--mine]}: runs a week's JMH benchmarks, and prints a Markdown table. The script
 * validates the arguments, and for {@code --mine} puts the student's classes first on the class path.
 */
public final class WeekPartsMain {
    /** @param original the figure in the "Performance Characteristics" of the original course, if it has one */
    private record Row(int week, String method, String label, String original) {}

    private static final List<Row> ROWS = List.of(
            new Row(1, "append", "append", ""),
            new Row(1, "appendAndSync", "append and fsync", "1 to 2 ms"),
            new Row(1, "appendBatchAndSync", "append 100 puts and fsync", ""),
            new Row(1, "mapGet", "map get", "100 ns"),
            new Row(2, "smallListPut", "skip-list put, 1,000 keys", "100 to 200 ns"),
            new Row(2, "listPut", "skip-list put", "100 to 200 ns"),
            new Row(2, "smallListGet", "skip-list get, 1,000 keys", "200 ns"),
            new Row(2, "listGet", "skip-list get", "200 ns"),
            new Row(2, "tableGet", "table get", "1 to 5 ms"),
            new Row(2, "tableMiss", "table get, missing key", ""),
            new Row(3, "filterHit", "filter, present key", ""),
            new Row(3, "blockSearch", "search a block", ""),
            new Row(3, "blockDecompress", "decompress a block", ""),
            new Row(3, "uncachedGet", "table get without the cache", ""),
            new Row(3, "cachedGet", "table get from the cache", ""),
            new Row(3, "cachedMiss", "table get, missing key", ""));

    /** JMH uses {@code sun.misc.Unsafe}, for which each fork would print a warning. */
    private static final String ALLOW_UNSAFE = "--sun-misc-unsafe-memory-access=allow";

    private WeekPartsMain() {}

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(directory);
        Table table = new Table("", List.of("time", "error", "bytes allocated", "the original"));
        for (Row row : ROWS) {
            if (arguments[0].equals("weeks") || arguments[0].equals("week" + row.week())) {
                String label = "week " + row.week() + ": " + row.label();
                System.err.println(label);
                try {
                    table.row(label, cells(row, measure(row, directory)));
                } catch (RunnerException e) {
                    System.err.println("benchmarks/run: the benchmark failed: " + reason(e));
                    if (arguments.length > 1) {
                        System.err.println("Test your code with './kv learn check week" + row.week() + "'.");
                    }
                    System.exit(1);
                }
            }
        }
        MarkdownPage page = new MarkdownPage();
        page.table(table);
        page.paragraph(Provenance.of(machine, "benchmarks/run parts " + String.join(" ", arguments)));
        System.out.print(page.end());
    }

    private static RunResult measure(Row row, Path directory) throws RunnerException {
        Options options = new OptionsBuilder()
                .include("Week" + row.week() + "Benchmark\\." + row.method() + "$")
                .mode(Mode.AverageTime)
                .timeUnit(TimeUnit.NANOSECONDS)
                .forks(1)
                .warmupIterations(4)
                .warmupTime(TimeValue.milliseconds(500))
                .measurementIterations(12)
                .measurementTime(TimeValue.milliseconds(500))
                .jvmArgs(LargePages.with("-Xmx1g", ALLOW_UNSAFE, "-Dkvstore.bench.directory=" + directory)
                        .toArray(String[]::new))
                .addProfiler(GCProfiler.class)
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT)
                .build();
        return new Runner(options).runSingle();
    }

    /** JMH reports the exception of a benchmark as a suppressed exception of its cause. */
    private static Throwable reason(RunnerException e) {
        Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
        return cause.getSuppressed().length > 0 ? cause.getSuppressed()[0] : cause;
    }

    private static List<String> cells(Row row, RunResult result) {
        Result<?> nanos = result.getPrimaryResult();
        Result<?> allocated = result.getSecondaryResults().get("gc.alloc.rate.norm");
        return List.of(
                time(nanos.getScore()),
                String.format(Locale.ROOT, "±%.0f%%", 100 * nanos.getScoreError() / nanos.getScore()),
                allocated == null ? "" : String.format(Locale.ROOT, "%,.0f", allocated.getScore()),
                row.original());
    }

    private static String time(double nanos) {
        if (nanos >= 1e6) {
            return Numbers.plain(nanos / 1e6) + " ms";
        }
        return nanos >= 1e3 ? Numbers.plain(nanos / 1e3) + " µs" : Numbers.plain(nanos) + " ns";
    }
}
