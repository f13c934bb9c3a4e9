package kvstore.cli.terminal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;

/** Recognizes the files that belong to a store or a cluster node. */
public final class StoreFiles {
    /**
     * The name of the file that marks a node's directory. This constant and the file header below are copied from the
     * cluster classes, because loading those would slow every command.
     */
    private static final String NODE = "NODE";

    private static final byte[] NODE_BEGINS = "kvstore node ".getBytes(StandardCharsets.US_ASCII);

    /** Metadata files, also those that servers and standbys add to a store, are named in capitals. */
    private static final Pattern METADATA = Pattern.compile("[A-Z_-]+(\\.tmp)?");

    private StoreFiles() {}

    /** Checks the header too: other programs may use the name NODE, and case-insensitive file systems match "node". */
    public static boolean isNode(Path directory, Disk disk) throws IOException {
        Path file = directory.resolve(NODE);
        if (!disk.exists(file) || disk.isDirectory(file) || disk.size(file) < NODE_BEGINS.length) {
            return false;
        }
        byte[] begin = new byte[NODE_BEGINS.length];
        try (ReadFile in = disk.openRead(file)) {
            in.read(0, begin, 0, begin.length);
        }
        return Arrays.equals(begin, NODE_BEGINS);
    }

    /** Rejects an output file that a store or a node uses, or may use later. */
    static void requireNone(Path file) throws IOException {
        Disk disk = RealDisk.instance();
        Path directory = AtomicFile.requireDirectoryFor(file).toRealPath();
        for (Path above = directory; above != null; above = above.getParent()) {
            if (isNode(above, disk)) {
                throw new IllegalArgumentException(file + " is in the directory of a cluster node, and could replace"
                        + " one of its files; name a file outside " + above);
            }
        }
        // On a case-insensitive file system, the real path has the store's spelling.
        String name =
                (disk.exists(file) ? file.toRealPath() : file).getFileName().toString();
        boolean isReserved = FileNames.isData(name)
                || FileNames.isLeftOver(name)
                || METADATA.matcher(name).matches();
        if (isReserved && disk.exists(directory.resolve(FileNames.STORE))) {
            throw new IllegalArgumentException(
                    "the name " + name + " is reserved for the store in " + directory + "; name another file");
        }
    }
}
