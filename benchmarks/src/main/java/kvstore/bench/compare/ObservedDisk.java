package kvstore.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kvstore.directory.FileNames;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;

/** Counts the fsyncs and appended bytes of any engine, and copies the files of an open store. Thread-safe. */
final class ObservedDisk extends ForwardingDisk {
    private final LongAdder fsyncs = new LongAdder();
    private final LongAdder appendedBytes = new LongAdder();

    /** Shared by the engine's changes of the directory, and exclusive during a copy. */
    private final ReadWriteLock names = new ReentrantReadWriteLock();

    ObservedDisk(Disk disk) {
        super(disk);
    }

    /** Returns the number of fsyncs of files and directories so far. */
    long fsyncs() {
        return fsyncs.sum();
    }

    long appendedBytes() {
        return appendedBytes.sum();
    }

    /**
     * Copies a store without writers as a kill would leave it. Background work cannot create, rename or delete files
     * meanwhile, so every file that a copied manifest lists is copied too.
     */
    void copyCrashImage(Path store, Path image) throws IOException {
        Files.createDirectories(image);
        names.writeLock().lock();
        try {
            for (String name : disk.list(store)) {
                if (!name.equals(FileNames.LOCK)) { // closing any descriptor of this file would release the lock
                    Files.copy(store.resolve(name), image.resolve(name));
                }
            }
        } finally {
            names.writeLock().unlock();
        }
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        names.readLock().lock();
        try {
            return new CountedFile(disk.create(file), fsyncs, appendedBytes);
        } finally {
            names.readLock().unlock();
        }
    }

    @Override
    public AppendFile openLog(Path file, long end) throws IOException {
        return new CountedFile(disk.openLog(file, end), fsyncs, appendedBytes);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        names.readLock().lock();
        try {
            disk.rename(from, to);
        } finally {
            names.readLock().unlock();
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        names.readLock().lock();
        try {
            disk.delete(file);
        } finally {
            names.readLock().unlock();
        }
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        fsyncs.increment();
        disk.forceDirectory(directory);
    }

    private record CountedFile(AppendFile file, LongAdder fsyncs, LongAdder appendedBytes) implements AppendFile {
        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            file.append(bytes, offset, length);
            appendedBytes.add(length);
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public void force() throws IOException {
            fsyncs.increment();
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
