package kvstore.cluster.peers;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kvstore.io.internal.BackgroundThreads;

/**
 * Detects a snapshot transfer that has stalled while another node could send the snapshot.
 *
 * <p>A follower accepts no log entries while it fetches a snapshot. If the sending leader of a group of three hangs,
 * its successor needs that follower for a quorum, so all requests block until the transfer fails. The gRPC keepalive
 * takes 15 seconds to end it, and never does if only the sender's disk hangs.
 *
 * <p>A repair can always use another replica. Otherwise, neither a pause nor a new leader is enough alone: a healthy leader sends nothing while it creates a checkpoint, and a former
 * leader that still sends should finish, or frequent leadership transfers could restart a large snapshot indefinitely.
 *
 * <p>Thread-safe.
 */
final class StallDetector implements AutoCloseable {
    private static final Executor NEXT_CHECK =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, BackgroundThreads.named("kvstore-stall"));

    private final Duration timeout;
    private final BooleanSupplier hasOtherSource;
    private final Runnable abort;

    private volatile long waitingSinceNanos;
    private volatile boolean waiting;
    private volatile boolean stalled;
    private volatile boolean closed;

    private StallDetector(Duration timeout, BooleanSupplier hasOtherSource, Runnable abort) {
        this.timeout = timeout;
        this.hasOtherSource = hasOtherSource;
        this.abort = abort;
    }

    /**
     * Starts periodic checks, which run until a stall is detected or the detector is closed.
     *
     * @param timeout how long {@link #await} may block before the transfer counts as stalled
     * @param hasOtherSource returns whether another node could send a snapshot, such as a new leader
     * @param abort called at most once; must unblock {@link #await}
     */
    static StallDetector start(Duration timeout, BooleanSupplier hasOtherSource, Runnable abort) {
        StallDetector detector = new StallDetector(timeout, hasOtherSource, abort);
        NEXT_CHECK.execute(detector::check);
        return detector;
    }

    /**
     * Runs a blocking read from the sender. Only this time counts towards a stall, so a slow local disk does not abort
     * the transfer.
     */
    <T> T await(Supplier<T> read) {
        waitingSinceNanos = System.nanoTime();
        waiting = true;
        try {
            return read.get();
        } finally {
            waiting = false;
        }
    }

    private void check() {
        if (closed) {
            return;
        }
        if (waiting && System.nanoTime() - waitingSinceNanos > timeout.toNanos() && hasOtherSource.getAsBoolean()) {
            stalled = true;
            abort.run();
        } else {
            NEXT_CHECK.execute(this::check);
        }
    }

    boolean hasStalled() {
        return stalled;
    }

    @Override
    public void close() {
        closed = true;
    }
}
