package kvstore.map;

import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import kvstore.KeyRange;
import kvstore.codec.Operations;
import kvstore.io.AppendFile;
import kvstore.wal.LogWriter;

/**
 * Writes a compacted log: the live entries of the map at one sequence number, without overwritten or deleted values.
 *
 * <p>The log ends at that sequence number: with <i>n</i> entries at sequence number <i>s</i>, it starts at <i>s - n +
 * 1</i>. Enough sequence numbers are always available, because each entry took at least one operation to create. Later
 * operations therefore continue without a gap.
 */
final class LiveLog {
    /** Approximate size of the batches that entries are written in. */
    private static final int BATCH_BYTES = 60 << 10;

    /** Bytes per entry in addition to its key and value, including its share of the record header. */
    private static final int ENTRY_OVERHEAD_BYTES = 8;

    private LiveLog() {}

    /**
     * Writes the log to an empty file, without an fsync.
     *
     * @param sequence a pinned sequence number, or the current one if there are no concurrent writes
     * @return the writer, positioned to append the operations after {@code sequence}
     */
    static LogWriter write(AppendFile file, long number, VersionedMap map, long sequence) throws IOException {
        long entries = countEntries(map, sequence);
        long first = sequence - entries + 1;
        LogWriter writer = LogWriter.begin(file, number, first, first - 1);
        Operations batch = new Operations();
        Iterator<Map.Entry<byte[], VersionedMap.Version>> chains =
                map.chains(KeyRange.all(), false).entrySet().iterator();
        while (chains.hasNext()) {
            Map.Entry<byte[], VersionedMap.Version> entry = chains.next();
            VersionedMap.Version version = entry.getValue().asOf(sequence);
            byte[] value = version == null ? null : version.value();
            if (value != null) {
                batch.put(entry.getKey(), value);
                if (batch.byteSize() >= BATCH_BYTES) {
                    writer.append(batch);
                    batch = new Operations();
                }
            }
        }
        if (batch.count() > 0) {
            writer.append(batch);
        }
        writer.write();
        return writer;
    }

    /** Estimates the size of a compacted log of the map's current contents. */
    static long estimateBytes(VersionedMap map) {
        return map.livePayloadBytes() + map.liveEntries() * ENTRY_OVERHEAD_BYTES;
    }

    private static long countEntries(VersionedMap map, long sequence) {
        long count = 0;
        for (VersionedMap.Version newest : map.chains(KeyRange.all(), false).values()) {
            VersionedMap.Version version = newest.asOf(sequence);
            if (version != null && version.value() != null) {
                count++;
            }
        }
        return count;
    }
}
