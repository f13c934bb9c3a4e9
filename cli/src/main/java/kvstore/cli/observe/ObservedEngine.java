package kvstore.cli.observe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.files.ObservedDisk;

/**
 * An engine whose stores are observed at the disk.
 *
 * @param events receives a sentence for each operation that creates, replaces or deletes files
 */
public record ObservedEngine(StorageEngine engine, Consumer<String> events) implements StorageEngine {
    /** Returns a store without its observer, for reads that are not the user's and must not be counted. */
    public static KeyValueStore unobserved(KeyValueStore store) {
        return store instanceof ObservedStore observed ? observed.unobserved() : store;
    }

    @Override
    public String name() {
        return engine.name();
    }

    @Override
    public String description() {
        return engine.description();
    }

    @Override
    public int week() {
        return engine.week();
    }

    @Override
    public KeyValueStore open(Path directory, StoreOptions options) throws IOException {
        ObservedDisk disk = new ObservedDisk(options.disk());
        return new ObservedStore(engine.open(directory, options.withDisk(disk)), directory, disk, events);
    }

    @Override
    public KeyValueStore openReadOnly(Path directory, StoreOptions options) throws IOException {
        ObservedDisk disk = new ObservedDisk(options.disk());
        return new ObservedStore(engine.openReadOnly(directory, options.withDisk(disk)), directory, disk, events);
    }

    @Override
    public VerifyReport verify(Path directory, StoreOptions options) throws IOException {
        return engine.verify(directory, options);
    }
}
