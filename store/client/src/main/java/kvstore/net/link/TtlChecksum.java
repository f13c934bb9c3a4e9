package kvstore.net.link;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.zip.CRC32C;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/**
 * Computes {@code Unchanged.ttl_checksum}, by which a cluster detects that a TTL has changed. Versions do not show that,
 * because a touch keeps the version. The function is part of the Raft log's format and must not change.
 */
public final class TtlChecksum {
    private TtlChecksum() {}

    /**
     * Returns one entry's term of the sum. The factor is odd, so any change of a single TTL changes the sum.
     *
     * @param ttlMillis 0 if the entry does not expire
     */
    public static long of(byte[] key, long ttlMillis) {
        CRC32C crc = new CRC32C();
        crc.update(key);
        return ttlMillis * (2 * crc.getValue() + 1);
    }

    /** Adds checksums to the conditions of a commit, by reading their entries from the snapshot again. */
    public static void addTo(Write.Builder commit, Reader snapshot) throws IOException {
        for (int i = 0; i < commit.getConditionsCount(); i++) {
            Condition condition = commit.getConditions(i);
            if (condition.getUnchanged().getEntries() > 0) {
                long checksum = of(ReadConditions.range(condition), snapshot);
                commit.getConditionsBuilder(i).getUnchangedBuilder().setTtlChecksum(checksum);
            }
        }
    }

    private static long of(KeyRange range, Reader snapshot) throws IOException {
        byte[] key = range.onlyKey();
        if (key != null) {
            Entry entry = snapshot.find(key);
            return entry == null ? 0 : of(key, millis(entry.timeToLive()));
        }
        long sum = 0;
        try (Cursor cursor = snapshot.scan(range)) {
            while (cursor.next()) {
                sum += of(cursor.key(), millis(cursor.timeToLive()));
            }
        }
        return sum;
    }

    private static long millis(Optional<Duration> timeToLive) {
        return timeToLive.map(Duration::toMillis).orElse(0L);
    }
}
