package kvstore.replication;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kvstore.net.Moment;
import kvstore.replication.Progress.Phase;
import kvstore.replication.v1.FetchReply;

/**
 * The replication loop of a {@link Standby}. Retries with exponential backoff while the leader is unreachable.
 *
 * <p><b>Threads.</b> One thread executes {@link #run}; other threads may call {@link #progress} and {@link #close}.
 */
public final class Following implements Closeable {
    private static final int WAIT_MILLIS = 500;
    private static final int CLOSE_SECONDS = 60;
    private static final long SHORTEST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 2_000;

    private final Standby standby;
    private final LeaderLink leader;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    // Written only by the thread that executes run().
    private volatile Progress progress;
    private volatile boolean begun;

    public Following(Standby standby, LeaderLink leader) {
        this.standby = standby;
        this.leader = leader;
        this.progress = new Progress(phase(), 0, standby.position(), 0, "", Progress.NEVER);
    }

    public Progress progress() {
        return progress;
    }

    /**
     * Replicates from the leader until {@link #close} is called.
     *
     * @throws RefusedStandbyException if the leader rejects this standby
     * @throws IOException if the standby's own disk fails
     */
    public void run() throws IOException, InterruptedException {
        begun = true;
        try {
            follow();
        } finally {
            ended.countDown();
        }
    }

    private void follow() throws IOException, InterruptedException {
        long pause = SHORTEST_PAUSE_MILLIS;
        while (closed.getCount() > 0) {
            try {
                if (standby.isCopying()) {
                    standby.copy(leader, this::copied);
                    note(progress.lagBytes(), "", progress.freshAt());
                } else {
                    fetch();
                }
                pause = SHORTEST_PAUSE_MILLIS;
            } catch (LeaderAwayException e) {
                note(progress.lagBytes(), String.valueOf(e.getMessage()), progress.freshAt());
                boolean ended = closed.await(pause, TimeUnit.MILLISECONDS);
                pause = ended ? 0 : Math.min(LONGEST_PAUSE_MILLIS, 2 * pause);
            }
        }
    }

    private void fetch() throws IOException {
        Moment asked = Moment.now();
        FetchReply reply = leader.fetch(standby.request(WAIT_MILLIS));
        standby.apply(reply);
        boolean fresh = standby.position() >= reply.getLastOperation();
        note(reply.getRemainingBytes(), "", fresh ? asked.plusMillis(reply.getWaitedMillis()) : progress.freshAt());
    }

    private void copied(long entries) {
        progress = new Progress(Phase.COPYING, entries, standby.position(), 0, "", Progress.NEVER);
    }

    private void note(long lagBytes, String trouble, Moment freshAt) {
        progress = new Progress(phase(), progress.copiedEntries(), standby.position(), lagBytes, trouble, freshAt);
    }

    private Phase phase() {
        if (standby.isCopying()) {
            return Phase.COPYING;
        }
        return standby.isWhole() ? Phase.FOLLOWING : Phase.CATCHING_UP;
    }

    /** Stops {@link #run} and waits for it to return. Does not close the standby or the link. */
    @Override
    public void close() {
        closed.countDown();
        try {
            if (begun && !ended.await(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the standby did not stop within " + CLOSE_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
