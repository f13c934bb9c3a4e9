package kvstore.course.live;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kvstore.base.OwnerMark;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import org.jspecify.annotations.Nullable;

/**
 * The directory of the store that is being inspected.
 *
 * @param path the store's directory
 * @param mark the lock of a temporary directory, which is deleted on close; otherwise {@code null}
 * @param existed whether the directory already contained files
 */
record StoreDirectory(Path path, @Nullable OwnerMark mark, boolean existed) implements Closeable {
    private static final String TEMPORARY = "kv-live-";

    /**
     * Selects a directory that holds a store, or is new or empty.
     *
     * @param chosen {@code null} for a temporary one
     */
    static StoreDirectory of(@Nullable Path chosen) throws IOException {
        if (chosen == null) {
            Path parent = Files.createTempDirectory(TEMPORARY);
            return new StoreDirectory(parent.resolve("data"), OwnerMark.on(parent), false);
        }
        boolean existed = hasFiles(chosen);
        if (existed && DataDirectory.engineOf(chosen, RealDisk.instance()).isEmpty()) {
            throw new IOException(chosen + " holds files, but no store; give --data a store, or a directory that is new"
                    + " or empty");
        }
        return new StoreDirectory(chosen, null, existed);
    }

    private static boolean hasFiles(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isPresent();
        }
    }

    /** Whether the directory is deleted on close. */
    boolean temporary() {
        return mark != null;
    }

    /**
     * Deletes temporary directories left behind by killed processes. Does nothing unless this directory is temporary.
     *
     * @param told receives one message per directory
     */
    void removeLeftOvers(Consumer<String> told) {
        if (mark != null) {
            mark.removeLeftOvers(TEMPORARY + "*", "a live view", told);
        }
    }

    /** Deletes the directory if it is temporary. */
    @Override
    public void close() throws IOException {
        if (mark != null) {
            try (mark) {
                mark.deleteDirectory();
            }
        }
    }
}
