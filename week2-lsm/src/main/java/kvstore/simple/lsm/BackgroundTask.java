package kvstore.simple.lsm;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import kvstore.simple.adapter.SimpleStore.Change;
import org.jspecify.annotations.Nullable;

/**
 * Recurring work, such as a flush, that an executor runs on request. Two runs never overlap, and none follows a failed
 * one. A thread that waits for a run that has not begun performs it itself, so a test's executor may delay it forever.
 */
public final class BackgroundTask implements Closeable {
    /** Starts a thread for each run. That takes far less time than the run, and leaves no pool to shut down. */
    public static final Executor THREADS =
            run -> Thread.ofPlatform().name("kvstore-background").daemon().start(run);

    private final String name;
    private final Executor executor;
    private final Change work;
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private final ReentrantLock running = new ReentrantLock();
    private volatile @Nullable Throwable failure;
    private volatile boolean isFailureReported;

    /** Guarded by {@link #running}. */
    private boolean closed;

    public BackgroundTask(String name, Executor executor, Change work) {
        this.name = name;
        this.executor = executor;
        this.work = work;
    }

    /** Requests a run that begins after this call, and does not wait for it. */
    public void start() {
        if (!isRequested.getAndSet(true)) {
            executor.execute(this::runIfRequested);
        }
    }

    /** Waits until the requested runs have ended. Throws if a run has failed. */
    public void await() throws IOException {
        runIfRequested();
        throwIfFailed();
    }

    /** Like {@link #await}, and then performs a change on this thread, while no run can begin. */
    public void runAlone(Change change) throws IOException {
        running.lock();
        try {
            await();
            change.run();
        } finally {
            running.unlock();
        }
    }

    /** Throws if a run has failed, without waiting. */
    public void throwIfFailed() throws IOException {
        Throwable cause = failure;
        if (cause != null) {
            isFailureReported = true;
            switch (cause) {
                case RuntimeException bug -> throw bug;
                case Error error -> throw error;
                default -> throw new IOException("the " + name + " failed: " + cause.getMessage(), cause);
            }
        }
    }

    public boolean hasFailed() {
        return failure != null;
    }

    public boolean isBusy() {
        return isRequested.get() || running.isLocked();
    }

    private void runIfRequested() {
        running.lock();
        try {
            if (isRequested.getAndSet(false) && failure == null && !closed) {
                work.run();
            }
        } catch (IOException | RuntimeException | Error e) {
            failure = e;
        } finally {
            running.unlock();
        }
    }

    /** Completes the requested runs, and allows no more. Throws a failure that no caller has received yet. */
    @Override
    public void close() throws IOException {
        running.lock();
        try {
            runIfRequested();
            closed = true;
        } finally {
            running.unlock();
        }
        if (!isFailureReported) {
            throwIfFailed();
        }
    }
}
