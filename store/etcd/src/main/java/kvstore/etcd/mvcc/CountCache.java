package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.util.Comparator;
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

    private record Query(KeySpan span, long revision) {
        boolean encloses(KeySpan other, long otherRevision) {
            return revision == otherRevision && span.end().equals(other.end()) && span.contains(other.key());
        }
    }

    /** The number of keys from {@code start} to the end of a span. */
    record Count(ByteString start, long keys) {}

    /** Returns the count of the smallest cached span that includes a span and has the same end. */
    synchronized @Nullable Count enclosing(KeySpan span, long revision) {
        return counts.entrySet().stream()
                .filter(entry -> entry.getKey().encloses(span, revision))
                .map(entry -> new Count(entry.getKey().span.key(), entry.getValue()))
                .max(Comparator.comparing(Count::start, KeySpan.KEY_ORDER))
                .orElse(null);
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
