package kvstore.cluster.ratis;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Chooses the preferred followers, which receive new entries immediately: only as many as a quorum needs. The other
 * followers receive the entries a few milliseconds later in larger batches, which is much cheaper for them and for the
 * leader.
 *
 * <p>Thread-safe.
 */
final class PreferredFollowers {
    /** The number of entries of a busy log that the other followers receive together. */
    private static final int BATCHED_ENTRIES = 4;

    /** Bounds the extra delay of watches on followers, and of the first commit after a preferred follower hangs. */
    private static final long MAX_DELAY_MILLIS = 100;

    private final Set<LogSender> first = new LinkedHashSet<>();
    private final Set<LogSender> running = ConcurrentHashMap.newKeySet();
    private final AtomicLong announced = new AtomicLong(-1);
    private volatile long busyDelayMillis;

    /** As {@link kvstore.consensus.Consensus#expectEntriesEvery}. */
    void expectEntriesEvery(long nanos) {
        busyDelayMillis = Math.min(MAX_DELAY_MILLIS, TimeUnit.NANOSECONDS.toMillis(BATCHED_ENTRIES * nanos));
    }

    /** Returns how long a message that no commit waits for may wait for more entries; 0 unless the log is busy. */
    long busyDelayMillis() {
        return busyDelayMillis;
    }

    /** Returns the senders that are running. Each adds and removes itself. */
    Set<LogSender> running() {
        return running;
    }

    /** Makes all senders bring their followers up to a commit index without the usual delays. */
    void announce(long commitIndex) {
        if (announced.getAndAccumulate(commitIndex, Math::max) < commitIndex) {
            running.forEach(LogSender::notifyLogAppender);
        }
    }

    /** Returns whether a follower with this commit index has yet to learn of an announced one. */
    boolean isAnnouncementDue(long followerCommitIndex) {
        return followerCommitIndex < announced.get();
    }

    /**
     * Returns whether a follower is preferred. It becomes preferred if a place is vacant.
     *
     * @param needed the number of followers that form a quorum with the leader
     */
    synchronized boolean isFirst(LogSender follower, int needed) {
        if (first.contains(follower)) {
            return true;
        }
        return first.size() < needed && first.add(follower);
    }

    /** Promotes a follower whose match index is ahead of a preferred follower's. */
    synchronized void answered(LogSender follower) {
        if (!first.contains(follower)) {
            first.stream()
                    .filter(slower -> slower.matchIndex() < follower.matchIndex())
                    .findFirst()
                    .ifPresent(slower -> {
                        first.remove(slower);
                        first.add(follower);
                    });
        }
    }

    /** Returns whether a commit has to wait for a distant follower. */
    synchronized boolean areDistant() {
        return first.stream().anyMatch(LogSender::isDistant);
    }

    /** Vacates the place of a follower that is unreachable or no longer a follower. */
    synchronized void left(LogSender follower) {
        first.remove(follower);
    }
}
