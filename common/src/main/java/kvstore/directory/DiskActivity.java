package kvstore.directory;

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
    public record FileUse(Path path, long reads, long bytesRead, long bytesWritten, long fsyncs, Change change) {
        private FileUse then(FileUse next) {
            return new FileUse(
                    next.path,
                    reads + next.reads,
                    bytesRead + next.bytesRead,
                    bytesWritten + next.bytesWritten,
                    fsyncs + next.fsyncs,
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
        add(new FileUse(path, 0, 0, 0, 0, change));
    }

    /** @param effect whether the target was created or replaced */
    void renamed(Path from, Path to, Change effect) {
        FileUse old = files.get(from);
        if (old != null && old.change == Change.CREATED) {
            files.remove(from);
            add(new FileUse(to, old.reads, old.bytesRead, old.bytesWritten, old.fsyncs, effect));
        } else {
            changed(from, Change.DELETED);
            changed(to, effect);
        }
    }
}
