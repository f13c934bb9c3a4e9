package kvstore.cluster.ratis;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.JvmPauseMonitor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the polling with which Ratis wakes the threads of each idle replica 13 times a second. */
final class IdlePolling {
    private static final Logger LOG = LoggerFactory.getLogger(IdlePolling.class);

    private IdlePolling() {}

    /** Call once the server has started. */
    static void end(RaftServer server, RaftServer.Division member) {
        try {
            // The monitor makes a leader step down after a long pause. The first response of a follower does so too.
            ((JvmPauseMonitor) PrivateField.PAUSE_MONITOR.of(server)).stop();
            Object updater = ((Supplier<?>) PrivateField.STATE_MACHINE_UPDATER.of(PrivateField.STATE.of(member))).get();
            AwaitForSignal replaced = (AwaitForSignal) PrivateField.AWAIT_FOR_SIGNAL.of(updater);
            PrivateField.AWAIT_FOR_SIGNAL.set(updater, new RetainedSignal());
            replaced.signal();
        } catch (IllegalAccessException e) {
            LOG.debug("this JVM does not allow changes to final fields, so idle replicas keep polling", e);
        }
    }

    /**
     * Wakes the apply thread. Ratis' own signal is lost if it fires just before the wait, which delays a committed
     * entry until the next poll, 100 ms later.
     */
    static final class RetainedSignal extends AwaitForSignal {
        /** Covers a thread that still used the replaced signal. */
        private static final long POLL_SECONDS = 2;

        private final Semaphore signals = new Semaphore(1);

        RetainedSignal() {
            super("apply");
        }

        @Override
        public boolean await(long ignoredTime, TimeUnit ignoredUnit) throws InterruptedException {
            boolean signaled = signals.tryAcquire(POLL_SECONDS, TimeUnit.SECONDS);
            signals.drainPermits();
            return signaled;
        }

        @Override
        public void signal() {
            signals.release();
        }
    }
}
