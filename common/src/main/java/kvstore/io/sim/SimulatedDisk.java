package kvstore.io.sim;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.FileIdentity;
import kvstore.io.FileLockedException;
import kvstore.io.ReadFile;
import kvstore.io.internal.WindowsFiles;

/**
 * An in-memory {@link Disk} for crash and fault testing. It records every modification, and can simulate power
 * failures, process kills, I/O errors and a full disk:
 *
 * <pre>{@code
 * SimulatedDisk disk = new SimulatedDisk();
 * … run the engine on it …
 * DiskHistory history = disk.history();
 * for (CrashState state : history.statesAfter(17, 10)) {
 *     … open the engine on state.disk() and check its contents …
 * }
 * }</pre>
 *
 * <p>Paths are made absolute, and there are no symbolic links. A disk represents one machine: locks apply within it and
 * do not survive a crash.
 *
 * <p><b>Windows.</b> With the system property {@code kvstore.sim.windows=true}, every disk enforces {@link
 * WindowsRules} and is accessed through {@link WindowsFiles}, like a real disk on Windows.
 *
 * <p><b>Threads.</b> Thread-safe; operations are serialized.
 */
public final class SimulatedDisk implements Disk {
    private static final boolean WINDOWS = Boolean.getBoolean("kvstore.sim.windows");

    private final FileTree base;
    private final FileTree now;
    private final List<DiskOperation> operations;
    private final Set<Path> locked = new HashSet<>();
    private final PlannedFaults faults = new PlannedFaults();
    private boolean recording = true;
    private long nextFile;
    private long limitBytes = Long.MAX_VALUE;

    /** The numbers of the open files, once per open handle. */
    private final List<Long> open = new ArrayList<>();

    private final WindowsRules rules = new WindowsRules();
    private final WindowsFiles windows = new WindowsFiles(new WindowsCalls());

    /** Creates an empty disk. */
    public SimulatedDisk() {
        this(FileTree.empty(Path.of("").toAbsolutePath().getRoot()));
    }

    /** Creates an empty disk that cannot simulate crashes, and so needs memory only for the files that exist. */
    public static Disk withoutHistory() {
        SimulatedDisk disk = new SimulatedDisk();
        disk.recording = false;
        return disk;
    }

    /** Creates a disk whose durable contents are the given tree. */
    SimulatedDisk(FileTree base) {
        this(base, base.copy(), List.of());
    }

    /**
     * Creates a disk with the durable contents {@code base}, on which the given operations have produced {@code now}.
     */
    SimulatedDisk(FileTree base, FileTree now, List<DiskOperation> operations) {
        this.base = base;
        this.now = now;
        this.operations = new ArrayList<>(operations);
        this.nextFile = now.highestFile() + 1;
    }

    /** Returns the operations since the disk was created, either empty or from a crash state. */
    public synchronized DiskHistory history() {
        return new DiskHistory(base, operations);
    }

    /** Returns the number of operations in the history. Cheaper than {@link #history}. */
    public synchronized int operationCount() {
        return operations.size();
    }

    /**
     * Returns the disk as another process would find it after {@code kill -9}: all changes are visible, no file is
     * locked, and changes that were not fsynced can still be lost in a power failure.
     */
    public synchronized SimulatedDisk killed() {
        return new SimulatedDisk(base, now.copy(), operations);
    }

    /** Schedules a fault. */
    public synchronized void inject(Fault fault) {
        faults.add(fault);
    }

    /** Removes all injected faults. The limit set by {@link #limitBytes} remains. */
    public synchronized void clearFaults() {
        faults.clear();
    }

    /** Returns the number of operations that failed because of an injected fault. */
    public synchronized int faultsStruck() {
        return faults.struck();
    }

    /** Limits the total size of all files. {@link Long#MAX_VALUE} removes the limit. */
    public synchronized void limitBytes(long bytes) {
        limitBytes = bytes;
    }

    /** Returns the total size of all files. */
    public synchronized long usedBytes() {
        return now.usedBytes();
    }

    /** Returns a hash of all names and contents. Indistinguishable disks have equal hashes. */
    public synchronized long contentsHash() {
        return now.contentsHash();
    }

    /** Returns the number of open file handles. */
    public synchronized int openFiles() {
        return open.size();
    }

    /** Returns the names of a directory's open files, bypassing fault injection. */
    public synchronized List<String> openFilesIn(Path directory) {
        Path path = absolute(directory);
        return now.list(path).stream()
                .filter(name -> now.file(path.resolve(name)).stream().anyMatch(open::contains))
                .toList();
    }

    /** Returns a file's contents, bypassing fault injection. */
    public synchronized byte[] bytesOf(Path file) throws IOException {
        return now.body(requireFile(absolute(file))).toArray();
    }

    @Override
    public synchronized void createDirectories(Path directory) throws IOException {
        Path path = absolute(directory);
        if (path.getParent() == null) {
            return;
        }
        if (!now.isDirectory(path)) {
            if (now.file(path).isPresent()) {
                throw new FileSystemException(path.toString(), null, "is a file, not a directory");
            }
            createDirectories(path.getParent());
            requireFree(path);
            change(new DiskOperation.CreateDirectory(path), path);
        }
        if (!WINDOWS) {
            forceDirectory(path.getParent());
        }
    }

    @Override
    public synchronized List<String> list(Path directory) throws IOException {
        Path path = absolute(directory);
        ask(OperationKind.LIST, path);
        if (!now.isDirectory(path)) {
            throw new NoSuchFileException(path.toString());
        }
        return WINDOWS ? WindowsFiles.withoutMarker(now.list(path)) : now.list(path);
    }

    @Override
    public synchronized boolean exists(Path path) throws IOException {
        Path absolute = absolute(path);
        ask(OperationKind.LOOK, absolute);
        return now.isDirectory(absolute) || now.file(absolute).isPresent();
    }

    @Override
    public synchronized boolean isDirectory(Path path) throws IOException {
        Path absolute = absolute(path);
        ask(OperationKind.LOOK, absolute);
        return now.isDirectory(absolute);
    }

    @Override
    public synchronized long size(Path file) throws IOException {
        Path path = absolute(file);
        ask(OperationKind.LOOK, path);
        return now.body(requireFile(path)).length();
    }

    @Override
    public synchronized Optional<FileIdentity> identity(Path path) throws IOException {
        Path absolute = absolute(path);
        ask(OperationKind.LOOK, absolute);
        if (now.isDirectory(absolute)) {
            return Optional.of(new FileIdentity(absolute, now.nameChanges()));
        }
        OptionalLong file = now.file(absolute);
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(new FileIdentity(
                        file.getAsLong(), now.body(file.getAsLong()).length()));
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        return WINDOWS ? windows.releasable(file, createFile(file)) : createFile(file);
    }

    private synchronized AppendFile createFile(Path file) throws IOException {
        Path path = absolute(file);
        requireFree(path);
        long number = nextFile++;
        change(new DiskOperation.Create(path, number), path);
        if (WINDOWS) {
            rules.created(number);
        }
        return new SimulatedAppendFile(this, path, number);
    }

    @Override
    public synchronized AppendFile openLog(Path file, long end) throws IOException {
        Path path = absolute(file);
        ask(OperationKind.OPEN, path);
        AppendFile log = new SimulatedLogFile(this, path, requireFile(path), Math.toIntExact(end));
        return WINDOWS ? windows.releasable(path, log) : log;
    }

    @Override
    public synchronized ReadFile openRead(Path file) throws IOException {
        Path path = absolute(file);
        ask(OperationKind.OPEN, path);
        if (WINDOWS && locked.contains(path)) {
            throw WindowsRules.inUse(path);
        }
        return new SimulatedReadFile(this, path, requireFile(path));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (WINDOWS) {
            windows.rename(from, to);
        } else {
            renameFile(from, to);
        }
    }

    private synchronized void renameFile(Path from, Path to) throws IOException {
        Path source = absolute(from);
        Path target = absolute(to);
        long file = requireFile(source);
        if (now.isDirectory(target) || !now.isDirectory(FileTree.parentOf(target))) {
            throw new FileSystemException(source.toString(), target.toString(), "cannot be renamed to that");
        }
        requireNotInUse(source);
        requireNotInUse(target);
        change(new DiskOperation.Rename(source, target, file), target);
    }

    @Override
    public void link(Path existing, Path link) throws IOException {
        if (WINDOWS) {
            copy(existing, link);
        } else {
            linkFile(existing, link);
        }
    }

    private synchronized void linkFile(Path existing, Path link) throws IOException {
        Path source = absolute(existing);
        Path target = absolute(link);
        long file = requireFile(source);
        requireFree(target);
        change(new DiskOperation.Link(source, target, file), target);
    }

    @Override
    public void delete(Path file) throws IOException {
        if (WINDOWS) {
            windows.delete(file);
        } else {
            deleteFile(file);
        }
    }

    private synchronized void deleteFile(Path file) throws IOException {
        Path path = absolute(file);
        requireFile(path);
        requireNotInUse(path);
        change(new DiskOperation.Delete(path), path);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        if (WINDOWS) {
            windows.forceDirectory(directory);
        } else {
            forceNames(directory);
        }
    }

    private synchronized void forceNames(Path directory) throws IOException {
        Path path = absolute(directory);
        if (!now.isDirectory(path)) {
            throw new NoSuchFileException(path.toString());
        }
        force(new DiskOperation.ForceDirectory(path, false), new DiskOperation.ForceDirectory(path, true), path);
    }

    @Override
    public synchronized Closeable lock(Path file) throws IOException {
        Path path = absolute(file);
        ask(OperationKind.LOCK, path);
        if (locked.contains(path)) {
            throw new FileLockedException(file, OptionalLong.empty());
        }
        if (now.file(path).isEmpty()) {
            createFile(path).close();
        }
        locked.add(path);
        return () -> unlock(path);
    }

    private synchronized void unlock(Path path) {
        locked.remove(path);
    }

    /** Writes bytes. Only those that extend the file count against the size limit. */
    void write(Path path, long file, int at, byte[] bytes, int offset, int length) throws IOException {
        Optional<Fault.Effect> fault = faults.next(OperationKind.APPEND, path);
        long inside = Math.max(0, now.body(file).length() - at);
        long room = limitBytes == Long.MAX_VALUE ? length : inside + Math.max(0, limitBytes - now.usedBytes());
        int written = length;
        if (fault.isPresent() && fault.get() != Fault.Effect.LATE_ERROR) {
            written = fault.get() == Fault.Effect.SHORT_WRITE ? length / 2 : 0;
        }
        written = (int) Math.min(written, room);
        if (written > 0) {
            byte[] copy = Arrays.copyOfRange(bytes, offset, offset + written);
            record(new DiskOperation.Append(path, file, at, copy));
        }
        if (fault.isPresent()) {
            fault.get().raise(OperationKind.APPEND, path);
        }
        if (written < length) {
            Fault.Effect.NO_SPACE.raise(OperationKind.APPEND, path);
        }
    }

    void truncate(Path path, long file, int length) throws IOException {
        change(new DiskOperation.Truncate(path, file, length), path);
    }

    void force(Path path, long file) throws IOException {
        force(new DiskOperation.Force(path, file, false), new DiskOperation.Force(path, file, true), path);
        if (WINDOWS && rules.flushesJournal(file)) {
            now.directories().forEach(directory -> record(new DiskOperation.ForceDirectory(directory, false)));
        }
    }

    FileContents body(long file) {
        return now.body(file);
    }

    void opened(long file) {
        open.add(file);
    }

    void closed(long file) {
        open.remove(Long.valueOf(file));
    }

    /** Counts a read-only operation, and throws if it triggers a fault. */
    void ask(OperationKind kind, Path path) throws IOException {
        Optional<Fault.Effect> fault = faults.next(kind, path);
        if (fault.isPresent()) {
            fault.get().raise(kind, path);
        }
    }

    private void change(DiskOperation operation, Path path) throws IOException {
        Optional<Fault.Effect> fault = faults.next(operation.kind(), path);
        if (fault.isEmpty() || fault.get() == Fault.Effect.LATE_ERROR) {
            record(operation);
        }
        if (fault.isPresent()) {
            fault.get().raise(operation.kind(), path);
        }
    }

    private void force(DiskOperation done, DiskOperation failed, Path path) throws IOException {
        Optional<Fault.Effect> fault = faults.next(done.kind(), path);
        record(fault.isPresent() ? failed : done);
        if (fault.isPresent()) {
            fault.get().raise(done.kind(), path);
        }
    }

    private void record(DiskOperation operation) {
        operation.applyTo(now, SurvivingData.WHOLE);
        if (recording) {
            operations.add(operation);
        } else if (operation instanceof DiskOperation.Delete || operation instanceof DiskOperation.Rename) {
            now.dropUnnamed(open);
        }
    }

    private long requireFile(Path path) throws IOException {
        if (now.isDirectory(path)) {
            throw new FileSystemException(path.toString(), null, "is a directory, not a file");
        }
        return now.file(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
    }

    private void requireFree(Path path) throws IOException {
        if (now.isDirectory(path) || now.file(path).isPresent()) {
            throw new FileAlreadyExistsException(path.toString());
        }
        if (!now.isDirectory(FileTree.parentOf(path))) {
            throw new NoSuchFileException(path.toString());
        }
        if (WINDOWS) {
            rules.checkNewName(path, now.list(FileTree.parentOf(path)));
        }
    }

    private void requireNotInUse(Path path) throws IOException {
        OptionalLong file = WINDOWS ? now.file(path) : OptionalLong.empty();
        if (file.isPresent()) {
            rules.checkNotInUse(path, file.getAsLong(), open.contains(file.getAsLong()) || locked.contains(path));
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private final class WindowsCalls implements WindowsFiles.Calls {
        @Override
        public boolean exists(Path path) throws IOException {
            return SimulatedDisk.this.exists(path);
        }

        @Override
        public AppendFile create(Path file) throws IOException {
            return createFile(file);
        }

        @Override
        public void force(Path file) throws IOException {
            synchronized (SimulatedDisk.this) {
                SimulatedDisk.this.force(absolute(file), requireFile(absolute(file)));
            }
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            renameFile(from, to);
        }

        @Override
        public void delete(Path file) throws IOException {
            deleteFile(file);
        }

        @Override
        public void pause(int millis) {
            // The simulated virus scanner finishes immediately.
        }
    }
}
