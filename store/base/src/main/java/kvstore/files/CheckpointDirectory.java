package kvstore.files;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Disk;

/**
 * The target directory of a checkpoint, which starts empty and ends up as a store. {@code STORE} is written last, so an
 * incomplete checkpoint cannot be opened.
 */
public final class CheckpointDirectory {
    private final Path path;
    private final DataDirectory store;
    private final Disk disk;

    private CheckpointDirectory(Path path, DataDirectory store) {
        this.path = path;
        this.store = store;
        this.disk = store.disk();
    }

    /** Writes the files of a store into a directory. */
    @FunctionalInterface
    public interface Content {
        void writeTo(Path directory) throws IOException;
    }

    /**
     * Creates the directory, which must be empty if it exists. It may be inside the store's directory, under a name
     * that the store does not use.
     */
    public static CheckpointDirectory create(Path path, DataDirectory store) throws IOException {
        Path absolute = path.toAbsolutePath().normalize();
        String name = String.valueOf(absolute.getFileName());
        if (store.path().toAbsolutePath().normalize().equals(absolute.getParent()) && isCopied(name)) {
            throw new FileSystemException(
                    path.toString(), null, "the store itself uses this name; choose another one for the copy");
        }
        DataDirectory.requireEmpty(path, store.disk());
        return new CheckpointDirectory(path, store);
    }

    /**
     * Writes the files and makes the directory a store. On failure the files are deleted, which frees the space on a
     * full disk and allows a retry in the same directory.
     *
     * @param files must first write a file that a new store does not have; otherwise a checkpoint interrupted after
     *     that file would open as an empty store
     */
    public void fill(String engine, Content files) throws IOException {
        try {
            files.writeTo(path);
            store.claimCopy(path, engine);
        } catch (IOException | RuntimeException | Error e) {
            removeUnfinished(e);
            throw e;
        }
    }

    private static boolean isCopied(String name) {
        return FileNames.isData(name) || FileNames.isLeftOver(name) || name.equals(FileNames.TLS);
    }

    /**
     * Deletes the files unless {@code STORE} exists, in which case the checkpoint is complete and only the directory
     * fsync failed.
     */
    private void removeUnfinished(Throwable because) {
        try {
            List<String> names = disk.list(path);
            for (String name : names) {
                if (!names.contains(FileNames.STORE) && isCopied(name)) {
                    disk.delete(path.resolve(name));
                }
            }
        } catch (IOException | RuntimeException | Error e) {
            because.addSuppressed(e);
        }
    }
}
