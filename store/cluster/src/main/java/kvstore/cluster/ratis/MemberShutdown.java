package kvstore.cluster.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.io.internal.BackgroundThreads;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Shuts a member down, so that the shutdown ends and no thread of Ratis writes to the member's directory afterwards.
 *
 * <p>Ratis waits until all committed entries are applied. But after any exception its apply thread applies no more entries,
 * and spins forever. This class then ends the wait. The remaining entries stay in the log, and are applied after a restart.
 */
final class MemberShutdown {
    private static final ScheduledExecutorService TIMER = BackgroundThreads.pool("kvstore-shutdown", 1);
    private static final long POLL_MILLIS = 5;

    private MemberShutdown() {}

    /** @param timeout how long to wait for a shutdown that a failed member performs on another thread */
    static void run(RaftServer.Division member, DurableVote vote, Duration timeout) throws IOException {
        Future<?> watch = TIMER.scheduleWithFixedDelay(
                () -> releaseFailedApplyThread(member), POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
        try {
            member.getRaftServer().close();
            long started = System.nanoTime();
            while (member.getInfo().getLifeCycleState() != LifeCycle.State.CLOSED
                    && System.nanoTime() - started < timeout.toNanos()) {
                RetryDelay.millis(POLL_MILLIS, "a group was closed");
            }
            MemberThreads.end(MemberThreads.running("LeaderElection", member)); // it may still be writing its vote
        } finally {
            watch.cancel(false);
            synchronized (member) { // a request writes its vote under this lock, but Ratis closes without it
                vote.close();
            }
        }
    }

    /** Lowers the index up to which the shutdown waits. The apply thread then closes the state machine, and terminates. */
    @SuppressWarnings("unchecked")
    private static void releaseFailedApplyThread(RaftServer.Division member) {
        Object updater = ((Supplier<?>) PrivateField.STATE_MACHINE_UPDATER.of(PrivateField.STATE.of(member))).get();
        if (PrivateField.UPDATER_STATE.of(updater).toString().equals("EXCEPTION")) {
            ((AtomicReference<Long>) PrivateField.STOP_INDEX.of(updater))
                    .updateAndGet(index -> index == null ? null : Long.MIN_VALUE);
        }
    }
}
