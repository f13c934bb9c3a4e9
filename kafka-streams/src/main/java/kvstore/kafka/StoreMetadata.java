package kvstore.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.query.Position;
import org.jspecify.annotations.Nullable;

/**
 * The changelog offsets, position and status of a state store, kept in the same engine as its data. After a crash the
 * engine contains a prefix of its writes, so an offset that survives is never ahead of the data.
 *
 * <pre>
 * key                            value
 * 0 'f'                          name of the value format
 * 0 'u'                          empty; present if there are writes after the last commit
 * 0 'c'                          empty; present if the offsets in Kafka's checkpoint file apply to this data
 * 0 'o' partition:int32 topic    changelog offset:int64
 * 0 'p' partition:int32 topic    input offset:int64, a component of the position
 * </pre>
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class StoreMetadata {
    private static final byte[] FORMAT = {0, 'f'};
    private static final byte[] UNCOMMITTED = {0, 'u'};
    private static final byte[] CHECKPOINT_FILE = {0, 'c'};
    private static final byte[] OFFSETS = {0, 'o'};
    private static final byte[] POSITION = {0, 'p'};

    private final KeyValueStore engine;
    private boolean uncommitted;

    StoreMetadata(KeyValueStore engine) throws IOException {
        this.engine = engine;
        this.uncommitted = engine.get(UNCOMMITTED) != null;
    }

    /** Returns the format of the stored values. A new store records the requested format. */
    String claimFormat(String requested) throws IOException {
        byte[] stored = engine.get(FORMAT);
        if (stored != null) {
            return new String(stored, UTF_8);
        }
        engine.put(FORMAT, requested.getBytes(UTF_8));
        return requested;
    }

    boolean hasUncommittedWrites() {
        return uncommitted;
    }

    /** Records that uncommitted writes follow. */
    void beforeWrite() throws IOException {
        if (!uncommitted) {
            engine.put(UNCOMMITTED, new byte[0]);
            uncommitted = true;
        }
    }

    /**
     * Atomically records the offsets and the position, and marks all writes as committed.
     *
     * @param offsets an empty map removes all offsets, and a {@code null} value removes that of its partition
     */
    void commit(Map<TopicPartition, @Nullable Long> offsets, Position position) throws IOException {
        WriteBatch batch = new WriteBatch().delete(UNCOMMITTED);
        if (offsets.isEmpty()) {
            deleteAll(OFFSETS, batch);
        }
        offsets.forEach((partition, offset) -> set(OFFSETS, partition, offset, batch));
        for (String topic : position.getTopics()) {
            position.getPartitionPositions(topic)
                    .forEach((partition, offset) -> set(POSITION, new TopicPartition(topic, partition), offset, batch));
        }
        engine.write(batch);
        uncommitted = false;
    }

    /** Records that Kafka's checkpoint file holds the offsets, and deletes the store's own stale ones. */
    void followCheckpointFile() throws IOException {
        WriteBatch batch = new WriteBatch().put(CHECKPOINT_FILE, new byte[0]);
        deleteAll(OFFSETS, batch);
        engine.write(batch);
    }

    boolean followsCheckpointFile() throws IOException {
        return engine.get(CHECKPOINT_FILE) != null;
    }

    boolean hasOffsets() throws IOException {
        return !readAll(OFFSETS).isEmpty();
    }

    /** Deletes everything except the value format. The data is deleted first, so that a crash repeats both steps. */
    void clearStore() throws IOException {
        engine.deleteRange(DataKeys.ALL);
        WriteBatch batch = new WriteBatch().delete(UNCOMMITTED).delete(CHECKPOINT_FILE);
        deleteAll(OFFSETS, batch);
        deleteAll(POSITION, batch);
        engine.write(batch);
        uncommitted = false;
    }

    @Nullable
    Long committedOffset(TopicPartition partition) throws IOException {
        byte[] offset = engine.get(key(OFFSETS, partition));
        return offset == null ? null : ByteBuffer.wrap(offset).getLong();
    }

    Position committedPosition() throws IOException {
        Position position = Position.emptyPosition();
        readAll(POSITION).forEach((input, offset) -> position.withComponent(input.topic(), input.partition(), offset));
        return position;
    }

    private Map<TopicPartition, Long> readAll(byte[] prefix) throws IOException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        try (Cursor cursor = engine.scan(KeyRange.prefix(prefix))) {
            while (cursor.next()) {
                ByteBuffer key = ByteBuffer.wrap(cursor.key()).position(prefix.length);
                int partition = key.getInt();
                offsets.put(
                        new TopicPartition(UTF_8.decode(key).toString(), partition),
                        ByteBuffer.wrap(cursor.value()).getLong());
            }
        }
        return offsets;
    }

    private void deleteAll(byte[] prefix, WriteBatch batch) throws IOException {
        readAll(prefix).keySet().forEach(partition -> batch.delete(key(prefix, partition)));
    }

    private static void set(byte[] prefix, TopicPartition partition, @Nullable Long offset, WriteBatch batch) {
        if (offset == null) {
            batch.delete(key(prefix, partition));
        } else {
            batch.put(
                    key(prefix, partition),
                    ByteBuffer.allocate(Long.BYTES).putLong(offset).array());
        }
    }

    private static byte[] key(byte[] prefix, TopicPartition partition) {
        byte[] topic = partition.topic().getBytes(UTF_8);
        return ByteBuffer.allocate(prefix.length + Integer.BYTES + topic.length)
                .put(prefix)
                .putInt(partition.partition())
                .put(topic)
                .array();
    }
}
