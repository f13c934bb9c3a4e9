package kvstore.net.store;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import kvstore.net.watches.WatchedKeys;

/**
 * Tracks the deadlines of watched keys. An engine hides an expired key silently, so the server has to generate the
 * expiry events.
 *
 * <p>For each of the {@link TrackedRanges}, it holds the keys that the initial scan {@linkplain #found found} and the
 * keys {@linkplain #written written} since. Each takes about 200 bytes.
 *
 * <p><b>Threads.</b> Any.
 */
final class Expirations {
    private static final long NEVER = Long.MAX_VALUE;

    private record Due(long deadlineMillis, ByteString key) {}

    private final TrackedRanges ranges = new TrackedRanges();

    /**
     * The number of running scans. While there are any, a settled key is marked, so that a scan cannot restore its old
     * deadline.
     */
    private int searches;

    private final Map<ByteString, Long> deadlines = new HashMap<>();

    /**
     * The pending expiry checks, earliest first. If a key's TTL was extended, its check may still be at the old
     * deadline.
     */
    private final PriorityQueue<Due> queue = new PriorityQueue<>(Comparator.comparingLong(Due::deadlineMillis));

    /** Whether no ranges and no deadlines are tracked. */
    synchronized boolean isEmpty() {
        return ranges.isEmpty() && deadlines.isEmpty();
    }

    /** Returns whether any watcher is connected. */
    synchronized boolean isFollowing() {
        return ranges.hasWatchers();
    }

    /** Adds a watcher at the current revision. The caller must scan the range, and then call {@link #searched}. */
    synchronized void follow(WatchedKeys keys, long revision) {
        ranges.add(keys, revision);
        searches++;
    }

    synchronized void unfollow(WatchedKeys keys, long nowNanos) {
        ranges.remove(keys, nowNanos);
    }

    /** See {@link TrackedRanges#evict}. */
    synchronized void forgetUnwatched(long beforeNanos) {
        ranges.evict(beforeNanos);
    }

    /** See {@link TrackedRanges#isTrackedSince}. */
    synchronized boolean isTrackedSince(WatchedKeys keys, long revision) {
        return ranges.isTrackedSince(keys, revision);
    }

    /** See {@link TrackedRanges#continueScan}. */
    synchronized boolean continueSearch(WatchedKeys keys) {
        return ranges.continueScan(keys);
    }

    /** Records the deadline of a key found by the initial scan of a range. */
    synchronized void found(ByteString key, long deadlineMillis) {
        if (deadlines.putIfAbsent(key, deadlineMillis) == null) {
            queue.add(new Due(deadlineMillis, key));
        }
    }

    /** Ends the scan of a range; {@code complete} is false if it failed or was abandoned. */
    synchronized void searched(WatchedKeys keys, boolean complete) {
        ranges.scanEnded(keys, complete);
        searches--;
        if (searches == 0) {
            deadlines.values().removeIf(deadline -> deadline == NEVER);
        }
    }

    /** Records that a key was written with a deadline. */
    synchronized void written(ByteString key, long deadlineMillis) {
        Long before = deadlines.get(key);
        if (before != null || ranges.contains(key)) {
            deadlines.put(key, deadlineMillis);
            if (before == null || deadlineMillis < before) {
                queue.add(new Due(deadlineMillis, key));
            }
        }
    }

    /** Records that a key was removed, or written without a TTL. */
    synchronized void settled(ByteString key) {
        if (searches > 0 && ranges.contains(key)) {
            deadlines.put(key, NEVER);
        } else {
            deadlines.remove(key);
        }
    }

    /** Records that all keys were removed. */
    synchronized void settledAll() {
        List.copyOf(deadlines.keySet()).forEach(this::settled);
    }

    /** Removes and returns the keys that have expired. */
    synchronized List<ByteString> take(long nowMillis) {
        List<ByteString> expired = new ArrayList<>();
        for (Due due = queue.peek(); due != null && due.deadlineMillis < nowMillis; due = queue.peek()) {
            queue.remove();
            long deadline = deadlines.getOrDefault(due.key, NEVER);
            if (deadline < nowMillis) {
                settled(due.key);
                expired.add(due.key);
            } else if (deadline != NEVER) {
                queue.add(new Due(deadline, due.key));
            }
        }
        return expired;
    }
}
