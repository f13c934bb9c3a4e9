package kvstore.cluster.peers;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.cluster.group.ThreadTimer;
import kvstore.net.link.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Runs periodic tasks. A failed task is retried in each period, and a repeated error is logged only once.
 *
 * <p><b>Threads.</b> Thread-safe. A task never overlaps itself, but may overlap the others. In each period a worker runs
 * the due tasks in order. If one blocks, as on a hung disk or a silent node, the next period's worker continues with the
 * rest, so each task that blocks delays them by one period at most.
 */
public final class Housekeeping implements Closeable {
    static final long PERIOD_MILLIS = 500;

    private final ScheduledThreadPoolExecutor clock =
            new ScheduledThreadPoolExecutor(1, Workers.named("kvstore-period"));
    private final ExecutorService workers = Workers.atMost(Integer.MAX_VALUE, "kvstore-housekeeping");
    private final Consumer<String> log;
    private final List<Chore> chores = new ArrayList<>();
    private final Deque<Chore> due = new ArrayDeque<>();

    /** @param log receives the error messages */
    public Housekeeping(Consumer<String> log) {
        this.log = log;
        clock.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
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
        trigger(chore);
        return () -> trigger(chore);
    }

    private synchronized void trigger(Chore chore) {
        due.remove(chore);
        due.addFirst(chore);
        schedule(this::startWorker, 0);
    }

    /** Runs all tasks in one wake-up, at the same time as those of other groups, so that their probes share messages. */
    private void tick() {
        schedule(this::tick, ThreadTimer.nanosUntilTick(PERIOD_MILLIS));
        synchronized (this) {
            chores.stream()
                    .filter(chore -> !chore.isRunning && !due.contains(chore))
                    .forEach(due::add);
        }
        startWorker();
    }

    private void schedule(Runnable task, long nanos) {
        try {
            var _ = clock.schedule(task, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            // Closed: no more tasks need to run.
        }
    }

    private void startWorker() {
        try {
            workers.execute(this::runDueTasks);
        } catch (OutOfMemoryError | RejectedExecutionException noThread) {
            runDueTasks(); // does nothing if closed
        }
    }

    private void runDueTasks() {
        for (Chore next = take(); next != null; next = take()) {
            next.run();
        }
    }

    private synchronized @Nullable Chore take() {
        for (Chore chore : due) {
            if (!chore.isRunning && !clock.isShutdown()) {
                due.remove(chore);
                chore.isRunning = true;
                return chore;
            }
        }
        return null;
    }

    /** Returns whether each task has begun and ended a run after the given {@link System#nanoTime}. */
    public synchronized boolean haveAllRunSince(long nanos) {
        return chores.stream().allMatch(chore -> chore.lastRunNanos.orElse(nanos) - nanos > 0);
    }

    private final class Chore {
        private final String failure;
        private final Work work;
        private @Nullable String logged;
        private volatile boolean isRunning;

        /** The start of the last run that has ended. */
        private volatile OptionalLong lastRunNanos = OptionalLong.empty();

        Chore(String failure, Work work) {
            this.failure = failure;
            this.work = work;
        }

        void run() {
            long started = System.nanoTime();
            try {
                work.run();
                logged = null;
            } catch (IOException | RuntimeException | Error e) { // anything uncaught would end the worker
                String reason = String.valueOf(e.getMessage());
                if (!reason.equals(logged) && !clock.isShutdown()) {
                    log.accept(failure + ": " + reason);
                    logged = reason;
                }
            } finally {
                lastRunNanos = OptionalLong.of(started);
                isRunning = false;
            }
        }
    }

    /** Starts no further task. Does not wait for those that are running. */
    @Override
    public void close() {
        clock.shutdown();
        workers.shutdown();
    }
}
