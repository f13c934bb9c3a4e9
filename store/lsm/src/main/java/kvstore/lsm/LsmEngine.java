package kvstore.lsm;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.LocalStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.directory.ReadOnlyStore;

/** The week 2 engine: a log-structured merge tree of memtables and tables, without compaction. */
public final class LsmEngine implements StorageEngine {
    static final String NAME = "lsm";

    private static final TableLayout LAYOUT = new StackLayout();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "LSM Tree";
    }

    @Override
    public int week() {
        return 2;
    }

    @Override
    public LocalStore open(Path directory, StoreOptions options) throws IOException {
        return LsmStore.open(directory, options, LAYOUT);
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
