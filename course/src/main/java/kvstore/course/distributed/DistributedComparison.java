package kvstore.course.distributed;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import kvstore.bench.StoreLocation;
import kvstore.bench.process.AtExit;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Json;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.FlagGroup;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Program;
import kvstore.course.learn.StudentCode;
import kvstore.course.learn.Week;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code kv compare} for the weeks from 4 to 10. The weeks run one after the other, so that none slows another. */
public final class DistributedComparison {
    private static final List<String> OPTIONS = List.of("--engines", "--mine", "--in", "--json", "--replace");

    private final CommandContext context;
    private final List<Week> weeks;

    private record Report(int keys, int valueBytes, int clients, List<WeekResult> weeks) {}

    /** The destination of one of the outputs. */
    @FunctionalInterface
    public interface Printer {
        void print(String text) throws IOException;
    }

    /** Rejects the names and options that do not belong in such a comparison. */
    public DistributedComparison(CommandContext context, List<String> names, ParseResult commandLine) {
        this.context = context;
        this.weeks = names.stream().map(DistributedComparison::week).toList();
        if (weeks.stream().distinct().count() < weeks.size()) {
            throw new IllegalArgumentException("a week is named twice; name each week once");
        }
        List<String> useless = commandLine.asCommandLineList().stream()
                .flatMap(level -> level.getParseResult().matchedOptions().stream())
                .map(OptionSpec::longestName)
                .filter(option -> !OPTIONS.contains(option) && !FlagGroup.isIn(option, false, FlagGroup.OUTPUT))
                .distinct()
                .toList();
        if (!useless.isEmpty()) {
            throw new IllegalArgumentException(
                    "weeks 4 to 10 are compared with a fixed workload; leave out " + String.join(", ", useless));
        }
    }

    /** Returns whether one of the names is a week after those that build an engine. */
    public static boolean isNamedIn(List<String> names) {
        return names.stream().anyMatch(DistributedComparison::isLaterWeek);
    }

    private static boolean isLaterWeek(String name) {
        return Week.names().indexOf(name.split(":", -1)[0]) >= Week.names().indexOf(Week.WEEK4.toString());
    }

    private static Week week(String name) {
        if (!isLaterWeek(name)) {
            throw new IllegalArgumentException("'" + name + "' is not one of week4 to week10, which run as processes;"
                    + " compare engines in a separate command");
        }
        if (name.contains(":")) {
            throw new IllegalArgumentException("weeks 4 to 10 have fixed settings; leave out those of '" + name + "'");
        }
        Week week = Week.named(name);
        if (week.compareTo(Week.WEEK10) > 0) {
            throw new IllegalArgumentException(
                    week + " is an elective with an API of its own, and cannot be compared; name weeks from 4 to 10");
        }
        return week;
    }

    /**
     * Measures the weeks, prints the table, and returns the exit status.
     *
     * @param in the parent of the temporary files; {@code null} for the default
     * @param json receives all measurements
     */
    public int run(@Nullable Path in, Printer tables, Printer json) throws IOException, InterruptedException {
        Path parent = StoreLocation.choose(in, context.environment().variable("TMPDIR"));
        List<WeekResult> results = new CopyOnWriteArrayList<>();
        try (ScratchDirectory scratch = ScratchDirectory.in(parent.toAbsolutePath(), "compare")) {
            scratch.removeLeftOvers("a comparison", note -> context.note("kv: " + note));
            Map<Week, Program> programs = compile();
            try (Closeable _ = AtExit.closing(() -> print(List.copyOf(results), tables, json)); // also after Ctrl-C
                    ProgressDisplay progress =
                            ProgressDisplay.ofSteps(context, "compare", (long) weeks.size() * Experiment.STEPS)) {
                for (Map.Entry<Week, Program> week : programs.entrySet()) {
                    long[] step = {(long) results.size() * Experiment.STEPS};
                    Consumer<String> steps = next -> progress.at(step[0]++, week.getKey() + ": " + next);
                    results.add(measure(week.getKey(), week.getValue(), scratch.path(), steps));
                }
            }
        }
        List<WeekResult> wrong = results.stream().filter(WeekResult::isWrong).toList();
        wrong.forEach(week -> context.note("kv: " + week.name + " lost acknowledged writes with all disks intact"));
        if (!wrong.isEmpty()) {
            return ExitStatus.DAMAGED;
        }
        return results.stream().allMatch(week -> week.diskLost != null) ? ExitStatus.DONE : ExitStatus.IO_ERROR;
    }

    private void print(List<WeekResult> results, Printer tables, Printer json) throws IOException {
        if (results.isEmpty()) {
            return;
        }
        tables.print(ResultTable.of(results, context.flags().style()::text));
        results.forEach(week -> week.problems.forEach(problem -> context.note("kv: " + week.name + ": " + problem)));
        json.print(Json.write(new Report(Experiment.KEYS, Ledger.VALUE_BYTES, Experiment.CLIENTS, results)));
    }

    /** Compiles all copies first, so that a compile error costs no wait. Our code replaces a week that was skipped. */
    private Map<Week, Program> compile() throws IOException {
        Map<Week, Program> programs = new LinkedHashMap<>();
        weeks.forEach(week -> programs.put(week, Program.reference()));
        if (!context.flags().mine) {
            return programs;
        }
        StudentCode code = new StudentCode(context.environment());
        return code.together(() -> {
            for (Week week : weeks) {
                if (code.hasCopy(week)) {
                    programs.put(week, Program.of(week, code));
                }
            }
            List<Week> skipped = weeks.stream()
                    .filter(week -> Program.reference().equals(programs.get(week)))
                    .toList();
            if (skipped.equals(weeks)) {
                throw new IllegalArgumentException("--mine needs a working copy of one of these weeks; begin with"
                        + " 'kv learn start " + weeks.getLast() + "', or leave out --mine");
            }
            skipped.forEach(code::skip);
            return programs;
        });
    }

    /** A failure ends only this week's experiment. Its remaining cells stay empty. */
    private WeekResult measure(Week week, Program program, Path scratch, Consumer<String> progress)
            throws IOException, InterruptedException {
        boolean isMine = program.copy() != null;
        WeekResult result = new WeekResult((isMine ? "my-" : "") + week);
        if (!context.environment().terminals().err()) { // a log has no progress bar
            context.note("measuring " + result.name);
        }
        Servers servers = new Servers(week, scratch.resolve(week.toString()), program, context.environment());
        try (Closeable _ = AtExit.closing(servers)) {
            try {
                new Experiment(servers, result).run(progress);
            } catch (IOException e) {
                result.problems.add(String.valueOf(e.getMessage()).replaceFirst("; see .*", "")
                        + "; to keep the logs, use 'kv learn run " + week + (isMine ? " --mine'" : "'"));
            }
        }
        return result;
    }
}
