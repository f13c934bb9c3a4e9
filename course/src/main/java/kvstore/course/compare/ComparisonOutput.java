package kvstore.course.compare;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import kvstore.bench.report.Json;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.terminal.Style;
import kvstore.course.compare.engines.Comparison;
import kvstore.course.compare.engines.ComparisonResult;
import kvstore.course.compare.engines.ComparisonText;
import kvstore.course.compare.engines.EarlierResults;
import kvstore.course.compare.engines.Pair;
import kvstore.course.compare.engines.Report;
import org.jspecify.annotations.Nullable;

/**
 * Shows a comparison of engines: its progress, its counts as soon as they are known, and its results.
 *
 * <p><b>Threads.</b> After Ctrl-C a shutdown hook calls {@link #close}, which prints the results so far.
 */
final class ComparisonOutput implements Comparison.Listener, Closeable {
    private final CommandContext context;
    private final ReportFlags flags;
    private final List<Pair> steps;
    private final @Nullable EarlierResults earlier;
    private final int turns;

    // Guarded by this object's lock.
    private @Nullable ProgressDisplay progress;
    private @Nullable ComparisonResult latest;
    private boolean isClosed;

    /** @param turns the highest number of turns, including those of the warm-up */
    ComparisonOutput(
            CommandContext context, ReportFlags flags, List<Pair> steps, @Nullable EarlierResults earlier, int turns) {
        this.context = context;
        this.flags = flags;
        this.steps = steps;
        this.earlier = earlier;
        this.turns = turns;
    }

    @Override
    public synchronized void measuring(String contender, int run, int turn) {
        if (isClosed) {
            return;
        }
        boolean isFirst = progress == null;
        if (progress == null) {
            progress = ProgressDisplay.ofSteps(context, "compare", turns);
        }
        progress.at(turn, (run == 0 ? "warm-up" : "run " + run) + ": " + contender);
        if (!hasBar()) { // a log gets a dot for each turn
            context.environment().err().print(isFirst ? "measuring ." : ".");
            context.environment().err().flush();
        }
    }

    private boolean hasBar() {
        return context.environment().terminals().err();
    }

    private void hideProgress() {
        if (progress != null) {
            progress.close();
            progress = null;
            if (!hasBar()) {
                context.environment().err().println();
            }
        }
    }

    @Override
    public synchronized void reached(ComparisonResult outcome) throws IOException {
        if (!isClosed && latest == null) {
            hideProgress();
            flags.print(
                    context,
                    ComparisonText.counts(report(outcome), context.flags().style()::text));
        }
        latest = outcome;
    }

    /** Prints what follows the counts, and writes the files. */
    synchronized void finish(ComparisonResult outcome) throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        hideProgress();
        Report report = report(outcome);
        Style style = context.flags().style();
        flags.print(context, ComparisonText.summary(report, flags.details, style::text));
        context.environment().err().print(ComparisonText.warnings(report, style::text));
        if (earlier != null && earlier.isOfAnotherMachine(outcome)) {
            context.note(
                    "kv: warning: the baseline is from another machine, file system or Java, so its times differ anyway");
        }
        flags.writePages(report);
        flags.writeJson(context, Json.write(outcome));
    }

    private Report report(ComparisonResult outcome) {
        return new Report(earlier == null ? outcome : earlier.beside(outcome), steps);
    }

    @Override
    public synchronized void close() throws IOException {
        if (latest != null) {
            finish(latest.interrupted());
        }
        isClosed = true;
        hideProgress();
    }
}
