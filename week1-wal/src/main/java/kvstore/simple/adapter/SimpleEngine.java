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
import kvstore.directory.ExistingDirectory;
import kvstore.directory.FileNames;
import kvstore.directory.GuardedDirectory;
import kvstore.directory.ReadOnlyStore;
import kvstore.simple.log.WriteAheadLog;

/** Makes a {@link StoreFactory} a {@link StorageEngine}, for {@code kv}, the servers and the crash laboratory. */
public abstract class SimpleEngine implements StorageEngine, StoreFactory {
    private final StoreFactory factory;
    private final String description;
    private final int week;

    protected SimpleEngine(StoreFactory factory, String description, int week) {
        this.factory = factory;
        this.description = description;
        this.week = week;
    }

    @Override
    public SimpleStore newStore(DataDirectory directory, WriteAheadLog log, long memtableBytes) throws IOException {
        return factory.newStore(directory, log, memtableBytes);
    }

    /** Returns a factory whose stores follow these options. The engine's own factory starts no thread. */
    protected StoreFactory factoryFor(StoreOptions options) {
        return factory;
    }

    @Override
    public void createFiles(DataDirectory directory) throws IOException {
        factory.createFiles(directory);
    }

    @Override
    public boolean hasOwnLog() {
        return factory.hasOwnLog();
    }

    /** Verifies the files other than the log. */
    protected List<FileReport> verifyTables(DataDirectory directory) throws IOException {
        return List.of();
    }

    @Override
    public String name() {
        return factory.name();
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
        DataDirectory directory =
                GuardedDirectory.open(path, name(), options.disk(), empty -> ManagedStore.create(this, empty));
        return new StoreAdapter(
                new ManagedStore(factoryFor(options), directory, options.memtableBytes(), options.durability()));
    }

    @Override
    public KeyValueStore openReadOnly(Path path, StoreOptions options) throws IOException {
        return ReadOnlyStore.open(this, path, options);
    }

    @Override
    public VerifyReport verify(Path path, StoreOptions options) throws IOException {
        try (DataDirectory directory = ExistingDirectory.open(path, name(), options.disk())) {
            List<FileReport> files = new ArrayList<>(verifyTables(directory));
            List<String> logs = new ArrayList<>();
            FileNames.numbers(directory.list(), FileNames::sealedLogNumber)
                    .forEach(number -> logs.add(FileNames.sealedLog(number)));
            logs.add(FileNames.LOG);
            for (String log : logs) {
                files.add(verifyFile(directory, log, "log", () -> ManagedStore.countOperations(directory, log)));
            }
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

    /** Equivalent to {@link DataDirectory#requireFile}. */
    public static Path requireFile(DataDirectory directory, String name) throws IOException {
        return directory.requireFile(name);
    }
}
