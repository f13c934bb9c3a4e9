package kvstore.map;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.directory.DataDirectory;
import kvstore.directory.ExistingDirectory;
import kvstore.directory.FileNames;
import kvstore.directory.ReadOnlyStore;
import kvstore.files.Inventory;
import kvstore.wal.LogVerifier;

/** The week 1 engine: an in-memory sorted map backed by a write-ahead log. */
public final class MapEngine implements StorageEngine {
    static final String NAME = "map";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "In-Memory Map";
    }

    @Override
    public int week() {
        return 1;
    }

    @Override
    public KeyValueStore open(Path directory, StoreOptions options) throws IOException {
        return MapStore.open(directory, options);
    }

    @Override
    public KeyValueStore openReadOnly(Path directory, StoreOptions options) throws IOException {
        return ReadOnlyStore.open(this, directory, options);
    }

    @Override
    public VerifyReport verify(Path path, StoreOptions options) throws IOException {
        List<VerifyReport.FileReport> files = new ArrayList<>();
        try (DataDirectory directory = ExistingDirectory.open(path, NAME, options.disk())) {
            Inventory inventory = Inventory.read(directory.disk(), path);
            files.add(LogVerifier.verify(directory.disk(), directory.file(FileNames.LOG), inventory.lastOperation()));
        }
        return new VerifyReport(files);
    }
}
