package kvstore.io.internal;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Executors for the background work of stores. An idle thread waits one second for another task, because starting a
 * thread takes about as long as opening a small store, and applications often open several.
 *
 * <p>All threads are daemons, so a program that does not close its store can still exit.
 */
public final class BackgroundThreads {
    private BackgroundThreads() {}

    /**
     * Returns an executor that starts each task immediately on a dedicated thread.
     *
     * <p>{@link Executor#execute} throws {@link OutOfMemoryError} if no thread can be created.
     *
     * @param name the thread name
     */
    public static Executor named(String name) {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), factory(name));
    }

    /** Starts a fixed-size pool whose threads run tasks in order until it is shut down. */
    public static ScheduledExecutorService pool(String name, int threads) {
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(threads, factory(name));
        pool.setRemoveOnCancelPolicy(true);
        pool.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        pool.prestartAllCoreThreads(); // start now: there may be no memory for new threads later
        return pool;
    }

    private static ThreadFactory factory(String name) {
        return work -> {
            Thread thread = new Thread(null, work, name, 0, false); // does not inherit thread-local values
            thread.setDaemon(true);
            thread.setContextClassLoader(null); // the thread may outlive the application that started it
            return thread;
        };
    }

    /** Like {@link #resultOf}, but also rethrows an {@link IOException} or a {@link RuntimeException}. */
    public static <T> T ioResultOf(FutureTask<T> task) throws IOException {
        try {
            return resultOf(task);
        } catch (IllegalStateException failed) {
            switch (failed.getCause()) {
                case IOException e -> throw e;
                case RuntimeException e -> throw e;
                case null, default -> throw failed;
            }
        }
    }

    /**
     * Waits uninterruptibly for a task's result, preserving the interrupt status. Rethrows an {@link Error} and wraps
     * any other failure.
     */
    public static <T> T resultOf(FutureTask<T> task) {
        try {
            return Uninterruptible.await(task::get);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("a background task failed", e.getCause());
        }
    }
}
