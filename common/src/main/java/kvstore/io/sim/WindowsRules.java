package kvstore.io.sim;

import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kvstore.io.internal.WindowsFiles;

/** The behavior in which Windows differs from Linux, for a {@link SimulatedDisk}. Guarded by the disk's monitor. */
final class WindowsRules {
    /** Files created since the journal was last flushed. */
    private final Set<Long> newFiles = new HashSet<>();

    /** Files that the simulated virus scanner has not scanned yet. */
    private final Set<Long> unscanned = new HashSet<>();

    /** Rejects reserved device names, and names that collide with another when case is ignored. */
    void checkNewName(Path path, List<String> others) throws FileSystemException {
        WindowsFiles.checkName(path);
        if (others.stream().anyMatch(FileTree.nameOf(path)::equalsIgnoreCase)) {
            throw new FileAlreadyExistsException(path.toString());
        }
    }

    void created(long file) {
        newFiles.add(file);
        unscanned.add(file);
    }

    /**
     * Called before a file is renamed, replaced or deleted. The first attempt on each new file fails, as if a scanner
     * had it open.
     */
    void checkNotInUse(Path path, long file, boolean isOpen) throws FileSystemException {
        if (isOpen || unscanned.remove(file)) {
            throw inUse(path);
        }
    }

    static FileSystemException inUse(Path path) {
        return new FileSystemException(path.toString(), null, "the file is being used by another process");
    }

    /** Returns whether an fsync of this file flushes the journal, which makes all directory changes durable. */
    boolean flushesJournal(long file) {
        boolean flushes = newFiles.contains(file);
        if (flushes) {
            newFiles.clear();
        }
        return flushes;
    }
}
