package kvstore.simple.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.directory.DataDirectory;
import kvstore.simple.leveled.SimpleLeveledEngine;

/**
 * The engine of the servers. A new store gets an engine that compacts: the student's own design of week 3 if that is
 * registered as a service, and otherwise the leveled engine. An existing store stays with the engine that created it.
 */
public final class ServerEngine implements StorageEngine {
    private final StorageEngine leveled = new SimpleLeveledEngine();
    private final List<StorageEngine> own = ServiceLoader.load(StorageEngine.class).stream()
            .filter(provider -> provider.type().getName().startsWith("kvstore.own."))
            .map(ServiceLoader.Provider::get)
            .toList();
    private final StorageEngine forNewStores = own.stream()
            .filter(engine -> engine.week() == leveled.week())
            .findFirst()
            .orElse(leveled);

    public ServerEngine() {}

    @Override
    public String name() {
        return leveled.name();
    }

    @Override
    public String description() {
        return forNewStores.description();
    }

    @Override
    public int week() {
        return leveled.week();
    }

    @Override
    public KeyValueStore open(Path directory, StoreOptions options) throws IOException {
        return engineOf(directory, options).open(directory, options);
    }

    @Override
    public KeyValueStore openReadOnly(Path directory, StoreOptions options) throws IOException {
        return engineOf(directory, options).openReadOnly(directory, options);
    }

    @Override
    public VerifyReport verify(Path directory, StoreOptions options) throws IOException {
        return engineOf(directory, options).verify(directory, options);
    }

    private StorageEngine engineOf(Path directory, StoreOptions options) throws IOException {
        Optional<String> owner = DataDirectory.engineOf(directory, options.disk());
        if (owner.isEmpty()) {
            return forNewStores;
        }
        return own.stream()
                .filter(engine -> engine.name().equals(owner.get()))
                .findFirst()
                .orElse(leveled);
    }
}
