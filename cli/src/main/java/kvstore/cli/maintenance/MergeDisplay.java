package kvstore.cli.maintenance;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import org.jspecify.annotations.Nullable;

/**
 * Compacts a store, and shows a progress bar on a terminal after two seconds. If several compactions run in sequence,
 * the bar shows the current one.
 */
final class MergeDisplay {
    private static final int PERCENT = 100;
    private static final long TIMEOUT_MILLIS = 2000;
    private static final long MILLIS_A_LOOK = 200;

    private final CommandContext context;
    private final KeyValueStore store;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private @Nullable ProgressDisplay progress;
    private boolean ended;

    MergeDisplay(CommandContext context, KeyValueStore store) {
        this.context = context;
        this.store = store;
    }

    void compact(KeyRange range) throws IOException {
        if (context.environment().terminals().err()) {
            var _ = clock.scheduleWithFixedDelay(this::look, TIMEOUT_MILLIS, MILLIS_A_LOOK, TimeUnit.MILLISECONDS);
        }
        try {
            store.compact(range);
        } finally {
            end();
        }
    }

    private synchronized void look() {
        if (ended) {
            return;
        }
        ProgressDisplay shown = progress == null ? ProgressDisplay.ofSteps(context, "merge", PERCENT) : progress;
        progress = shown;
        shown.of(store.stats().value("compaction_progress").orElse(0), PERCENT);
    }

    private synchronized void end() {
        ended = true;
        clock.shutdownNow();
        if (progress != null) {
            progress.close();
        }
    }
}
