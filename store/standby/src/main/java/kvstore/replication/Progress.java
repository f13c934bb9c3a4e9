package kvstore.replication;

import java.time.Duration;
import java.util.Optional;
import kvstore.net.Moment;

/**
 * The replication status of a standby.
 *
 * @param copiedEntries the number of key-value pairs that this process has copied during the initial copy
 * @param lagBytes the bytes of changes that the standby lacked at the leader's last response
 * @param trouble the reason why the leader is unreachable, or empty if it is reachable
 */
public record Progress(Phase phase, long copiedEntries, long position, long lagBytes, String trouble, Moment freshAt) {
    /** The value of {@link #freshAt} until the standby has caught up for the first time since it started. */
    static final Moment NEVER = new Moment(Long.MIN_VALUE, 0);

    /** The replication phase of a standby. */
    public enum Phase {
        /** The initial copy of the key-value pairs is in progress. */
        COPYING,
        /** The standby is applying the changes that were made during the initial copy. */
        CATCHING_UP,
        /** The standby is consistent and is applying new changes. */
        FOLLOWING
    }

    /**
     * Takes the time of the last catch-up as a {@link System#nanoTime} value, which does not count later system
     * suspends.
     */
    public Progress(Phase phase, long copiedEntries, long position, long lagBytes, String trouble, long freshAtNanos) {
        this(
                phase,
                copiedEntries,
                position,
                lagBytes,
                trouble,
                freshAtNanos == NEVER.nanos() ? NEVER : new Moment(freshAtNanos, Long.MAX_VALUE));
    }

    /** Returns an upper bound on the standby's staleness, or empty if it has not caught up since it started. */
    public Optional<Duration> lag() {
        return freshAt.equals(NEVER)
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, freshAt.ageNanos())));
    }

    public long freshAtNanos() {
        return freshAt.nanos();
    }
}
