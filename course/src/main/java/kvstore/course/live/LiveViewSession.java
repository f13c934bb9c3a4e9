package kvstore.course.live;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.cli.command.Engines;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.cli.terminal.Failures;
import org.jspecify.annotations.Nullable;

/**
 * A live view of a store, which can be restarted with another engine. Samples a {@link LiveState} four times a second
 * and shares it among all viewers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LiveViewSession implements Closeable {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Thread ticker = new Thread(this::tick, "kv-live");
    private final List<StorageEngine> engines;
    private LivePlan plan;
    private LiveStore live;
    private LiveState state;

    /** The error from the last sampling attempt; empty if it succeeded. */
    private String unseen = "";

    private boolean due;
    private boolean closed;

    private LiveViewSession(LivePlan plan, LiveStore live) {
        this.engines = Stream.concat(Stream.of(plan.engine()).filter(Engines::isMine), Engines.all().stream())
                .toList();
        this.plan = plan;
        this.live = live;
        this.state = live.state(0);
        ticker.setDaemon(true);
    }

    /** Opens the store, with the workload paused. */
    public static LiveViewSession begin(LivePlan plan) throws IOException {
        LiveViewSession session = new LiveViewSession(plan, LiveStore.open(plan));
        session.ticker.start();
        return session;
    }

    /**
     * Deletes the temporary directories left by killed sessions. Does nothing unless this session's directory is
     * temporary too.
     *
     * @param told receives one message per directory
     */
    public synchronized void removeLeftOvers(Consumer<String> told) {
        live.removeLeftOvers(told);
    }

    /** An action on the live store. */
    @FunctionalInterface
    interface Request {
        void of(LiveStore live) throws BusyException;
    }

    /**
     * Applies an action to the store and triggers a state refresh.
     *
     * @throws BusyException if too many such actions are already queued
     */
    synchronized void ask(Request request) throws BusyException {
        requireOpen();
        request.of(live);
        takeNewState();
    }

    private void takeNewState() {
        due = true;
        notifyAll();
    }

    /** The engines to choose from, including the student's if the session began with it. */
    List<StorageEngine> engines() {
        return engines;
    }

    /** Whether a workload may run on the store. */
    public synchronized boolean mayWrite() {
        return live.about().mayWrite();
    }

    /** Starts or resumes the workload. */
    public synchronized void play() {
        requireOpen();
        live.play();
        takeNewState();
    }

    /** Reads a key and returns the trace of the read. */
    synchronized ExplainedOperation explain(byte[] key) throws IOException {
        requireOpen();
        return live.explain(key);
    }

    /**
     * Restarts with an empty store in a new directory. Allowed only if the directory is temporary.
     *
     * <p>One store always remains open: the old one if the new one fails to open, or the new one if the old one fails
     * to close. Either failure is added to the event list.
     */
    synchronized void beginAnew(StorageEngine engine) throws IOException {
        requireOpen();
        if (!live.about().temporary()) {
            throw new IllegalArgumentException("a store in your own directory is never reset; start again"
                    + " without --data, or with another directory");
        }
        WorkloadPlayer.State played = live.played(); // the sampled state may predate recent commands
        LivePlan next = plan.on(engine).playing(played.workload(), played.pace());
        LiveStore before = live;
        try {
            live = LiveStore.open(next);
        } catch (IOException | RuntimeException | Error e) {
            before.note("no new store of the engine " + Engines.label(engine) + ": " + Failures.message(e));
            takeNewState();
            throw e;
        }
        plan = next;
        try {
            before.close();
        } catch (IOException | RuntimeException | Error e) {
            live.note("the store before was not closed as it should be: " + Failures.message(e));
        }
        if (played.playing()) {
            live.play();
        }
        takeNewState();
    }

    synchronized LiveState state() {
        return state;
    }

    /** Waits for a state newer than {@code version}. Returns {@code null} on timeout or if the session closes. */
    synchronized @Nullable LiveState after(long version, long millis) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (long left = until - System.nanoTime();
                left > 0 && !closed && state.version() <= version;
                left = until - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return closed || state.version() <= version ? null : state;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    private synchronized void tick() {
        try {
            while (!closed) {
                look();
                due = false;
                notifyAll();
                long until = System.nanoTime() + TICK_NANOS;
                for (long left = TICK_NANOS; left > 0 && !due && !closed; left = until - System.nanoTime()) {
                    TimeUnit.NANOSECONDS.timedWait(this, left);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Samples a new state. On failure, keeps the last picture and adds the error to the event list. */
    private void look() {
        try {
            state = live.state(state.version() + 1);
            unseen = "";
        } catch (RuntimeException | Error e) {
            String why = Failures.message(e);
            if (!why.equals(unseen)) {
                live.note("the store cannot be looked at: " + why);
                unseen = why;
            }
            state = live.stateAfter(state);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the session has ended");
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (!closed) {
            closed = true;
            notifyAll();
            live.close();
        }
    }
}
