package kvstore.cli.maintenance;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import org.jspecify.annotations.Nullable;

/** Runs a task, and shows a progress bar on a terminal if it takes more than two seconds. */
final class DelayedProgress {
    private static final int PERCENT = 100;
    private static final long TIMEOUT_MILLIS = 2000;
    private static final long MILLIS_A_LOOK = 200;

    private final CommandContext context;
    private final String task;
    private final LongSupplier percentDone;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private @Nullable ProgressDisplay progress;
    private boolean ended;

    /** The task to run. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }

    /**
     * @param task a one-word label
     * @param percentDone polled several times a second, from another thread
     */
    DelayedProgress(CommandContext context, String task, LongSupplier percentDone) {
        this.context = context;
        this.task = task;
        this.percentDone = percentDone;
    }

    void run(Work work) throws IOException {
        if (context.environment().terminals().err()) {
            var _ = clock.scheduleWithFixedDelay(this::look, TIMEOUT_MILLIS, MILLIS_A_LOOK, TimeUnit.MILLISECONDS);
        }
        try {
            work.run();
        } finally {
            end();
        }
    }

    private synchronized void look() {
        if (ended) {
            return;
        }
        ProgressDisplay shown = progress == null ? ProgressDisplay.ofSteps(context, task, PERCENT) : progress;
        progress = shown;
        shown.of(Math.min(percentDone.getAsLong(), PERCENT), PERCENT);
    }

    private synchronized void end() {
        ended = true;
        clock.shutdownNow();
        if (progress != null) {
            progress.close();
        }
    }
}
