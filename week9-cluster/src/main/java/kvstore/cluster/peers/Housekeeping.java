package kvstore.cluster.peers;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.cluster.group.ThreadTimer;
import kvstore.net.link.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Runs periodic tasks on one thread. A failed task is retried in each period, and a repeated error is logged only once.
 */
public final class Housekeeping implements Closeable {
    static final long PERIOD_MILLIS = 500;

    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, Workers.named("kvstore-housekeeping"));
    private final Consumer<String> log;
    private final List<Chore> chores = new CopyOnWriteArrayList<>();

    /** @param log receives the error messages */
    public Housekeeping(Consumer<String> log) {
        this.log = log;
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** A task that may fail and succeed on a later run. */
    @FunctionalInterface
    public interface Work {
        void run() throws IOException;
    }

    /**
     * Schedules a periodic task.
     *
     * @param failure describes the consequence of a failure, for the log
     * @return a trigger that runs the task at once, asynchronously
     */
    public synchronized Runnable repeat(String failure, Work work) {
        Chore chore = new Chore(failure, work);
        if (chores.isEmpty()) {
            schedule(this::tick, TimeUnit.MILLISECONDS.toNanos(PERIOD_MILLIS));
        }
        chores.add(chore);
        schedule(chore, 0);
        return () -> schedule(chore, 0);
    }

    /** Runs all tasks in one wake-up, at the same time as those of other groups, so that their probes share messages. */
    private void tick() {
        chores.forEach(Chore::run);
        schedule(this::tick, ThreadTimer.nanosUntilTick(PERIOD_MILLIS));
    }

    private void schedule(Runnable task, long nanos) {
        try {
            var unused = thread.schedule(task, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            // Closed: no more tasks need to run.
        }
    }

    private final class Chore implements Runnable {
        private final String failure;
        private final Work work;
        private @Nullable String logged;

        Chore(String failure, Work work) {
            this.failure = failure;
            this.work = work;
        }

        @Override
        public void run() {
            if (thread.isShutdown()) {
                return;
            }
            try {
                work.run();
                logged = null;
            } catch (IOException | RuntimeException | Error e) { // anything uncaught would cancel the schedule
                String reason = String.valueOf(e.getMessage());
                if (!reason.equals(logged) && !thread.isShutdown()) {
                    log.accept(failure + ": " + reason);
                    logged = reason;
                }
            }
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
