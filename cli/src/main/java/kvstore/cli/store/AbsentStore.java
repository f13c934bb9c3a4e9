package kvstore.cli.store;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.CheckpointMode;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;

/** An empty in-memory substitute for a missing store, so that read-only commands create no files. */
public final class AbsentStore extends TransparentStore {
    private final Path directory;

    private AbsentStore(Path directory, StorageEngine engine, StoreOptions options) throws IOException {
        super(engine.open(directory.toAbsolutePath(), options.withDisk(new SimulatedDisk())));
        this.directory = directory;
    }

    /** Creates the substitute for the store that is missing from a directory. */
    public static AbsentStore in(Path directory, StorageEngine engine, StoreOptions options) throws IOException {
        return new AbsentStore(directory, engine, options);
    }

    @Override
    public void checkpoint(Path target) throws IOException {
        checkpoint(target, CheckpointMode.COPY);
    }

    /** Always throws, because an empty checkpoint could be mistaken for a backup. */
    @Override
    public void checkpoint(Path target, CheckpointMode mode) throws IOException {
        throw StoreLocation.nothingTo("copy", directory);
    }
}
