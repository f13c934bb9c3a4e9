package kvstore.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import kvstore.directory.FileNames;
import kvstore.files.DiskActivity.Change;
import kvstore.files.DiskActivity.FileUse;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import org.jspecify.annotations.Nullable;

/**
 * Counts the I/O of any engine from outside: in total, and file by file for a single operation. Only calls that succeed
 * are counted.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ObservedDisk extends ForwardingDisk {
    private final LongAdder reads = new LongAdder();
    private final LongAdder bytesRead = new LongAdder();
    private final LongAdder bytesWritten = new LongAdder();
    private final LongAdder fsyncs = new LongAdder();
    private final LongAdder filesCreated = new LongAdder();
    private final LongAdder filesDeleted = new LongAdder();

    private final ScopedValue<DiskActivity> recording = ScopedValue.newInstance();
    private final Set<OpenFile> openFiles = ConcurrentHashMap.newKeySet();

    /** Shared by the engine's changes of the directory, and exclusive during a copy. */
    private final ReadWriteLock names = new ReentrantReadWriteLock();

    private volatile BiConsumer<Path, Change> background = (_, _) -> {};

    public ObservedDisk(Disk disk) {
        super(disk);
    }

    /** Reports each file that is renamed into place or deleted outside a {@link #record}ing, on the thread that did it. */
    public void onBackgroundChange(BiConsumer<Path, Change> listener) {
        background = listener;
    }

    /** An operation that may use the disk. */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object> {
        T run() throws IOException;
    }

    /** Returns the totals of all threads so far. */
    public DiskCounts counts() {
        return new DiskCounts(
                reads.sum(), bytesRead.sum(), bytesWritten.sum(), fsyncs.sum(), filesCreated.sum(), filesDeleted.sum());
    }

    /** Runs the work, and adds the I/O of this thread to an activity. Background threads count only in the totals. */
    public <T extends @Nullable Object> T record(DiskActivity into, Work<T> work) throws IOException {
        return ScopedValue.where(recording, into).call(work::run);
    }

    /**
     * Copies a store without writers, and its subdirectories, as a kill would leave it. Background work cannot create,
     * rename or delete files meanwhile, so every file that a copied manifest lists is copied too.
     */
    public void copyCrashImage(Path store, Path image) throws IOException {
        names.writeLock().lock();
        try {
            copyTree(store, image, store.resolve(FileNames.LOCK));
        } finally {
            names.writeLock().unlock();
        }
    }

    private void copyTree(Path from, Path to, Path lockFile) throws IOException {
        if (disk.isDirectory(from)) {
            disk.createDirectories(to);
            for (String name : disk.list(from)) {
                copyTree(from.resolve(name), to.resolve(name), lockFile);
            }
        } else if (!from.equals(lockFile)) { // closing any descriptor of this file would release the lock
            disk.copy(from, to);
        }
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        return new Appended(file, changing(file, Change.CREATED, () -> disk.create(file)));
    }

    @Override
    public AppendFile createPublic(Path file) throws IOException {
        return new Appended(file, changing(file, Change.CREATED, () -> disk.createPublic(file)));
    }

    @Override
    public void link(Path existing, Path link) throws IOException {
        changing(link, Change.CREATED, () -> {
            disk.link(existing, link);
            return link;
        });
    }

    @Override
    public void delete(Path file) throws IOException {
        changing(file, Change.DELETED, () -> {
            disk.delete(file);
            return file;
        });
    }

    private <T> T changing(Path file, Change change, Work<T> work) throws IOException {
        Lock shared = names.readLock();
        shared.lock();
        try {
            T result = work.run();
            (change == Change.CREATED ? filesCreated : filesDeleted).increment();
            if (recording.isBound()) {
                recording.get().changed(file, change);
            } else if (change == Change.DELETED) {
                background.accept(file, change);
            }
            return result;
        } finally {
            shared.unlock();
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Lock shared = names.readLock();
        shared.lock();
        try {
            boolean replaces = disk.exists(to);
            disk.rename(from, to);
            filesDeleted.add(replaces ? 1 : 0);
            openFiles.stream().filter(file -> file.path.equals(from)).forEach(file -> file.path = to);
            if (recording.isBound()) {
                recording.get().renamed(from, to, replaces ? Change.REPLACED : Change.CREATED);
            } else {
                background.accept(to, replaces ? Change.REPLACED : Change.CREATED);
            }
        } finally {
            shared.unlock();
        }
    }

    @Override
    public AppendFile openLog(Path file, long end) throws IOException {
        return new Appended(file, disk.openLog(file, end));
    }

    @Override
    public ReadFile openRead(Path file) throws IOException {
        return new Read(file, disk.openRead(file));
    }

    @Override
    public ReadFile openImmutable(Path file) throws IOException {
        return new Read(file, disk.openImmutable(file));
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        long begun = begin();
        disk.forceDirectory(directory);
        fsyncs.increment();
        end(begun, nanos -> FileUse.fsync(directory, nanos));
    }

    @Override
    public void deleteDirectory(Path directory) throws IOException {
        disk.deleteDirectory(directory);
    }

    @Override
    public OptionalLong lockedBy(Path file) throws IOException {
        return disk.lockedBy(file);
    }

    /** Reads the clock only during a recording, because that costs as much as a read of a mapped file. */
    private long begin() {
        return recording.isBound() ? System.nanoTime() : 0;
    }

    private void end(long begun, LongFunction<FileUse> use) {
        if (recording.isBound()) {
            recording.get().add(use.apply(System.nanoTime() - begun));
        }
    }

    private abstract class OpenFile {
        /** Changed by the thread that renames the file. */
        volatile Path path;

        OpenFile(Path path) {
            this.path = path;
            openFiles.add(this);
        }
    }

    private final class Appended extends OpenFile implements AppendFile {
        private final AppendFile file;

        Appended(Path path, AppendFile file) {
            super(path);
            this.file = file;
        }

        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            long begun = begin();
            file.append(bytes, offset, length);
            bytesWritten.add(length);
            end(begun, nanos -> FileUse.write(path, length, nanos));
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public void force() throws IOException {
            long begun = begin();
            file.force();
            fsyncs.increment();
            end(begun, nanos -> FileUse.fsync(path, nanos));
        }

        @Override
        public void close() throws IOException {
            openFiles.remove(this);
            file.close();
        }
    }

    private final class Read extends OpenFile implements ReadFile {
        private final ReadFile file;

        Read(Path path, ReadFile file) {
            super(path);
            this.file = file;
        }

        @Override
        public void read(long position, byte[] bytes, int offset, int length) throws IOException {
            long begun = begin();
            file.read(position, bytes, offset, length);
            reads.increment();
            bytesRead.add(length);
            end(begun, nanos -> FileUse.read(path, length, nanos));
        }

        @Override
        public void checkReadable() throws IOException {
            file.checkReadable();
        }

        @Override
        public boolean isCold() {
            return file.isCold();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void close() throws IOException {
            openFiles.remove(this);
            file.close();
        }
    }
}
