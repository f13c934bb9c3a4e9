package kvstore.directory;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.io.AppendFile;
import kvstore.io.Disk;

/**
 * The empty file {@link FileNames#TLS}, which records that a store was last served with TLS. A server must not serve
 * such a store, or a checkpoint of it, in plaintext unless the user requests that. The engines ignore the file.
 */
public final class TlsMarker {
    private TlsMarker() {}

    public static boolean isIn(Path directory, Disk disk) throws IOException {
        return disk.exists(directory.resolve(FileNames.TLS));
    }

    /** Creates the marker durably, unless it exists. */
    public static void create(Path directory, Disk disk) throws IOException {
        if (!isIn(directory, disk)) {
            try (AppendFile file = disk.create(directory.resolve(FileNames.TLS))) {
                file.force();
            }
        }
        disk.forceDirectory(directory); // an earlier attempt may have failed before this
    }

    /** Deletes the marker durably, if it exists. */
    public static void delete(Path directory, Disk disk) throws IOException {
        if (isIn(directory, disk)) {
            disk.delete(directory.resolve(FileNames.TLS));
            disk.forceDirectory(directory);
        }
    }
}
