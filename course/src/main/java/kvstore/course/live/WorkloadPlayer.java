package kvstore.course.live;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import kvstore.KeyValueStore;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.cli.terminal.Failures;
import org.jspecify.annotations.Nullable;

/**
 * Runs a workload against a store on a dedicated thread, either continuously at a given pace or step by step. Stops and
 * records the reason when the store reaches its {@link Bounds} or an operation fails.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class WorkloadPlayer implements Closeable {
    private static final long SIZE_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Maximum number of queued steps; more than keyboard auto-repeat produces in practice. */
    static final int MAX_STEPS = 1000;

    private final KeyValueStore store;
    private final EntryGenerator entries;
    private final Bounds bounds;
    private final Thread thread = new Thread(this::run, "kv-workload");

    private final Object monitor = new Object();
    private LiveWorkload workload;
    private Pace pace;
    private boolean playing;
    private int pendingSteps;
    private boolean closing;
    private boolean ended;
    private @Nullable String stopReason;
    private long nextSizeCheck;

    /** Written only by the workload thread. */
    private volatile long operations;

    private volatile @Nullable ExplainedOperation last;

    /** The store size at which the player stops. */
    record Bounds(long bytes, int tables) {}

    /**
     * A snapshot of the player's state.
     *
     * @param stopReason the reason for an automatic stop, or {@code null}
     * @param last the most recent explained operation; {@code null} once unexplained operations have followed
     */
    record State(
            LiveWorkload workload,
            Pace pace,
            boolean playing,
            long operations,
            @Nullable String stopReason,
            @Nullable ExplainedOperation last) {}

    WorkloadPlayer(KeyValueStore store, EntryGenerator entries, Bounds bounds, LiveWorkload workload, Pace pace) {
        this.store = store;
        this.entries = entries;
        this.bounds = bounds;
        this.workload = workload;
        this.pace = pace;
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    void play() {
        synchronized (monitor) {
            playing = true;
            stopReason = null;
            monitor.notifyAll();
        }
    }

    void pause() {
        synchronized (monitor) {
            playing = false;
            monitor.notifyAll();
        }
    }

    /**
     * Pauses, and schedules one explained operation.
     *
     * @throws BusyException if too many steps are queued
     */
    void step() throws BusyException {
        synchronized (monitor) {
            if (pendingSteps >= MAX_STEPS) {
                throw new BusyException(
                        MAX_STEPS + " steps are waiting to be done already; ask for more when they are");
            }
            playing = false;
            stopReason = null;
            pendingSteps++;
            monitor.notifyAll();
        }
    }

    void setPace(Pace next) {
        synchronized (monitor) {
            pace = next;
            monitor.notifyAll();
        }
    }

    void setWorkload(LiveWorkload next) {
        synchronized (monitor) {
            workload = next;
            monitor.notifyAll();
        }
    }

    State state() {
        synchronized (monitor) {
            ExplainedOperation explained = last;
            return new State(workload, pace, playing, operations, stopReason, explained);
        }
    }

    /** Stops the player and waits for the operation in progress to finish. */
    @Override
    public void close() {
        boolean interrupted = false;
        synchronized (monitor) {
            closing = true;
            monitor.notifyAll();
            while (!ended) {
                try {
                    monitor.wait();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** A batch of operations to execute before the controls are checked again. */
    private record Slice(LiveWorkload workload, int operations, boolean explained, long nanos) {}

    private void run() {
        try {
            for (Slice slice = awaitSlice(); slice != null; slice = awaitSlice()) {
                playAtPace(slice);
            }
        } catch (InterruptedException e) {
            stop("it was interrupted"); // happens only at process shutdown
        } finally {
            synchronized (monitor) {
                ended = true;
                monitor.notifyAll();
            }
        }
    }

    private void playAtPace(Slice slice) throws InterruptedException {
        long begun = System.nanoTime();
        try {
            play(slice);
        } catch (IOException | RuntimeException | Error e) { // otherwise the state would stay "playing" forever
            stop(Failures.message(e));
        }
        sleepUntil(begun + slice.nanos);
    }

    private @Nullable Slice awaitSlice() throws InterruptedException {
        synchronized (monitor) {
            while (!playing && pendingSteps == 0 && !closing) {
                monitor.wait();
            }
            if (closing) {
                return null;
            }
            if (pendingSteps > 0) {
                pendingSteps--;
                return new Slice(workload, 1, true, 0);
            }
            return new Slice(workload, pace.sliceOperations(), pace.explains(), pace.sliceNanos());
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // single writer
    private void play(Slice slice) throws IOException {
        for (int i = 0; i < slice.operations; i++) {
            Operation operation = slice.workload.next(entries);
            if (slice.explained) {
                ExplainedOperation explained = operation.explain(store);
                operations++; // count before publishing, so that readers see it counted
                last = explained;
            } else {
                operation.run(store);
                operations++;
            }
        }
        if (!slice.explained) {
            last = null;
        }
        if (System.nanoTime() - nextSizeCheck >= 0) {
            nextSizeCheck = System.nanoTime() + SIZE_CHECK_NANOS;
            String reason = exceededBound();
            if (reason != null) {
                stop(reason);
            }
        }
    }

    private @Nullable String exceededBound() {
        StoreSize size = StoreSize.of(store.picture());
        if (size.bytes() >= bounds.bytes) {
            return "the store has reached " + size.words() + ", the limit that --max-size sets";
        }
        if (size.tables() >= bounds.tables) {
            return "the store has " + size.words() + ", which compaction does not reduce; start a new store";
        }
        return null;
    }

    private void sleepUntil(long deadline) throws InterruptedException {
        synchronized (monitor) {
            for (long left = deadline - System.nanoTime();
                    left > 0 && playing && !closing;
                    left = deadline - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(monitor, left);
            }
        }
    }

    private void stop(String reason) {
        synchronized (monitor) {
            playing = false;
            pendingSteps = 0;
            stopReason = reason;
        }
    }
}
