package kvstore.bench.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.StoreOptions;
import kvstore.TableOptions;

/** Factory for a store that can be benchmarked, discovered through {@link java.util.ServiceLoader}. */
public interface SubjectProvider {
    /** Returns the name used on the command line, such as {@code rocksdb}. */
    String name();

    /** Returns the version, such as {@code rocksdbjni 11.8.1}. */
    String version();

    /** Returns a caveat to show with the results, or an empty string. */
    default String note() {
        return "";
    }

    /** Whether the store supports this compression. If not, it runs uncompressed and the report notes that. */
    default boolean canCompress(Compression compression) {
        return compression == Compression.NONE;
    }

    /** Returns the JVM options that the store requires. */
    default List<String> jvmArguments() {
        return List.of();
    }

    /** Preloads native libraries, so that the first open in a process does not include that cost. */
    default void loadLibraries() {}

    /** Opens the store in an existing directory, creating the store if the directory is empty. */
    Subject open(Path directory, Settings settings) throws IOException;

    /** Like {@link #open}, but with indexes and filters inside the cache, for a store that has such an option. */
    default Subject openWithIndexesInCache(Path directory, Settings settings) throws IOException {
        return open(directory, settings);
    }

    /**
     * Settings applied equally to all stores.
     *
     * @param sync whether each write is fsynced before it returns; otherwise it is only passed to the operating system
     * @param compression the compression for stores that support it
     */
    record Settings(boolean sync, long memtableBytes, long cacheBytes, Compression compression) {
        /** Returns the corresponding options for this project's engines. */
        public StoreOptions storeOptions() {
            return StoreOptions.defaults()
                    .withDurability(sync ? Durability.SYNC : Durability.OS)
                    .withMemtableBytes(memtableBytes)
                    .withBlockCacheBytes(cacheBytes)
                    .withTables(TableOptions.DEFAULTS.withCompression(compression));
        }
    }
}
