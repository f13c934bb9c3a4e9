package kvstore.net.link;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.io.internal.Uninterruptible;

/** Thread pools for blocking disk work, which must stay off the network threads. */
public final class Workers {
    private static final int IDLE_SECONDS = 10;
    private static final int CLOSE_SECONDS = 60;

    private static final int FEW_THREADS = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
    private static final int MAX_COMPENSATING_THREADS = 1024;

    private Workers() {}

    /** Returns a fixed-size pool with an unbounded queue, for short tasks such as reads. */
    public static ExecutorService few(String name) {
        ThreadPoolExecutor workers = new ThreadPoolExecutor(
                FEW_THREADS, FEW_THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named(name));
        workers.allowCoreThreadTimeOut(true);
        return workers;
    }

    /**
     * Like {@link #few}, for tasks that may also wait for another server. The pool adds a thread while a task waits in
     * {@link ForkJoinPool#managedBlock}. With fixed pools, two servers that wait for each other would deadlock.
     */
    public static ExecutorService compensating(String name) {
        AtomicInteger number = new AtomicInteger();
        return new ForkJoinPool(
                FEW_THREADS,
                pool -> {
                    ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
                    thread.setName(name + "-" + number.incrementAndGet());
                    return thread;
                },
                null, // the default handler for uncaught exceptions
                true, // FIFO
                0, // no extra threads are kept
                FEW_THREADS + MAX_COMPENSATING_THREADS,
                FEW_THREADS,
                saturated -> true, // at the limit, block instead of throwing
                IDLE_SECONDS,
                TimeUnit.SECONDS);
    }

    /** Returns a pool without a queue, for tasks that may take minutes. Tasks beyond the thread limit are rejected. */
    public static ExecutorService atMost(int threads, String name) {
        return new ThreadPoolExecutor(
                0, threads, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), named(name));
    }

    public static ThreadFactory named(String name) {
        AtomicInteger number = new AtomicInteger();
        return work -> {
            Thread thread = new Thread(work, name + "-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Shuts down the pool and waits for submitted tasks to finish. */
    public static void close(ExecutorService workers) {
        workers.shutdown();
        awaitEnd(workers::awaitTermination, CLOSE_SECONDS);
    }

    /** Waits uninterruptibly for termination. Returns false on timeout. */
    public static boolean awaitEnd(End end, int seconds) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        return Uninterruptible.await(() -> end.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    }

    /** A timed wait for termination, such as {@link ExecutorService#awaitTermination}. */
    public interface End {
        boolean await(long time, TimeUnit unit) throws InterruptedException;
    }
}
