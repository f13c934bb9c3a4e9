package kvstore.cli.command;

import java.util.OptionalLong;
import kvstore.cli.terminal.Style;
import kvstore.cli.transfer.Progress;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/** A progress bar on standard error if that is a terminal, and nothing otherwise. */
public final class ProgressDisplay implements Progress, AutoCloseable {
    private final @Nullable ProgressBar bar;
    private final boolean countsBytes;

    /**
     * Creates a bar that counts bytes or entries.
     *
     * @param task a one-word label
     * @param totalBytes the input size, if known; otherwise the bar counts entries
     */
    public ProgressDisplay(CommandContext context, String task, OptionalLong totalBytes) {
        countsBytes = totalBytes.isPresent();
        bar = context.environment().terminals().err()
                ? builder(context, task)
                        .setInitialMax(totalBytes.orElse(-1))
                        .setUnit(countsBytes ? " MiB" : " entries", countsBytes ? 1 << 20 : 1)
                        .build()
                : null;
    }

    /** @param unit a one-word name for the counted items; the total is passed with each call of {@link #of} */
    public ProgressDisplay(CommandContext context, String task, String unit) {
        countsBytes = false;
        bar = context.environment().terminals().err()
                ? builder(context, task).setUnit(" " + unit, 1).build()
                : null;
    }

    private ProgressDisplay(@Nullable ProgressBar bar) {
        this.bar = bar;
        this.countsBytes = false;
    }

    /**
     * Creates a bar for a few sequential steps.
     *
     * @param total the number of steps
     */
    public static ProgressDisplay ofSteps(CommandContext context, String task, long total) {
        return new ProgressDisplay(
                context.environment().terminals().err()
                        ? builder(context, task)
                                .setInitialMax(total)
                                .setUnit("", 1)
                                .clearDisplayOnFinish()
                                .build()
                        : null);
    }

    private static ProgressBarBuilder builder(CommandContext context, String task) {
        return ProgressBar.builder()
                .setTaskName(task)
                .setStyle(style(context))
                .setConsumer(new ProgressLine(context.environment().err()))
                .continuousUpdate()
                .setUpdateIntervalMillis(200);
    }

    private static ProgressBarStyle style(CommandContext context) {
        if (context.flags().style() == Style.PLAIN) {
            return ProgressBarStyle.ASCII;
        }
        return context.environment().variable("NO_COLOR") == null
                ? ProgressBarStyle.COLORFUL_UNICODE_BLOCK
                : ProgressBarStyle.UNICODE_BLOCK;
    }

    @Override
    public void at(long entries, long bytes) {
        if (bar != null) {
            bar.stepTo(countsBytes ? bytes : entries);
        }
    }

    /** Updates the completed count and the currently known total. */
    public void of(long done, long all) {
        if (bar != null) {
            bar.maxHint(all);
            bar.stepTo(done);
        }
    }

    /** Updates the completed count and the label of the next step. */
    public void at(long done, String next) {
        if (bar != null) {
            bar.stepTo(done);
            bar.setExtraMessage(" " + next);
        }
    }

    @Override
    public void close() {
        if (bar != null) {
            bar.close();
        }
    }
}
