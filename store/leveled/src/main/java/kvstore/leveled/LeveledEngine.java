package kvstore.leveled;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.LocalStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.compress.BlockCodec;
import kvstore.directory.ReadOnlyStore;
import kvstore.lsm.LsmStore;
import kvstore.lsm.TableLayout;

/**
 * The {@code leveled} engine (week 3): week 2's LSM tree plus compaction, Bloom filters, compression and a block cache.
 */
public final class LeveledEngine implements StorageEngine {
    static final String NAME = "leveled";

    private static final TableLayout LAYOUT = new LeveledLayout();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "Leveled LSM Tree";
    }

    @Override
    public int week() {
        return 3;
    }

    /**
     * @throws kvstore.compress.CompressionUnavailableException if the codec for new tables cannot be loaded; the
     *     directory is unchanged
     */
    @Override
    public LocalStore open(Path directory, StoreOptions options) throws IOException {
        BlockCodec.of(options.tables().compression()).load();
        return LsmStore.open(directory, options, LAYOUT);
    }

    /**
     * Converts a directory of the {@code lsm} engine to this engine, in place. The conversion is irreversible.
     *
     * @throws kvstore.WrongEngineException if the directory does not belong to {@code lsm}, even if it is already
     *     upgraded
     */
    public static void upgrade(Path directory, StoreOptions options) throws IOException {
        Upgrade.run(directory, options);
    }

    @Override
    public KeyValueStore openReadOnly(Path directory, StoreOptions options) throws IOException {
        return ReadOnlyStore.open(this, directory, options);
    }

    @Override
    public VerifyReport verify(Path path, StoreOptions options) throws IOException {
        return LsmStore.verify(path, options, LAYOUT);
    }
}
