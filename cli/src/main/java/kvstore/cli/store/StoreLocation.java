package kvstore.cli.store;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Disk;

/** Classifies the contents of a store's directory. Takes no lock and modifies nothing. */
public enum StoreLocation {
    /**
     * The directory holds a store, or parts of one after a crash or corruption. The engine decides how to handle it.
     */
    STORE,

    /** The directory is missing or empty, apart from hidden files. */
    FREE,

    /** The directory contains unrelated files. */
    TAKEN;

    /** Inspects a directory. */
    public static StoreLocation of(Path directory, Disk disk) throws IOException {
        if (!disk.isDirectory(directory)) {
            if (disk.exists(directory)) {
                throw new FileSystemException(directory.toString(), null, "is a file, not a directory");
            }
            return FREE;
        }
        if (DataDirectory.engineOf(directory, disk).isPresent()) {
            return STORE;
        }
        List<String> names = disk.list(directory);
        List<String> some = names.stream().filter(name -> !isNothing(name)).toList();
        if (some.isEmpty()) {
            return FREE;
        }
        // Other programs also have files called MANIFEST, but hardly ever next to a LOCK.
        boolean isStore = names.contains(FileNames.LOCK)
                ? some.stream().anyMatch(FileNames::isData)
                : some.stream().allMatch(FileNames::isData);
        return isStore ? STORE : TAKEN;
    }

    /**
     * Returns the exception for a command that needs a store and finds none.
     *
     * @param what the command's operation, for the message
     */
    public static IOException nothingTo(String what, Path directory) {
        return new IOException("there is no store in " + directory + ", so there is nothing to " + what
                + "; name its directory with --data");
    }

    /**
     * Whether a store can be created next to this file: it is hidden, or a crash left it when a store was being
     * created.
     */
    private static boolean isNothing(String name) {
        return name.startsWith(".")
                || name.equals("lost+found")
                || name.equals(FileNames.LOCK)
                || FileNames.isLeftOver(name);
    }
}
