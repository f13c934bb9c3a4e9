package kvstore.cluster.placement;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tracks when each node or shard was last available. A short absence, caused by load or a restart, does not count as
 * down.
 *
 * <p><b>Threads.</b> One writer; any number of readers.
 */
final class LastSeen {

    private final Map<String, Long> seenNanos = new ConcurrentHashMap<>();
    private final Duration downTimeout;
    private final LongSupplier nanoTime;

    LastSeen(Duration downTimeout, LongSupplier nanoTime) {
        this.downTimeout = downTimeout;
        this.nanoTime = nanoTime;
    }

    /**
     * Records which IDs are available now.
     *
     * @param all the IDs to track; any others are dropped
     */
    void look(Collection<String> all, Collection<String> there) {
        long now = nanoTime.getAsLong();
        seenNanos.keySet().retainAll(all);
        all.forEach(one -> seenNanos.putIfAbsent(one, now));
        there.forEach(one -> seenNanos.computeIfPresent(one, (same, before) -> now));
    }

    /** Returns whether the ID has been unavailable for a long time, or is unknown. */
    boolean isAway(String one) {
        return !seenNanos.containsKey(one) || isAway(one, downTimeout);
    }

    /** Returns whether the ID has been unavailable for longer than the given time. False if it is unknown. */
    boolean isAway(String one, Duration time) {
        Long seen = seenNanos.get(one);
        return seen != null && Duration.ofNanos(nanoTime.getAsLong() - seen).compareTo(time) > 0;
    }

    /** Resets all timestamps, because this node has not been observing for a while. */
    void forget() {
        seenNanos.clear();
    }
}
