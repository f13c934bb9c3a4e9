package kvstore.bench.process;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import kvstore.base.FileTree;
import kvstore.base.OwnerMark;
import org.jspecify.annotations.Nullable;

/**
 * A temporary directory, deleted on close or at JVM shutdown. If the process is killed, a later one can delete a
 * directory that has been {@linkplain #mark marked}.
 */
public final class ScratchDirectory implements Closeable {
    private final Path path;
    private final String prefix;
    private final Runnable whenStopped = this::deleteQuietly;

    /** Set by the thread that uses and closes the directory. */
    private @Nullable OwnerMark mark;

    private ScratchDirectory(Path parent, String prefix) throws IOException {
        this.path = Files.createTempDirectory(Files.createDirectories(parent), prefix);
        this.prefix = prefix;
    }

    /**
     * Creates a temporary directory.
     *
     * @param directory the parent directory; created if missing
     * @param name the store's name, which becomes part of the directory name
     */
    public static ScratchDirectory in(Path directory, String name) throws IOException {
        return AtExit.make(
                () -> new ScratchDirectory(directory, "kv-bench-" + name + "-"), scratch -> scratch.whenStopped);
    }

    public Path path() {
        return path;
    }

    /** Marks the directory as in use. The mark is a file in it, so a store cannot use the directory itself. */
    public OwnerMark mark() throws IOException {
        if (mark == null) {
            mark = OwnerMark.on(path);
        }
        return mark;
    }

    /** Marks the directory, and {@linkplain OwnerMark#removeLeftOvers deletes abandoned siblings} of the same name. */
    public void removeLeftOvers(String whose, Consumer<String> told) throws IOException {
        mark().removeLeftOvers(prefix + "*", whose, told);
    }

    @Override
    @SuppressWarnings("try") // the mark is held, never referenced
    public void close() throws IOException {
        try (OwnerMark held = mark) {
            FileTree.delete(path);
            AtExit.forget(whenStopped);
        }
    }

    /** Deletes the directory at shutdown. Errors are only printed, since there is no caller to throw to. */
    private void deleteQuietly() {
        try {
            FileTree.delete(path);
        } catch (IOException e) {
            System.err.println("kv: could not remove " + path + ": " + e.getMessage());
        }
    }
}
