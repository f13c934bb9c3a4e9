package kvstore.simple.adapter;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.VerifyReport.FileReport;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.directory.ReadOnlyStore;
import kvstore.io.Closing;
import kvstore.simple.EntryIterator;
import kvstore.simple.log.LogReplay;
import kvstore.simple.log.WriteAheadLog;

/**
 * Opens and verifies the directory of a {@link SimpleStore}. The directory records the engine's name, so simple and
 * tuned engines refuse each other's directories.
 */
public abstract class SimpleEngine implements StorageEngine {
    private final String name;
    private final String description;
    private final int week;

    protected SimpleEngine(String name, String description, int week) {
        this.name = name;
        this.description = description;
        this.week = week;
    }

    /** Creates the store's objects, without any I/O. The store closes the log. */
    protected abstract SimpleStore newStore(DataDirectory directory, WriteAheadLog log, StoreOptions options);

    /** Creates the files that a new store needs besides its log. An attempt before a crash may have left them. */
    protected void createFiles(DataDirectory directory) throws IOException {}

    /** Verifies the files other than the log. */
    protected List<FileReport> verifyTables(DataDirectory directory) throws IOException {
        return List.of();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public int week() {
        return week;
    }

    @Override
    public KeyValueStore open(Path path, StoreOptions options) throws IOException {
        DataDirectory directory = DataDirectory.open(path, name, options.disk(), this::create);
        WriteAheadLog log = new WriteAheadLog(directory);
        SimpleStore store = newStore(directory, log, options);
        try {
            requireFile(directory, FileNames.LOG);
            store.recover();
            return new StoreAdapter(name, directory, log, store, options.durability());
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, store);
            Closing.after(e, directory);
            throw e;
        }
    }

    /** Creates an empty store. Refuses to overwrite the data of a store that has lost its {@code STORE} file. */
    private void create(DataDirectory directory) throws IOException {
        for (String file : directory.list()) {
            boolean hasData = file.equals(FileNames.LOG)
                    ? countOperations(directory) > 0
                    : FileNames.isData(file) && !file.equals(FileNames.MANIFEST);
            if (hasData) {
                throw DataDirectory.missing(directory.file(FileNames.STORE));
            }
        }
        createFiles(directory);
        try (WriteAheadLog log = new WriteAheadLog(directory)) {
            log.rewrite(EntryIterator.of(List.of()));
        }
    }

    @Override
    public KeyValueStore openReadOnly(Path path, StoreOptions options) throws IOException {
        return ReadOnlyStore.open(this, path, options);
    }

    @Override
    public VerifyReport verify(Path path, StoreOptions options) throws IOException {
        try (DataDirectory directory = DataDirectory.openExisting(path, name, options.disk())) {
            List<FileReport> files = new ArrayList<>(verifyTables(directory));
            files.add(verifyFile(directory, FileNames.LOG, "log", () -> countOperations(directory)));
            return new VerifyReport(files);
        }
    }

    /** Reads a whole file, and returns the number of its entries. */
    @FunctionalInterface
    protected interface FileCheck {
        long run() throws IOException;
    }

    protected static FileReport verifyFile(DataDirectory directory, String name, String kind, FileCheck check)
            throws IOException {
        Path file = directory.file(name);
        long bytes = 0;
        try {
            bytes = directory.disk().size(requireFile(directory, name));
            return new FileReport(file, kind, bytes, check.run(), "", Optional.empty());
        } catch (CorruptionException e) {
            return new FileReport(file, kind, bytes, 0, "", Optional.of(e));
        }
    }

    /** Returns the path of a file that the store must have. A missing file is reported as corruption. */
    public static Path requireFile(DataDirectory directory, String name) throws IOException {
        Path file = directory.file(name);
        if (!directory.disk().exists(file)) {
            throw DataDirectory.missing(file);
        }
        return file;
    }

    private static long countOperations(DataDirectory directory) throws IOException {
        long[] count = {0};
        LogReplay.replay(directory.disk(), directory.file(FileNames.LOG), entry -> count[0]++);
        return count[0];
    }
}
