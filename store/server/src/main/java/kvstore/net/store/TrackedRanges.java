package kvstore.net.store;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import kvstore.net.watches.WatchedKeys;

/**
 * The key ranges for which a server generates expiry events. A range stays tracked for a while after its last watcher
 * disconnects, so that the watcher can resume from its cursor without missing an expiry.
 *
 * <p><b>Threads.</b> Guarded by {@link Expirations}.
 */
final class TrackedRanges {
    /** Memory limit for ranges without watchers. Every wait for a lock leaves one behind. */
    private static final int MAX_IDLE_BYTES = 4 << 20;

    /** Estimated memory for a range, excluding its key. */
    private static final int RANGE_BYTES = 200;

    private static final long UNRELIABLE = Long.MAX_VALUE;

    private static final class Range {
        private int watchers;

        /** Whether a scan has found all keys that existed when tracking began. */
        private boolean scanned;

        /** No expiry after this revision is missed, provided that a scan completes. */
        private long sinceRevision = UNRELIABLE;
    }

    private final Map<WatchedKeys, Range> ranges = new HashMap<>();

    /** The ranges without watchers and the time at which each lost its last one, oldest first. */
    private final Map<WatchedKeys, Long> idleSinceNanos = new LinkedHashMap<>();

    /**
     * The number of prefixes of each length. Matching a key takes one lookup per length instead of one comparison per
     * range.
     */
    private final NavigableMap<Integer, Integer> prefixLengths = new TreeMap<>();

    private long idleBytes;

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    boolean hasWatchers() {
        return ranges.size() > idleSinceNanos.size();
    }

    /** Adds a watcher of a range at the current revision. */
    void add(WatchedKeys keys, long revision) {
        if (!keys.exact() && !ranges.containsKey(keys)) {
            prefixLengths.merge(keys.bytes().size(), 1, Integer::sum);
        }
        Range range = ranges.computeIfAbsent(keys, absent -> new Range());
        range.watchers++;
        range.sinceRevision = Math.min(range.sinceRevision, revision);
        if (idleSinceNanos.remove(keys) != null) {
            idleBytes -= bytes(keys);
        }
    }

    /** Removes a watcher. The range stays tracked until it is {@linkplain #evict evicted}. */
    void remove(WatchedKeys keys, long nowNanos) {
        Range range = ranges.get(keys);
        if (range != null && --range.watchers == 0) {
            idleSinceNanos.put(keys, nowNanos);
            idleBytes += bytes(keys);
        }
    }

    /**
     * Stops tracking the ranges that lost their last watcher before the given time, and the oldest others above the
     * memory limit.
     */
    void evict(long beforeNanos) {
        Iterator<Map.Entry<WatchedKeys, Long>> idle = idleSinceNanos.entrySet().iterator();
        while (idle.hasNext()) {
            Map.Entry<WatchedKeys, Long> oldest = idle.next();
            if (oldest.getValue() - beforeNanos >= 0 && idleBytes <= MAX_IDLE_BYTES) {
                return;
            }
            WatchedKeys keys = oldest.getKey();
            idle.remove();
            idleBytes -= bytes(keys);
            ranges.remove(keys);
            if (!keys.exact()) {
                prefixLengths.computeIfPresent(keys.bytes().size(), (length, count) -> count == 1 ? null : count - 1);
            }
        }
    }

    private static int bytes(WatchedKeys keys) {
        return RANGE_BYTES + keys.bytes().size();
    }

    /** Returns whether a scan of the range is still useful. If not, the scan counts as abandoned from now on. */
    boolean continueScan(WatchedKeys keys) {
        Range range = ranges.get(keys);
        if (range != null && range.watchers > 0) {
            return true;
        }
        scanEnded(keys, false);
        return false;
    }

    /** Records the end of a scan. If the range was never scanned completely, its existing cursors cannot be resumed. */
    void scanEnded(WatchedKeys keys, boolean complete) {
        Range range = ranges.get(keys);
        if (range != null) {
            range.scanned |= complete;
            if (!range.scanned) {
                range.sinceRevision = UNRELIABLE;
            }
        }
    }

    /** Returns whether a key is in a tracked range. */
    boolean contains(ByteString key) {
        return ranges.containsKey(new WatchedKeys(true, key)) || anyPrefixOf(key, range -> true);
    }

    /** Returns whether every expiry in the range after the revision has an event, or will get one. */
    boolean isTrackedSince(WatchedKeys keys, long revision) {
        Range same = ranges.get(keys);
        return (same != null && same.sinceRevision <= revision)
                || anyPrefixOf(keys.bytes(), range -> range.scanned && range.sinceRevision <= revision);
    }

    private boolean anyPrefixOf(ByteString key, Predicate<Range> test) {
        for (int length : prefixLengths.headMap(key.size(), true).keySet()) {
            Range range = ranges.get(new WatchedKeys(false, key.substring(0, length)));
            if (range != null && test.test(range)) {
                return true;
            }
        }
        return false;
    }
}
