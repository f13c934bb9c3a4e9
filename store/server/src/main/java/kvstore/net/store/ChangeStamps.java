package kvstore.net.store;

import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/**
 * Detects writes of individual keys, for Redis' {@code WATCH}. Versions cannot do that: an absent key has none, and a
 * touch keeps it.
 *
 * <p>A key gets a stamp on request, and loses it with its next write. Stamps are kept only in memory, and the least
 * recently used ones are evicted, so losing one is safe: the key then appears changed.
 *
 * <p><b>Threads.</b> One writer; concurrent readers.
 */
public final class ChangeStamps {
    /** The memory limit, as counted by {@link #bytes}. */
    public static final int MAX_BYTES = 4 << 20;

    private static final int OVERHEAD_BYTES = 100;

    // Guarded by this.
    private final Map<ByteString, Long> stamps = new LinkedHashMap<>(16, 0.75f, true);
    private int bytes;
    private Predicate<ByteString> isBeingWritten = _ -> false;

    /** Starts at random, so that the stamps of other replicas and earlier processes do not match. */
    private long last = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2);

    /** Returns the memory that the stamp of a key takes. */
    public static int bytes(ByteString key) {
        return key.size() + OVERHEAD_BYTES;
    }

    /** Returns a key's stamp, which is positive. Call after reading the key. */
    public synchronized long of(ByteString key) {
        Long known = stamps.get(key);
        if (known != null) {
            return known;
        }
        last++;
        if (!isBeingWritten.test(key)) {
            stamps.put(ByteString.copyFrom(key.toByteArray()), last); // the key may be a slice of a large request
            bytes += bytes(key);
            for (Iterator<ByteString> oldest = stamps.keySet().iterator(); bytes > MAX_BYTES; oldest.remove()) {
                bytes -= bytes(oldest.next());
            }
        }
        return last;
    }

    /** Returns the keys that have a stamp. */
    synchronized List<ByteString> keys() {
        return List.copyOf(stamps.keySet());
    }

    /** Removes the stamps of keys before their write can become visible. They get no lasting ones until {@link #end}. */
    public synchronized void begin(List<ByteString> keys) {
        isBeingWritten = keys::contains;
        for (int i = 0; i < keys.size() && !stamps.isEmpty(); i++) {
            if (stamps.remove(keys.get(i)) != null) {
                bytes -= bytes(keys.get(i));
            }
        }
    }

    /** Like {@link #begin}, for a write of all keys. */
    public synchronized void beginAll() {
        isBeingWritten = _ -> true;
        stamps.clear();
        bytes = 0;
    }

    /** Call after the write is visible or has failed, and before it is acknowledged. */
    public synchronized void end() {
        isBeingWritten = _ -> false;
    }
}
