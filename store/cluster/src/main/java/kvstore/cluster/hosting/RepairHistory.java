package kvstore.cluster.hosting;

import static kvstore.cluster.contacts.TimingOption.REPAIR_BACKOFF;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kvstore.CorruptionException;
import kvstore.cluster.contacts.ClusterTiming;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repairs of one replica since its node started, and the exponential backoff that follows from them. Without a
 * backoff, a disk that corrupts every new file would keep the other replicas sending snapshots. Thread-safe.
 */
public final class RepairHistory {
    private static final Logger LOG = LoggerFactory.getLogger(RepairHistory.class);
    private static final long RECENT_NANOS = TimeUnit.DAYS.toNanos(1);

    /** About half a minute by default, so that a repair resumes soon after its obstacle is gone. */
    private static final int MAX_FAILURE_DOUBLINGS = 5;

    /** About an hour by default. */
    private static final int MAX_REPAIR_DOUBLINGS = 12;

    private final String group;
    private final long backoffNanos;
    private final LongSupplier nanoTime;
    private int repairs;

    /** The repairs since the last day without one. */
    private int recentRepairs;

    private int failures;
    private long repairedNanos;
    private long dueNanos;
    private String file = "";

    RepairHistory(String group, ClusterTiming timing, LongSupplier nanoTime) {
        this.group = group;
        this.backoffNanos = timing.get(REPAIR_BACKOFF).toNanos();
        this.nanoTime = nanoTime;
        this.dueNanos = nanoTime.getAsLong();
    }

    /** Returns whether the next attempt may start. */
    synchronized boolean isDue() {
        return nanoTime.getAsLong() - dueNanos >= 0;
    }

    /** Records a failed attempt. A long one, such as a transfer that fails at its end, is followed by a long pause. */
    synchronized void failed(long startedNanos) {
        long now = nanoTime.getAsLong();
        dueNanos = now + Math.max(now - startedNanos, backoffNanos << Math.min(failures++, MAX_FAILURE_DOUBLINGS));
    }

    synchronized void repaired(CorruptionException damage) {
        LOG.warn("the replica of group {} has been repaired; check the disk of {}", group, damage.file());
        recentRepairs = isRecent() ? recentRepairs + 1 : 1;
        repairs++;
        failures = 0;
        file = damage.file().toString();
        repairedNanos = nanoTime.getAsLong();
        dueNanos = repairedNanos + (backoffNanos << Math.min(recentRepairs - 1, MAX_REPAIR_DOUBLINGS));
    }

    private boolean isRecent() {
        return repairs > 0 && nanoTime.getAsLong() - repairedNanos < RECENT_NANOS;
    }

    public synchronized int repairs() {
        return repairs;
    }

    /** Returns a warning for a day after each repair. */
    public synchronized Optional<String> warning() {
        return !isRecent()
                ? Optional.empty()
                : Optional.of(
                        recentRepairs == 1
                                ? "a replica was repaired after corruption in " + file + "; check the disk"
                                : "a replica was repaired " + recentRepairs + " times, last after corruption in " + file
                                        + "; the disk may be failing");
    }
}
