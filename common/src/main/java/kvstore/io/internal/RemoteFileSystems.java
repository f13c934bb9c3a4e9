package kvstore.io.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Identifies network file systems and those served by another program, such as FUSE. */
public final class RemoteFileSystems {
    private static final Set<String> TYPES = Set.of("nfs", "nfs4", "cifs", "smb3", "smbfs", "9p", "vboxsf", "virtiofs");

    private RemoteFileSystems() {}

    /** Returns whether a type name, as returned by {@link java.nio.file.FileStore#type}, denotes such a file system. */
    public static boolean include(String type) {
        return TYPES.contains(type) || type.startsWith("fuse");
    }

    /** Returns whether a file or directory is on such a file system. */
    public static boolean hold(Path path) throws IOException {
        return include(Files.getFileStore(path).type());
    }
}
