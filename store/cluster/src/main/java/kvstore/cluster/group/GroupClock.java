package kvstore.cluster.group;

import kvstore.cluster.v1.Progress;
import kvstore.consensus.Consensus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The logical clock of a Raft group. The leader advances it, and each log entry records its value. Thread-safe. */
final class GroupClock {
    private static final Logger LOG = LoggerFactory.getLogger(GroupClock.class);
    private static final long LOOK_MILLIS = 100;

    private final Consensus<?, ?> log;
    private final StoreMachine machine;
    private final Timer timer;
    private final LogClock clock;

    GroupClock(Consensus<?, ?> log, StoreMachine machine, Timer timer) {
        this.log = log;
        this.machine = machine;
        this.timer = timer;
        this.clock = new LogClock(timer::nanoTime);
    }

    /** Returns the current logical time. Valid only on the leader. It stands still during a restore, as do the TTLs. */
    long millis() {
        Progress progress = machine.store().progress();
        if (progress.getRestoring()) {
            clock.stop();
            return progress.getClockMillis();
        }
        return clock.advanceFrom(progress.getClockMillis(), log.term());
    }

    /** Returns whether the current time must be written to the log. */
    boolean isNeeded(long nowMillis) {
        return machine.store().needsTime(nowMillis);
    }

    /**
     * Starts the periodic clock check. Keys expire only when a log entry advances the clock, so an idle group needs
     * entries too.
     *
     * @param telling proposes an entry with the current time
     */
    void start(Runnable telling) {
        var _ = timer.after(0, () -> look(telling));
    }

    private void look(Runnable telling) {
        try {
            if (log.leads() && isNeeded(millis())) {
                telling.run();
            }
        } catch (RuntimeException | Error e) { // survive even an OutOfMemoryError: no other task checks expiry
            LOG.warn("cannot remove expired keys; will retry", e);
        }
        var _ = timer.atNextTick(LOOK_MILLIS, () -> look(telling));
    }
}
