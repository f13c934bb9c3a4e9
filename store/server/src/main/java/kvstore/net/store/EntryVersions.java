package kvstore.net.store;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * In-memory key versions for a served store. The store does not persist versions, so they count from the server's
 * start.
 *
 * <p>Keys recently written with a condition, such as locks and counters, have exact versions. All other keys share a
 * fixed number of hash buckets, so a change also advances the versions of the other keys in its bucket. A
 * compare-and-set on such a key then fails spuriously, and the client rereads it. A changed key never keeps its
 * version.
 *
 * <p><b>Threads.</b> One writer; concurrent readers.
 */
public final class EntryVersions {
    private static final int PLACE_BITS = 18;

    /**
     * The Fibonacci hashing multiplier, 2^32 divided by the golden ratio. Spreads hashes that differ only in their low
     * bits.
     */
    private static final int SPREAD = 0x9E3779B9;

    /** The estimated overhead of a map entry, excluding the key's bytes. */
    private static final int ENTRY_BYTES = 100;

    private final long first;
    private final int maxBytes;
    private final AtomicLongArray places = new AtomicLongArray(1 << PLACE_BITS);

    /**
     * The current generation of exact versions. When it fills up, it replaces the previous generation, which is
     * discarded.
     */
    private volatile Map<ByteString, Long> exact = new ConcurrentHashMap<>();

    private volatile Map<ByteString, Long> exactBefore = new ConcurrentHashMap<>();
    private int exactBytes;

    /**
     * Starts with the same version for all keys.
     *
     * @param maxBytes the memory limit for each of the two generations of exact versions
     */
    EntryVersions(long first, int maxBytes) {
        this.first = first;
        this.maxBytes = maxBytes;
    }

    private static int place(ByteString key) {
        return (key.hashCode() * SPREAD) >>> (Integer.SIZE - PLACE_BITS);
    }

    /**
     * Returns the version of a key, assuming that it exists. Call before reading the value, so that the version is
     * never newer than the value.
     */
    public long of(ByteString key) {
        Long known = exactOf(key);
        return known == null ? Math.max(first, places.getAcquire(place(key))) : known;
    }

    private @Nullable Long exactOf(ByteString key) {
        Long known = exact.get(key);
        return known == null ? exactBefore.get(key) : known;
    }

    /**
     * Records a change. Call after the change is visible to readers and before it is acknowledged.
     *
     * @param version the new version; for a touch, the key's existing version
     */
    void changed(ByteString key, long version, boolean onCondition) {
        int place = place(key);
        if (version > places.get(place)) {
            places.setRelease(place, version);
        }
        if (onCondition || exactOf(key) != null) {
            keep(key, version);
        }
    }

    private void keep(ByteString key, long version) {
        if (exact.replace(key, version) == null) {
            exact.put(ByteString.copyFrom(key.toByteArray()), version); // the key may be a slice of a large request
            exactBytes += key.size() + ENTRY_BYTES;
            if (exactBytes > maxBytes) {
                exactBefore = exact;
                exact = new ConcurrentHashMap<>();
                exactBytes = 0;
            }
        }
    }
}
