package kvstore.simple.leveled;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Executor;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.adapter.StoreFactory;
import kvstore.simple.log.WriteAheadLog;
import kvstore.simple.lsm.Trees;
import org.jspecify.annotations.Nullable;

/** Assembles an LSM tree with levels. */
public final class SimpleLeveledFactory implements StoreFactory {
    private final Settings settings;
    private final @Nullable Executor executor;

    public SimpleLeveledFactory() {
        this(Settings.DEFAULTS, null);
    }

    /** Creates a factory whose stores flush and compact on the executor, or on the writer's thread without one. */
    public SimpleLeveledFactory(Settings settings, @Nullable Executor executor) {
        this.settings = settings;
        this.executor = executor;
    }

    @Override
    public String name() {
        return "simple-leveled";
    }

    @Override
    public SimpleStore newStore(DataDirectory directory, WriteAheadLog log, long memtableBytes) throws IOException {
        return Trees.create(
                directory,
                log,
                background -> new LeveledTables(directory, memtableBytes, settings, background),
                memtableBytes,
                executor);
    }

    @Override
    public void createFiles(DataDirectory directory) throws IOException {
        // Reading an existing manifest throws if it is another program's file, which must not be overwritten.
        boolean exists = directory.list().contains(FileNames.MANIFEST);
        ManifestFile.write(directory, exists ? ManifestFile.read(directory) : Map.of());
    }
}
