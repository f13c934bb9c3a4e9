package kvstore.simple.adapter;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.Durability;
import kvstore.WritesStoppedException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore.Change;
import kvstore.simple.log.LogReplay;
import kvstore.simple.log.WriteAheadLog;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle of a {@link SimpleStore}: locks its directory, recovers it, stops all writes after the first failure,
 * and marks the log on close. It is not thread-safe, and shares keys and values with the caller.
 */
public final class ManagedStore implements Closeable {
    private final DataDirectory directory;
    private final WriteAheadLog log;
    private final SimpleStore store;
    private final boolean hasOwnLog;
    private final boolean syncEachWrite;
    private @Nullable Throwable firstFailure;
    private boolean hasUnsyncedWrites;
    private volatile boolean closed;

    /** Opens the store in a directory, and creates both if necessary. */
    public static ManagedStore open(StoreFactory factory, Path path, Disk disk, long memtableBytes, Durability mode)
            throws IOException {
        DataDirectory directory = DataDirectory.open(path, factory.name(), disk, empty -> create(factory, empty));
        return new ManagedStore(factory, directory, memtableBytes, mode);
    }

    /** Recovers the store, or else closes the directory. */
    ManagedStore(StoreFactory factory, DataDirectory directory, long memtableBytes, Durability mode)
            throws IOException {
        this.directory = directory;
        this.log = new WriteAheadLog(directory);
        try {
            this.store = factory.newStore(directory, log, memtableBytes);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, directory);
            throw e;
        }
        this.hasOwnLog = factory.hasOwnLog();
        // There is always a log, and no thread fsyncs it periodically, so INTERVAL and NONE get the next stronger mode.
        this.syncEachWrite = mode == Durability.SYNC || mode == Durability.INTERVAL;
        try {
            if (!hasOwnLog) {
                directory.requireFile(FileNames.LOG);
            }
            store.recover();
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, store);
            Closing.after(e, directory);
            throw e;
        }
    }

    /** Creates an empty store. Refuses to overwrite the data of a store that has lost its {@code STORE} file. */
    static void create(StoreFactory factory, DataDirectory directory) throws IOException {
        for (String file : directory.list()) {
            boolean hasData = file.equals(FileNames.LOG)
                    ? countOperations(directory, file) > 0
                    : FileNames.isData(file) && !file.equals(FileNames.MANIFEST);
            if (hasData) {
                throw DataDirectory.missing(directory.file(FileNames.STORE));
            }
        }
        factory.createFiles(directory);
        if (!factory.hasOwnLog()) {
            try (WriteAheadLog log = new WriteAheadLog(directory)) {
                log.rewrite(EntryIterator.of(List.of()));
            }
        }
    }

    static long countOperations(DataDirectory directory, String log) throws IOException {
        long[] count = {0};
        LogReplay.replay(directory.disk(), directory.file(log), entry -> count[0]++);
        return count[0];
    }

    public void put(byte[] key, byte[] value) throws IOException {
        write(List.of(new KeyValue(key, value)));
    }

    public void delete(byte[] key) throws IOException {
        write(List.of(new KeyValue(key, null)));
    }

    public void write(List<KeyValue> batch) throws IOException {
        write(batch, syncEachWrite);
    }

    void write(List<KeyValue> batch, boolean sync) throws IOException {
        change(() -> {
            if (!batch.isEmpty()) {
                store.write(batch, sync);
                hasUnsyncedWrites = !sync;
            }
        });
    }

    public void sync() throws IOException {
        change(hasOwnLog ? () -> store.write(List.of(), true) : log::sync);
        hasUnsyncedWrites = false;
    }

    public void flush() throws IOException {
        change(store::flush);
        hasUnsyncedWrites = false;
    }

    Optional<Change> fullCompaction() {
        return store.fullCompaction().map(compaction -> () -> change(compaction));
    }

    private void change(Change change) throws IOException {
        checkOpen();
        if (firstFailure != null) {
            throw new WritesStoppedException(firstFailure);
        }
        try {
            change.run();
        } catch (IOException | RuntimeException | Error e) {
            firstFailure = e; // only recovery can determine what reached the disk
            throw e;
        }
    }

    public byte @Nullable [] get(byte[] key) throws IOException {
        checkOpen();
        return store.get(key);
    }

    /** Returns an iterator that is valid until the next write or flush. */
    public EntryIterator scan(byte[] from) throws IOException {
        checkOpen();
        return store.scan(from);
    }

    public StorePicture picture() {
        checkOpen();
        return store.describe();
    }

    /** Returns the store if its reads are thread-safe. */
    @Nullable
    ConcurrentStore concurrent() {
        return store instanceof ConcurrentStore concurrent ? concurrent : null;
    }

    boolean syncsEachWrite() {
        return syncEachWrite;
    }

    boolean hasFailed() {
        return firstFailure != null || (store instanceof ConcurrentStore concurrent && concurrent.hasFailed());
    }

    void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed: directory=" + directory.path());
        }
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (directory;
                store) {
            if (firstFailure != null && hasUnsyncedWrites) {
                throw new WritesStoppedException(firstFailure);
            }
            if (firstFailure == null && !hasOwnLog) {
                log.mark();
            }
        }
    }
}
