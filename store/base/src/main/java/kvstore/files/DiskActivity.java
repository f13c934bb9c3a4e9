package kvstore.files;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What one operation did with each file, as {@linkplain ObservedDisk#record recorded}. Not thread-safe. */
public final class DiskActivity {
    private final Map<Path, FileUse> files = new LinkedHashMap<>();

    /** The net effect of an operation on a name. */
    public enum Change {
        NONE,
        CREATED,
        /** Another file now has the name. */
        REPLACED,
        DELETED,
        /** The file was created, and deleted again. */
        TEMPORARY;

        private Change then(Change next) {
            return switch (next) {
                case NONE -> this;
                case CREATED, REPLACED ->
                    switch (this) {
                        case NONE -> next;
                        case CREATED, TEMPORARY -> CREATED;
                        case REPLACED, DELETED -> REPLACED;
                    };
                case DELETED, TEMPORARY -> this == CREATED || this == TEMPORARY ? TEMPORARY : DELETED;
            };
        }
    }

    /** The use of one file, or the fsyncs of a directory. A renamed file has its final name. */
    public record FileUse(
            Path path,
            long reads,
            long bytesRead,
            long readNanos,
            long bytesWritten,
            long writeNanos,
            long fsyncs,
            long fsyncNanos,
            Change change) {
        static FileUse read(Path path, long bytes, long nanos) {
            return new FileUse(path, 1, bytes, nanos, 0, 0, 0, 0, Change.NONE);
        }

        static FileUse write(Path path, long bytes, long nanos) {
            return new FileUse(path, 0, 0, 0, bytes, nanos, 0, 0, Change.NONE);
        }

        static FileUse fsync(Path path, long nanos) {
            return new FileUse(path, 0, 0, 0, 0, 0, 1, nanos, Change.NONE);
        }

        private FileUse as(Path name, Change effect) {
            return new FileUse(name, reads, bytesRead, readNanos, bytesWritten, writeNanos, fsyncs, fsyncNanos, effect);
        }

        private FileUse then(FileUse next) {
            return new FileUse(
                    next.path,
                    reads + next.reads,
                    bytesRead + next.bytesRead,
                    readNanos + next.readNanos,
                    bytesWritten + next.bytesWritten,
                    writeNanos + next.writeNanos,
                    fsyncs + next.fsyncs,
                    fsyncNanos + next.fsyncNanos,
                    change.then(next.change));
        }
    }

    /** Returns the files in the order of their first use. */
    public List<FileUse> files() {
        return List.copyOf(files.values());
    }

    /** Returns the number of different files that were read. */
    public long filesRead() {
        return files.values().stream().filter(file -> file.reads > 0).count();
    }

    public long bytesRead() {
        return files.values().stream().mapToLong(FileUse::bytesRead).sum();
    }

    void add(FileUse use) {
        files.merge(use.path, use, FileUse::then);
    }

    void changed(Path path, Change change) {
        add(new FileUse(path, 0, 0, 0, 0, 0, 0, 0, change));
    }

    /** @param effect whether the target was created or replaced */
    void renamed(Path from, Path to, Change effect) {
        FileUse old = files.get(from);
        if (old != null && old.change == Change.CREATED) {
            files.remove(from);
            add(old.as(to, effect));
        } else {
            changed(from, Change.DELETED);
            changed(to, effect);
        }
    }
}
