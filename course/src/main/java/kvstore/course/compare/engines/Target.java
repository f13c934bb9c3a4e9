package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider;
import kvstore.cli.command.EngineSettings;
import kvstore.cli.command.Engines;

/** What a contender measures: an engine of this project, another library, or a store on the network. */
public interface Target {
    /** Returns the name in the output, such as {@code my-week2}. */
    String label();

    /** Opens the store in a directory, and creates it if the directory is new. */
    Subject open(Path directory, StoreOptions options) throws IOException;

    /** A store that runs in the measuring process, and has settings. */
    sealed interface Local extends Target {
        /** Returns the engine that defines the values of the settings. */
        StorageEngine engine();

        List<String> settingNames();

        /** Returns the class from which a child process creates this target. */
        String className();

        default Map<String, String> settings(StoreOptions options) {
            Map<String, String> settings = new LinkedHashMap<>();
            settingNames().forEach(name -> settings.put(name, EngineSettings.valueOf(options, engine(), name)));
            return settings;
        }

        /** The inverse of {@link #className}. */
        static Local of(String className) {
            RocksDb rocksDb = new RocksDb();
            return className.equals(rocksDb.className()) ? rocksDb : new Engine((StorageEngine) create(className));
        }
    }

    record Engine(StorageEngine engine) implements Local {
        @Override
        public String label() {
            return Engines.label(engine);
        }

        @Override
        public Subject open(Path directory, StoreOptions options) throws IOException {
            return Subject.of(engine.open(directory, options));
        }

        @Override
        public List<String> settingNames() {
            return EngineSettings.of(engine);
        }

        @Override
        public String className() {
            return engine.getClass().getName();
        }
    }

    /** RocksDB with Bloom filters, through the benchmarks' adapter. Only a child process has that on its class path. */
    record RocksDb() implements Local {
        public static final String NAME = "rocksdb";

        @Override
        public String label() {
            return NAME;
        }

        @Override
        public Subject open(Path directory, StoreOptions options) throws IOException {
            var settings = new SubjectProvider.Settings(
                    options.durability() != Durability.OS,
                    options.memtableBytes(),
                    options.blockCacheBytes(),
                    options.tables().compression());
            options.disk().createDirectories(directory);
            return ((SubjectProvider) create(className())).open(directory, settings);
        }

        @Override
        public StorageEngine engine() {
            return StorageEngine.named("leveled");
        }

        @Override
        public List<String> settingNames() {
            return List.of("durability", "memtable", "compression", "cache");
        }

        @Override
        public String className() {
            return "kvstore.bench.peers.RocksDbWithFilters";
        }
    }

    private static Object create(String className) {
        try {
            return Class.forName(className).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create the store: class=" + className, e);
        }
    }
}
