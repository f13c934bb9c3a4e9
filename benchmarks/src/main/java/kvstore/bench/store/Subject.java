package kvstore.bench.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.KeyValueStore;
import kvstore.base.FileTree;
import org.jspecify.annotations.Nullable;

/** An open store under benchmark. Implementations must be thread-safe. */
public interface Subject extends Closeable {
    /** Adapts a store of this project. */
    static Subject of(KeyValueStore store) {
        return new EngineProvider.EngineSubject(store);
    }

    void put(byte[] key, byte[] value) throws IOException;

    void delete(byte[] key) throws IOException;

    byte @Nullable [] get(byte[] key) throws IOException;

    /** A multi-get, or single gets if the store has none. */
    default List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        for (byte[] key : keys) {
            values.add(get(key));
        }
        return values;
    }

    /**
     * Scans in key order. Keys and values are materialized as arrays, as a Java application would use them.
     *
     * @param from the start key, or {@code null} to start at the beginning
     * @return the number of key-value pairs read
     */
    long scan(byte @Nullable [] from, long limit, EntryConsumer consumer) throws IOException;

    /**
     * Returns the disk space used by the open store.
     *
     * @param directory the store's directory
     */
    default long bytesOnDisk(Path directory) throws IOException {
        return FileTree.bytes(directory);
    }

    /** Returns the store's statistics by name. This project's engines use the names of {@link kvstore.StoreStats}. */
    default Map<String, Long> stats() {
        return Map.of();
    }

    @Override
    void close() throws IOException;

    /** Receives the key-value pairs of a scan. */
    @FunctionalInterface
    interface EntryConsumer {
        void accept(byte[] key, byte[] value);
    }
}
