package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.cluster.state.SmallFile;
import kvstore.directory.CheckedText;
import kvstore.io.Disk;
import org.apache.ratis.server.RaftServer;

/**
 * The last log index known to be committed and on this member's disk, used to detect a truncated log. A member that has
 * lost such an entry must not vote, because it could elect a leader that lacks the entry too. The file is stored next
 * to the member's directory, so that the two are not deleted together by mistake.
 *
 * <p><b>Invariant.</b> A committed entry is never rolled back, so the watermark only rises. It may lag by a few
 * entries; a loss then goes undetected only if a crash coincides with corruption of the very last entries.
 *
 * <pre>
 * kvstore watermark format 1
 * entry 1234
 * crc32c 0x1A2B3C4D            of the lines before
 * </pre>
 *
 * <p>Thread-safe.
 */
final class Watermark {
    private static final String SUFFIX = ".watermark";
    private static final String BEGINNING = "kvstore watermark format 1\nentry ";
    private static final Pattern LINES =
            Pattern.compile("kvstore watermark format ([0-9]{1,9})\n(?:entry (-?[0-9]{1,18})\n)?");

    /** The value for a member that has never started here. Earlier releases wrote no watermark. */
    static final long NONE = Long.MIN_VALUE;

    private final SmallFile file;
    private long entry;

    private Watermark(SmallFile file, long entry) {
        this.file = file;
        this.entry = entry;
    }

    /** @param member the directory of the member, which may be missing */
    static Watermark of(Path member, Disk disk) throws IOException {
        SmallFile file = fileOf(member, disk);
        return new Watermark(file, file.exists() ? parse(file) : NONE);
    }

    private static SmallFile fileOf(Path member, Disk disk) {
        return new SmallFile(member.resolveSibling(member.getFileName() + SUFFIX), disk);
    }

    private static long parse(SmallFile file) throws IOException {
        Matcher lines = LINES.matcher(file.readText());
        boolean isWatermark = lines.lookingAt();
        if (isWatermark && Integer.parseInt(lines.group(1)) > 1) {
            throw new UnsupportedFormatException(file.path(), "watermark format", Integer.parseInt(lines.group(1)), 1);
        }
        if (!isWatermark || lines.group(2) == null) {
            throw new CorruptionException(file.path(), 0, "a watermark", "something else", LogRecovery.REPLACE);
        }
        return Long.parseLong(lines.group(2));
    }

    /** Returns the last index that must be present, or {@link #NONE}. */
    synchronized long entry() {
        return entry;
    }

    /** Durably records that all entries up to an index are committed and on disk. */
    synchronized void raise(long committed) throws IOException {
        if (committed > entry) {
            file.write(CheckedText.encode(BEGINNING + committed + "\n"));
            entry = committed;
        }
    }

    /**
     * Restores the commit index of a member that has just started, so that it applies its log without a leader. Its store can
     * then repair members whose logs begin later, and without which no leader can be elected.
     */
    void commitIn(RaftServer.Division member) throws IOException {
        PrivateMethod.UPDATE_COMMIT_INDEX.call(
                PrivateField.STATE.of(member), entry(), member.getInfo().getCurrentTerm(), false);
    }

    /** Deletes a member's watermark. Call before deleting its files. */
    static void remove(Path member, Disk disk) throws IOException {
        fileOf(member, disk).remove();
    }

    /** Throws if a path is missing although the member has run here before. */
    void require(Path path) throws IOException {
        if (entry() != NONE && !file.disk().exists(path)) {
            throw deleted(path);
        }
    }

    private static CorruptionException deleted(Path path) {
        return new CorruptionException(
                path,
                0,
                "a directory",
                "that it is missing: files of this node were deleted, so it no longer knows its votes and acknowledged entries",
                LogRecovery.REPLACE);
    }

    /** Checks that the directory of every member with a watermark still exists in a node's directory. */
    static void requireAll(Path node, Disk disk) throws IOException {
        for (String name : disk.list(node)) {
            if (name.endsWith(SUFFIX)) {
                Path member = node.resolve(name.substring(0, name.length() - SUFFIX.length()));
                if (!disk.exists(member)) {
                    throw deleted(member);
                }
            }
        }
    }
}
