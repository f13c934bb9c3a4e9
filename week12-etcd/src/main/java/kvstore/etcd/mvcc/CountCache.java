package kvstore.etcd.mvcc;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how many keys remain after a page. Each page of a list reports the size of the remaining range, so a list
 * that counted for every page would take quadratic time. Entries never become stale, because the past does not change.
 *
 * <p>Thread-safe.
 */
public final class CountCache {
    private static final int MAX_ENTRIES = 256;
    private static final int MAX_SPAN_BYTES = 4 << 10;

    private final Map<Query, Long> counts = new LinkedHashMap<>();

    private record Query(KeySpan span, long revision) {}

    synchronized @Nullable Long get(KeySpan span, long revision) {
        return counts.get(new Query(span, revision));
    }

    synchronized void put(KeySpan span, long revision, long count) {
        if (span.key().size() + span.end().size() <= MAX_SPAN_BYTES) {
            counts.put(new Query(span, revision), count);
        }
        if (counts.size() > MAX_ENTRIES) {
            counts.remove(counts.keySet().iterator().next());
        }
    }
}
