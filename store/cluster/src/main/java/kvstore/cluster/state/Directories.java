package kvstore.cluster.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import kvstore.directory.FileNames;
import kvstore.io.Disk;

/** Deletes directories that are no longer in use. */
public final class Directories {
    private Directories() {}

    /** Deletes a directory recursively, if it exists. */
    public static void remove(Disk disk, Path directory) throws IOException {
        if (disk.isDirectory(directory)) {
            for (String name : disk.list(directory)) {
                Path path = directory.resolve(name);
                if (disk.isDirectory(path)) {
                    remove(disk, path);
                } else {
                    disk.delete(path);
                }
            }
            disk.deleteDirectory(directory);
        }
    }

    /** Creates a directory in which a store can open files, given by name, without modifying them. */
    static void overlay(Disk disk, Map<String, Path> files, Path scratch) throws IOException {
        disk.createDirectories(scratch);
        for (Map.Entry<String, Path> file : files.entrySet()) {
            Path name = scratch.resolve(file.getKey());
            if (FileNames.tableNumber(file.getKey()).isPresent()) {
                disk.pointTo(file.getValue(), name); // SSTables are immutable
            } else if (!file.getKey().equals(FileNames.LOCK)) {
                disk.copy(file.getValue(), name);
            }
        }
    }
}
