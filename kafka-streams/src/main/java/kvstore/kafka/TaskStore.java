package kvstore.kafka;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Future;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.LocalStore;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.Closing;
import kvstore.leveled.LeveledEngine;
import kvstore.watch.StorePicture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.query.Position;
import org.jspecify.annotations.Nullable;

/**
 * The engine of a state store, from the assignment of a task until its revocation. The engine has no write-ahead log,
 * because the changelog topic serves as one: after a crash, Kafka Streams replays the changelog from the last offset
 * that was flushed.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class TaskStore implements Closeable {
    private static final int MAX_BATCH_BYTES = 1 << 20;
    private static final int MAX_COUNTED_ENTRIES = 1_000;

    private final StateStoreContext context;
    private final SharedResources shared;
    private final LocalStore engine;
    private final StoreMetadata metadata;
    private final Position position;
    private final Future<?> periodicFlush;
    private final boolean commitOnClose;

    private TaskStore(
            StateStoreContext context,
            SharedResources shared,
            LocalStore engine,
            StoreMetadata metadata,
            Environment environment)
            throws IOException {
        this.context = context;
        this.shared = shared;
        this.engine = engine;
        this.metadata = metadata;
        this.position = metadata.committedPosition();
        // Before 4.3, Kafka never notifies a global store of a commit. Its writes belong to no transaction.
        this.commitOnClose = environment.kafka().usesCheckpointFile() && Recovery.isGlobal(context);
        // Commits cannot drive the flush: under exactly-once, Kafka does not commit the stores of a running task.
        this.periodicFlush = shared.repeat(environment.flushInterval(), () -> {
            var _ = engine.flushAsync(); // after a failed flush, the next write or commit throws
        });
    }

    /** Opens or creates the store with this name in the task's state directory. */
    static TaskStore open(String name, String format, StateStoreContext context, Environment environment)
            throws IOException {
        StoreOptions options = environment.options();
        StoreConfig config = StoreConfig.parse(context.appConfigs());
        Path task = context.stateDir().toPath();
        if (!RocksDbFence.claim(options.disk(), task, name)) {
            throw incompatible(task, "RocksDB's files for this store");
        }
        SharedResources shared = SharedResources.acquire(config.budget());
        LocalStore engine = null;
        try {
            engine = new LeveledEngine()
                    .open(
                            task.resolve(name),
                            options.withDurability(Durability.NONE).withResources(shared.resources()));
            StoreMetadata metadata = new StoreMetadata(engine);
            String storedFormat = metadata.claimFormat(format);
            if (!storedFormat.equals(format)) {
                throw incompatible(task, "values in the format '" + storedFormat + "' instead of '" + format + "'");
            }
            if (config.exactlyOnce()) {
                Recovery.discardUnreliableData(name, context, metadata, environment);
            }
            if (environment.kafka().usesCheckpointFile()) {
                metadata.followCheckpointFile();
            }
            return new TaskStore(context, shared, engine, metadata, environment);
        } catch (IOException | RuntimeException | Error e) {
            try (shared) {
                if (engine != null) {
                    Closing.after(e, engine);
                }
            }
            throw e;
        }
    }

    private static IOException incompatible(Path task, String contents) {
        return new IOException(task + " contains " + contents + "; delete that directory, or call"
                + " KafkaStreams.cleanUp() before start(), so that the state is restored from its changelog");
    }

    LocalStore engine() {
        return engine;
    }

    /** Returns the live position: the offsets of the latest input records that were written. */
    Position position() {
        return position;
    }

    /** Writes a value, or deletes the key if the value is {@code null}. */
    void put(byte[] key, byte @Nullable [] value) throws IOException {
        metadata.beforeWrite();
        if (value == null) {
            engine.delete(DataKeys.encode(key));
        } else {
            engine.put(DataKeys.encode(key), value);
        }
        advancePosition();
    }

    void putAll(Collection<KeyValue<byte[], byte[]>> entries) throws IOException {
        metadata.beforeWrite();
        writeInBatches(entries);
        advancePosition();
    }

    /** Applies changelog records. They are already committed, and applying them again after a crash is harmless. */
    void restore(Collection<KeyValue<byte[], byte[]>> records) throws IOException {
        writeInBatches(records);
    }

    private void writeInBatches(Collection<KeyValue<byte[], byte[]>> entries) throws IOException {
        WriteBatch batch = new WriteBatch();
        long bytes = 0;
        for (KeyValue<byte[], byte[]> entry : entries) {
            byte[] key = DataKeys.encode(entry.key);
            bytes += key.length;
            if (entry.value == null) {
                batch.delete(key);
            } else {
                batch.put(key, entry.value);
                bytes += entry.value.length;
            }
            if (bytes >= MAX_BATCH_BYTES) {
                engine.write(batch);
                batch.clear();
                bytes = 0;
            }
        }
        engine.write(batch);
    }

    private void advancePosition() {
        context.recordMetadata()
                .filter(input -> input.topic() != null) // a punctuation has no input record
                .ifPresent(input -> position.withComponent(input.topic(), input.partition(), input.offset()));
    }

    /** Records the offsets after the data, without waiting for the disk. */
    void commit(Map<TopicPartition, @Nullable Long> offsets) throws IOException {
        metadata.commit(offsets, position);
    }

    @Nullable
    Long committedOffset(TopicPartition partition) throws IOException {
        return metadata.committedOffset(partition);
    }

    /** Counts the keys of a small store. For a larger one, the result includes overwrites that are not yet compacted. */
    long approximateNumEntries() throws IOException {
        try (Cursor cursor = engine.scan(DataKeys.ALL)) {
            for (int count = 0; count <= MAX_COUNTED_ENTRIES; count++) {
                if (!cursor.next()) {
                    return count;
                }
            }
        }
        StorePicture picture = engine.picture();
        return picture.memtables().stream()
                        .mapToLong(StorePicture.MemtablePart::entries)
                        .sum()
                + picture.tables().stream()
                        .mapToLong(StorePicture.TablePart::entries)
                        .sum();
    }

    /** Makes all writes durable, and releases the directory. */
    @Override
    public void close() throws IOException {
        periodicFlush.cancel(false);
        try (shared;
                engine) {
            if (commitOnClose) {
                commit(Map.of());
            }
        }
    }
}
