package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import kvstore.io.Disk;

/** Checks and changes the files of members that are not running. */
public final class MemberFiles {

    private MemberFiles() {}

    /** Throws if the files of any member have been deleted from a node's directory. */
    public static void requireAll(Path node, Disk disk) throws IOException {
        Watermark.requireAll(node, disk);
    }

    /**
     * Preserves a closed member's vote and deletes its watermark, so that it can be recreated empty. Call before
     * deleting its files.
     */
    public static void forget(Path directory, UUID group, Disk disk) throws IOException {
        forget(directory, group, 0, disk);
    }

    /**
     * Like {@link #forget(Path, UUID, Disk)}, for a member whose vote may be corrupt.
     *
     * @param groupTerm the term of the group's leader after it has removed this member; replaces a term that is lost
     */
    public static void forget(Path directory, UUID group, long groupTerm, Disk disk) throws IOException {
        new RaftMetadata(RatisSettings.logOf(directory, group)).leaveVote(RaftMetadata.leftBy(directory), groupTerm);
        Watermark.remove(directory, disk);
    }

    /** Returns whether a member has run in this directory, and has not been {@linkplain #forget forgotten}. */
    public static boolean hasRun(Path directory, Disk disk) throws IOException {
        return Watermark.of(directory, disk).entry() != Watermark.NONE;
    }

    /** Returns whether an earlier member in this directory has been {@linkplain #forget forgotten}. */
    public static boolean isForgotten(Path directory, Disk disk) throws IOException {
        return disk.exists(RaftMetadata.leftBy(directory));
    }
}
