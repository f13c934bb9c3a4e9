package kvstore.base;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kvstore.io.internal.Uninterruptible;
import org.jspecify.annotations.Nullable;

/**
 * Runs a store's background task as a series of steps, either on a dedicated thread or on a pool shared with other
 * stores. In a shared pool the task uses at most one thread, and releases it after each step.
 *
 * <p><b>Threads.</b> Thread-safe; steps never overlap. Waits are uninterruptible and preserve the interrupt status.
 */
public final class BackgroundWork {
    /** Returned by a step if there is no work until the next {@link #wake}. */
    public static final long UNTIL_WOKEN = Long.MAX_VALUE;

    /** Returned by the last step. */
    public static final long ENDED = -1;

    private final Steps steps;
    private final Executor ownThread;
    private final @Nullable ScheduledExecutorService shared;

    /** Allocated in advance, so that a step can start even when memory is exhausted. */
    private final Runnable turn = this::takeTurn;

    /** Guards the fields below, and is notified when they change. */
    private final Object monitor = new Object();

    private boolean started;
    private boolean running;
    private boolean woken;
    private boolean ended;
    private @Nullable Future<?> timer;

    /** The background task. */
    public interface Steps {
        /** Performs the work that is due, and returns the delay in milliseconds until the next step. */
        long next();

        /** Called once, after the last step or after a step has thrown. */
        void ended();
    }

    /**
     * Creates the task, which does not run until {@link #start} is called.
     *
     * @param ownThread starts a thread for each task
     * @param shared a pool shared by several stores, or {@code null} to use a dedicated thread
     */
    public BackgroundWork(Steps steps, Executor ownThread, @Nullable ScheduledExecutorService shared) {
        this.steps = steps;
        this.ownThread = ownThread;
        this.shared = shared;
    }

    /** Starts the task. If no thread can be created, a later {@link #awaitEnd} returns immediately. */
    public void start() {
        synchronized (monitor) {
            if (shared == null) {
                ownThread.execute(this::runAll);
            }
            started = true;
        }
        wake();
    }

    /** Signals that there may be work to do. */
    public void wake() {
        synchronized (monitor) {
            woken = true;
            monitor.notifyAll();
            if (shared != null && started && !running && !ended) {
                shared.execute(turn);
                running = true;
            }
        }
    }

    /**
     * Blocks until the last step has finished. Call {@link #wake} first, so that the task notices that it should end.
     */
    public void awaitEnd() {
        synchronized (monitor) {
            Uninterruptible.waitUntil(monitor, () -> !started || ended);
        }
    }

    private void runAll() {
        try {
            long pause = steps.next();
            while (pause != ENDED) {
                awaitWoken(pause);
                pause = steps.next();
            }
        } finally {
            end();
        }
    }

    private void awaitWoken(long pauseMillis) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMillis);
        synchronized (monitor) {
            long left = pauseMillis;
            while (!woken && left > 0) {
                try {
                    monitor.wait(pauseMillis == UNTIL_WOKEN ? 0 : left);
                } catch (InterruptedException e) {
                    woken = true; // treat a stray interrupt as a harmless spurious wake-up
                }
                left = pauseMillis == UNTIL_WOKEN ? left : TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            }
            woken = false;
        }
    }

    private void takeTurn() {
        synchronized (monitor) {
            woken = false;
        }
        long pause = ENDED;
        try {
            pause = steps.next();
        } catch (Throwable e) { // the executor would swallow it
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        } finally {
            if (pause == ENDED) {
                end();
            } else {
                giveBack(pause);
            }
        }
    }

    /**
     * Releases the shared thread. If there is more work, the task rejoins the end of the queue, so that other stores
     * run first.
     */
    private void giveBack(long pauseMillis) {
        ScheduledExecutorService threads = shared;
        synchronized (monitor) {
            running = false;
            if (timer != null) {
                timer.cancel(false);
                timer = null;
            }
            if (threads != null && (woken || pauseMillis == 0)) {
                threads.execute(turn);
                running = true;
            } else if (threads != null && pauseMillis < UNTIL_WOKEN) {
                timer = threads.schedule(this::wake, pauseMillis, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void end() {
        try {
            steps.ended();
        } finally {
            synchronized (monitor) {
                ended = true;
                running = false;
                monitor.notifyAll();
            }
        }
    }
}
