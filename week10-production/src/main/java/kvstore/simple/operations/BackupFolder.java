package kvstore.simple.operations;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/** A directory of backups, which the nodes of a cluster may share. A backup appears atomically, and never changes. */
public record BackupFolder(Disk disk, Path directory) {
    /** A backup is held in memory. This is enough for three full Raft groups. */
    static final int MAX_BYTES = 64 << 20;

    /** Durably writes a new backup. */
    @SuppressWarnings("try") // the lock only needs to be held
    void write(String name, byte[] bytes) throws IOException {
        String file = fileName(name);
        disk.createDirectories(directory);
        try (Closeable lock = disk.lock(directory.resolve(FileNames.LOCK))) {
            if (disk.exists(directory.resolve(file))) {
                throw new IllegalArgumentException("the backup '" + name + "' exists already; choose another name");
            }
            if (disk.exists(directory.resolve(FileNames.temporary(file)))) {
                disk.delete(directory.resolve(FileNames.temporary(file))); // left by a crash
            }
            DataDirectory.publish(directory, disk, file, out -> out.append(bytes, 0, bytes.length));
        }
    }

    byte[] read(String name) throws IOException {
        Path file = directory.resolve(fileName(name));
        if (!disk.exists(file)) {
            throw new IllegalArgumentException("there is no backup " + file);
        }
        try (ReadFile in = disk.openRead(file)) {
            if (in.size() > MAX_BYTES) {
                throw BackupFile.invalid();
            }
            byte[] bytes = new byte[(int) in.size()];
            in.read(0, bytes, 0, bytes.length);
            return bytes;
        }
    }

    /** A client chooses the name, so it must not be able to name a file elsewhere. */
    private static String fileName(String name) {
        if (!name.matches("[A-Za-z0-9_-]{1,64}")) {
            throw new IllegalArgumentException("the name of a backup has 1 to 64 letters, digits, '-' or '_'");
        }
        return name + ".backup";
    }
}
