package kvstore.directory;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import kvstore.io.Disk;

/** Opens the directory of a closed store, to verify or to convert it. */
public final class ExistingDirectory {
    private ExistingDirectory() {}

    /** Locks a directory of the engine without modifying it. Reads its small metadata files to detect corruption. */
    public static DataDirectory open(Path path, String engine, Disk disk) throws IOException {
        if (!disk.isDirectory(path)) {
            throw new FileSystemException(path.toString(), null, "there is no such directory");
        }
        return DataDirectory.locked(path, disk, directory -> {
            StoreFile owner = DataDirectory.storeFile(path, disk)
                    .orElseThrow(() -> DataDirectory.missing(directory.file(FileNames.STORE)));
            directory.checkOwner(owner, engine);
            ClockFile.read(disk, directory.file(FileNames.CLOCK));
        });
    }
}
