package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.cluster.ratis.SegmentContent.Rest;
import kvstore.cluster.state.SmallFile;
import kvstore.consensus.LogPosition;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Crash recovery of a member's Raft log, run before Ratis opens it. Ratis fails to start on a log that a crash left in
 * the middle of a change, and assumes that whatever it finds is durable. Recovery therefore
 *
 * <ol>
 *   <li>deletes segments whose deletion was interrupted,
 *   <li>truncates a torn tail, which only the newest segment can have and whose entries were never acknowledged,
 *   <li>rewrites the rest of that segment, because it is unknown how much of it was fsynced,
 *   <li>deletes a log that an installed snapshot has superseded,
 *   <li>rejects a log that lacks required entries.
 * </ol>
 *
 * {@link SegmentContent} describes the format, and how a torn tail is distinguished from corruption.
 */
final class LogRecovery {
    static final String REPLACE = SmallFile.REPLACE;

    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);
    private static final Disk DISK = RealDisk.instance(); // Ratis always uses the real file system
    private static final String COPY = "segment.tmp";

    private final Path directory;

    /** The last index that must be present on this node. */
    private final long committed;

    /** The last index in the store's SSTables. The log need not contain it. */
    private final long stored;

    private final long storedTerm;

    /**
     * Whether the log and the store have different terms at that index, as after a crash just after a snapshot was
     * installed.
     */
    private boolean isOverruled;

    private LogRecovery(Path directory, long committed, LogPosition stored) {
        this.directory = directory;
        this.committed = committed;
        this.stored = stored.index();
        this.storedTerm = stored.term();
    }

    /**
     * Recovers the log. Call before Ratis opens it.
     *
     * @param directory the directory of the Ratis log
     * @param committed the last index known to be committed and on this disk; negative if none
     * @param stored the last entry in the SSTables of the member's store
     * @throws CorruptionException if the log is corrupt
     */
    static void run(Path directory, long committed, LogPosition stored) throws IOException {
        new LogRecovery(directory, committed, stored).run();
    }

    private void run() throws IOException {
        List<LogSegment> segments = withoutGap(LogSegment.in(directory, DISK));
        if (!segments.isEmpty() && segments.get(0).first() > stored + 1) { // only stored entries are ever purged
            throw damaged(segments.get(0), 0, stored + 1);
        }
        long last = -1;
        for (LogSegment segment : segments) {
            last = recover(segment);
        }
        if (last < needed()) {
            throw new CorruptionException(directory, 0, "entry " + committed + " of the log", "none", REPLACE);
        }
        if (last < stored || isOverruled) { // the next entry would not follow the last one
            for (int i = segments.size() - 1; i >= 0; i--) { // newest first, so recovery after a crash deletes the rest
                remove(List.of(segments.get(i)));
            }
        }
        DISK.forceDirectory(directory);
        DISK.forceDirectory(directory.resolveSibling("")); // for a new member, Ratis has just created the directory
    }

    /** Returns the last index that the log must contain, or -1 if none is required. */
    private long needed() {
        return committed > stored ? committed : -1;
    }

    /**
     * Repairs gaps left by an interrupted deletion. Ratis deletes newest first, both when it purges and when it
     * truncates conflicting segments.
     */
    private List<LogSegment> withoutGap(List<LogSegment> segments) throws IOException {
        for (int i = 1; i < segments.size(); i++) {
            LogSegment before = segments.get(i - 1);
            LogSegment after = segments.get(i);
            if (after.first() != before.last() + 1) {
                List<LogSegment> older = segments.subList(0, i);
                List<LogSegment> newer = segments.subList(i, segments.size());
                if (after.first() <= stored + 1) {
                    remove(older);
                    return withoutGap(newer);
                }
                if (before.last() < committed) {
                    throw damaged(after, 0, before.last() + 1);
                }
                remove(newer);
                return older;
            }
        }
        return segments;
    }

    private static void remove(List<LogSegment> segments) throws IOException {
        for (LogSegment segment : segments) {
            if (DISK.exists(segment.path())) {
                DISK.delete(segment.path());
            }
        }
    }

    /** Returns the index of the last entry. */
    private long recover(LogSegment segment) throws IOException {
        byte[] bytes = new SmallFile(segment.path(), DISK).read();
        SegmentContent content = SegmentContent.of(bytes);
        long last = segment.first() + content.entries() - 1;
        boolean lacksEntries = last < (segment.isOpen() ? needed() : segment.last());
        if (lacksEntries || (segment.isOpen() && content.rest() == Rest.DAMAGED)) {
            throw damaged(segment, content.end(), last + 1);
        }
        if (segment.first() <= stored && stored <= last) {
            isOverruled = SegmentContent.termOf(bytes, stored - segment.first()) != storedTerm;
        }
        if (content.rest() == Rest.TORN) {
            LOG.info(
                    "a crash has torn {} at offset {}; entry {} and later ones were not yet durable and are discarded",
                    segment.path(),
                    content.end(),
                    last + 1);
        }
        if (segment.isOpen() && content.entries() == 0) {
            DISK.delete(segment.path());
        } else if (segment.isOpen() && (last > committed || content.rest() == Rest.TORN)) {
            rewrite(segment, bytes, content.end());
        }
        return last;
    }

    /**
     * Writes a new file, because the OS may drop pages whose writeback failed earlier and still report the next fsync
     * as successful.
     */
    private void rewrite(LogSegment segment, byte[] bytes, int end) throws IOException {
        Path copy = directory.resolve(COPY);
        if (DISK.exists(copy)) { // left by a crash
            DISK.delete(copy);
        }
        try (AppendFile file = DISK.create(copy)) {
            file.append(bytes, 0, end);
            file.force();
        }
        DISK.rename(copy, segment.path());
    }

    private static CorruptionException damaged(LogSegment segment, int offset, long entry) {
        return new CorruptionException(
                segment.path(), offset, "entry " + entry + " of the log", "something else", REPLACE);
    }
}
