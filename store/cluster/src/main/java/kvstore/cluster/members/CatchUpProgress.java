package kvstore.cluster.members;

import static kvstore.cluster.contacts.TimingOption.IDLE_JOIN_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.STALLED_JOIN_TIMEOUT;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.health.Health;
import kvstore.cluster.health.StallClock;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;

/** Detects that a new member no longer receives its group's data, from the statuses of its node. Not thread-safe. */
final class CatchUpProgress {
    /** A slow rate for compacting and verifying a snapshot, neither of which shows in a status. */
    private static final long VERIFIED_BYTES_PER_SECOND = 10 << 20;

    private final String group;
    private final Duration stalledTimeout;
    private final Duration idleTimeout;
    private final StallClock idle;
    private final StallClock stalled;

    /** A high-water mark, so that a transfer that keeps restarting is no progress. */
    private long received;

    CatchUpProgress(String group, long snapshotBytes, ClusterTiming timing, LongSupplier nanoTime) {
        this.group = group;
        this.stalledTimeout = timing.get(STALLED_JOIN_TIMEOUT);
        this.idleTimeout = timing.get(IDLE_JOIN_TIMEOUT).plusSeconds(snapshotBytes / VERIFIED_BYTES_PER_SECOND);
        this.idle = new StallClock(nanoTime);
        this.stalled = new StallClock(nanoTime);
    }

    /**
     * Returns why the leader should stop waiting, with a suggested action; empty while it should wait.
     *
     * @param node the default instance if the node has not responded
     */
    Optional<String> observe(NodeStatus node) {
        GroupStatus replica = node.getGroupsList().stream()
                .filter(candidate -> candidate.getGroup().equals(group))
                .findFirst()
                .orElse(GroupStatus.getDefaultInstance());
        received = Math.max(received, replica.getDiskBytes() + replica.getApplied());
        if (stalled.observe(received, !Health.of(node).allowsPlacement()).compareTo(stalledTimeout) > 0) {
            return Optional.of("its disk does not respond; repair the disk, or use another machine");
        }
        return idle.observe(received, true).compareTo(idleTimeout) > 0
                ? Optional.of("it has received no data for " + idleTimeout.toSeconds()
                        + " s; check its log, its free space and its links, and start it again")
                : Optional.empty();
    }
}
