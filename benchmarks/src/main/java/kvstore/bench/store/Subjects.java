package kvstore.bench.store;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import kvstore.StorageEngine;

/** Registry of the stores that can be benchmarked: this project's engines and any providers on the class path. */
public final class Subjects {
    /** RocksDB in its default configuration, without Bloom filters. */
    public static final String ROCKSDB = "rocksdb";

    /** RocksDB with Bloom filters equivalent to this project's. */
    public static final String ROCKSDB_FILTERED = "rocksdb-bloom";

    private Subjects() {}

    /** Returns whether a store is one of this project's engines. */
    public static boolean isOwn(String name) {
        return StorageEngine.all().stream().anyMatch(engine -> engine.name().equals(name));
    }

    public static List<SubjectProvider> all() {
        List<SubjectProvider> all = new ArrayList<>();
        StorageEngine.all().forEach(engine -> all.add(new EngineProvider(engine)));
        ServiceLoader.load(SubjectProvider.class).forEach(all::add);
        return all;
    }

    public static SubjectProvider named(String name) {
        return all().stream()
                .filter(provider -> provider.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no store '" + name + "'; there are "
                        + all().stream().map(SubjectProvider::name).collect(Collectors.joining(", "))));
    }
}
