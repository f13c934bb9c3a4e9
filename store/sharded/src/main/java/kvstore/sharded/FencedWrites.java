package kvstore.sharded;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/**
 * Buffers puts and deletes for several servers, fenced by a {@link ListRecord}: a server rejects its batch if it has a
 * different record by the time the batch arrives.
 *
 * <p>The buffer is limited in bytes, but always accepts at least one entry.
 */
final class FencedWrites {
    private static final long FULL_BYTES = 1 << 20;

    /** The approximate size of an operation, excluding its key and value. */
    private static final int OVERHEAD_BYTES = 16;

    private final Shards shards;
    private final ListRecord record;
    private final Map<Server, WriteBatch> batches = new LinkedHashMap<>();
    private long bytes;
    private int count;

    FencedWrites(Shards shards, ListRecord record) {
        this.shards = shards;
        this.record = record;
    }

    /** Returns whether another entry fits. If not, the caller should send the buffered entries first. */
    boolean hasRoom(long entryBytes) {
        return fits(count, bytes + entryBytes, shards);
    }

    /**
     * Returns whether an entry can be sent together with {@code others} entries, given the total size of all of them.
     */
    static boolean fits(int others, long bytes, Shards shards) {
        return others == 0 || (others < shards.entriesAtOnce() && bytes <= FULL_BYTES);
    }

    /** @param value the value, or {@code null} for a delete */
    void set(Server server, byte[] key, byte @Nullable [] value) {
        Batches.set(batches.computeIfAbsent(server, name -> new WriteBatch()), key, value);
        bytes += OVERHEAD_BYTES + key.length + (value == null ? 0 : value.length);
        count++;
    }

    void delete(Server server, byte[] key) {
        set(server, key, null);
    }

    int count() {
        return count;
    }

    /**
     * @throws OutdatedListException if a server has a different record; other servers may already have applied their
     *     batches
     */
    void send() throws IOException {
        for (Map.Entry<Server, WriteBatch> batch : batches.entrySet()) {
            if (!shards.at(batch.getKey()).write(batch.getValue(), record.bytes())) {
                throw new OutdatedListException(batch.getKey());
            }
        }
    }
}
