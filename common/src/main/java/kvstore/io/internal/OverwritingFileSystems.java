package kvstore.io.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Identifies the file systems known to overwrite blocks in place. Others (btrfs, ZFS, XFS) may allocate new space for
 * an overwrite, and a write through a mapping cannot report a full disk as a system call can.
 *
 * <p>XFS overwrites in place only if no other file shares the block, and a plain {@code cp} creates shared blocks. Java
 * cannot query whether an XFS file system allows sharing, so XFS is always excluded.
 *
 * <p>A thinly provisioned volume or sparse image under ext4 can also run out of space. That occurs on writeback, and
 * fsync reports it.
 */
public final class OverwritingFileSystems {
    private static final Set<String> TYPES = Set.of("ext2", "ext3", "ext4", "tmpfs");

    private OverwritingFileSystems() {}

    /** Returns whether a file or directory is on such a file system. */
    public static boolean hold(Path path) throws IOException {
        return TYPES.contains(Files.getFileStore(path).type());
    }
}
