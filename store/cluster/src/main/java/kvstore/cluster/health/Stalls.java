package kvstore.cluster.health;

import java.time.Duration;
import java.util.Optional;
import kvstore.cluster.contacts.ClusterTiming;

/**
 * How long a replica has made no progress in each stage, whatever the cause.
 *
 * @param fsync the wait for the disk to store a log entry or a vote
 * @param apply the time spent on one committed entry
 * @param diskCall the age of the node's oldest other disk call; see {@link DiskCalls}
 * @param commit how long a leader has committed nothing although entries wait, which also depends on its followers
 */
public record Stalls(Duration fsync, Duration apply, Duration diskCall, Duration commit) {
    public static final Stalls NONE = new Stalls(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO);

    /** The limit for a disk call. It is longer than that of the log, because the fsync of a large table is slow. */
    public static final Duration MAX_DISK_CALL = Duration.ofSeconds(10);

    /** By this time, a leader has been replaced if another node could commit. */
    public static final Duration MAX_COMMIT = Duration.ofSeconds(10);

    /**
     * Describes the stage that the local disk has delayed beyond its limit. The disk is <i>stalled</i> exactly if there
     * is one. The log has the same time as a peer has for a response.
     */
    public Optional<String> overdue(ClusterTiming timing) {
        return exceeds(fsync, timing.unreachableTimeout(), "an fsync has not completed")
                .or(() -> exceeds(apply, timing.unreachableTimeout(), "a committed log entry has not been applied"))
                .or(() -> exceeds(diskCall, MAX_DISK_CALL, "a disk operation has not completed"));
    }

    private static Optional<String> exceeds(Duration waited, Duration limit, String stage) {
        return waited.compareTo(limit) > 0
                ? Optional.of(stage + " for over " + limit.toSeconds() + " s")
                : Optional.empty();
    }
}
