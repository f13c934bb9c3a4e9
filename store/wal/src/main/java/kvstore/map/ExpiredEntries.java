package kvstore.map;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.KeyRange;
import kvstore.clock.Expiry;
import kvstore.clock.ReadTime;
import kvstore.wal.Committer;

/**
 * Sweeps expired keys from the map. A sweep is due whenever the map has doubled in size, so expired keys use memory
 * proportional to live ones. Their log records are dropped when the log is rewritten.
 *
 * <p><b>Threads.</b> One thread sweeps; writers call {@link #mayBeMany}.
 */
final class ExpiredEntries {
    /** Keys removed between two group commits; few enough that writers wait less than a millisecond. */
    private static final int AT_ONCE = 1000;

    private final VersionedMap map;
    private final Expiry expiry;
    private final Committer committer;
    private final long leastBytes;
    private volatile long lookFromBytes;

    /** @param leastBytes the minimum map size that is worth sweeping */
    ExpiredEntries(VersionedMap map, Expiry expiry, Committer committer, long leastBytes) {
        this.map = map;
        this.expiry = expiry;
        this.committer = committer;
        this.leastBytes = leastBytes;
        this.lookFromBytes = leastBytes;
    }

    /** Whether a sweep is due. */
    boolean mayBeMany() {
        return map.livePayloadBytes() >= lookFromBytes && expiry.isUsed();
    }

    void remove() throws IOException {
        ReadTime now = expiry.now();
        if (now.mayHide()) {
            List<Map.Entry<byte[], VersionedMap.Version>> expired = new ArrayList<>();
            for (Map.Entry<byte[], VersionedMap.Version> entry :
                    map.chains(KeyRange.all(), false).entrySet()) {
                byte[] value = entry.getValue().value();
                if (value != null && now.headerBytes(value, 0, value.length) == ReadTime.EXPIRED) {
                    expired.add(entry);
                }
                if (expired.size() == AT_ONCE) {
                    removeAll(expired);
                }
            }
            removeAll(expired);
        }
        lookFromBytes = Math.max(leastBytes, 2 * map.livePayloadBytes());
    }

    private void removeAll(List<Map.Entry<byte[], VersionedMap.Version>> expired) throws IOException {
        committer.exclusively(() -> map.removeExpired(expired));
        expired.clear();
    }
}
