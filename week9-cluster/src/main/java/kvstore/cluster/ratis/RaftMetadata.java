package kvstore.cluster.ratis;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import kvstore.io.RealDisk;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.jspecify.annotations.Nullable;

/**
 * Durable storage of a member's Raft metadata: its term and vote, and the group's configuration. A member that forgot
 * its vote could vote twice and cause split brain.
 *
 * <p>Ratis replaces these files without an fsync, and with empty ones if the disk is full. This class therefore keeps
 * an fsynced copy of each, and a vote counts only once it is in that copy.
 *
 * <p>Thread-safe.
 */
public final class RaftMetadata {
    private static final String COPY = ".forced";
    private static final String VOTE = "raft-meta";
    private static final String MEMBERS = "raft-meta.conf";

    private final Path directory;

    /** The last durable term; negative if not known yet. */
    private volatile long keptTerm = -1;

    // Guarded by this.
    private boolean recreated;
    private long snapshotIndex = -1;

    /** The recorded configuration, once it has been read. Written under this object's lock. */
    private volatile @Nullable LogEntryProto members;

    /** @param directory the directory of the member's Ratis files, which does not exist before the first start */
    public RaftMetadata(Path directory) {
        this.directory = directory;
    }

    /** Persists the member's vote. Call before any peer learns of it. */
    synchronized void keepVote(RaftStorageMetadataFile member) throws IOException {
        RaftStorageMetadata vote = member.getMetadata();
        String text = "term=" + vote.getTerm() + "\nvotedFor=" + vote.getVotedFor() + "\n";
        keep(VOTE, text.getBytes(StandardCharsets.UTF_8));
        keptTerm = vote.getTerm();
    }

    /**
     * Persists a term, possibly without a vote. Call before responding in that term, because the member must never
     * respond in an earlier term afterwards.
     */
    void keepTerm(long term, RaftStorageMetadataFile member) throws IOException {
        if (term > keptTerm) {
            keepVote(member);
        }
    }

    /**
     * Returns whether a configuration comes from a snapshot notification, which names no term. Releases before 0.5.0
     * recorded those, and their snapshots come with no other. It may be uncommitted, or older than the member's state.
     */
    static boolean isUnverified(LogEntryProto entry) {
        return entry.hasConfigurationEntry() && entry.getTerm() == 0;
    }

    static LogEntryProto unverified(LogEntryProto entry) {
        return entry.toBuilder().clearTerm().build();
    }

    /** Persists an applied configuration entry, unless a later one is known. Call before it is purged from the log. */
    synchronized void keepAppliedMembers(LogEntryProto entry) throws IOException {
        if (entry.getIndex() > snapshotIndex && isNotOutdated(entry)) {
            keepMembers(entry);
        }
    }

    /** Persists the configuration of a snapshot that ends at an index. Call before the snapshot becomes durable. */
    synchronized void keepSnapshotMembers(LogEntryProto entry, long index) throws IOException {
        if (entry.hasConfigurationEntry() && isNotOutdated(entry)) {
            keepMembers(entry);
            snapshotIndex = index;
        }
    }

    /** Returns the end of the last snapshot fetched since the start, which may not be installed yet; negative if none. */
    synchronized long snapshotIndex() {
        return snapshotIndex;
    }

    private boolean isNotOutdated(LogEntryProto entry) throws IOException {
        return isUnverified(members()) || entry.getIndex() >= members().getIndex();
    }

    /** Compare-and-set of the recorded configuration. */
    synchronized void replaceMembers(LogEntryProto expected, LogEntryProto entry) throws IOException {
        if (members().equals(expected)) {
            keepMembers(entry);
        }
    }

    /** Persists a configuration entry unconditionally. */
    public synchronized void keepMembers(LogEntryProto entry) throws IOException {
        keep(MEMBERS, entry.toByteArray());
        members = entry;
    }

    private void keep(String file, byte[] content) throws IOException {
        SmallFile copy = file(file + COPY);
        if (!Arrays.equals(copy.read(), content)) {
            copy.write(content);
        }
    }

    /** Returns the file that preserves a member's vote after its directory is deleted. */
    static Path leftBy(Path member) {
        return member.resolveSibling(member.getFileName() + ".vote");
    }

    /** Preserves the vote outside the directory. A member recreated in term 0 would follow a deposed leader. */
    synchronized void leaveVote(Path left) throws IOException {
        keepIfNewer(file(VOTE + COPY).read(), new SmallFile(left, RealDisk.instance()));
    }

    /** Like {@link #restore()}, but first adopts a newer vote left by a deleted replica. */
    synchronized void restore(Path left) throws IOException {
        byte[] vote = new SmallFile(left, RealDisk.instance()).read();
        recreated = vote.length > 0;
        keepIfNewer(vote, file(VOTE + COPY));
        restore();
    }

    /** Returns whether {@link #restore(Path)} has found the vote of a deleted replica. */
    synchronized boolean isRecreated() {
        return recreated;
    }

    private static void keepIfNewer(byte[] vote, SmallFile file) throws IOException {
        if (ageOfVote(vote) > ageOfVote(file.read())) {
            file.write(vote);
        }
    }

    /**
     * Restores Ratis' metadata files from the durable copies if those are newer. Call before the member starts.
     *
     * @throws IOException also if the vote is lost
     */
    public synchronized void restore() throws IOException {
        byte[] vote = file(VOTE).read();
        byte[] keptVote = file(VOTE + COPY).read();
        if (file(VOTE).exists() && vote.length == 0 && keptVote.length == 0) {
            throw new IOException(
                    "the disk was full when this node voted, and it does not know its vote; replace the node,"
                            + " for instance with 'kv cluster replace': " + directory.resolve(VOTE));
        }
        if (ageOfVote(keptVote) > ageOfVote(vote)) {
            file(VOTE).write(keptVote);
        }
        byte[] recorded = members().toByteArray();
        if (!Arrays.equals(recorded, file(MEMBERS).read())) {
            file(MEMBERS).write(recorded);
        }
    }

    /** Returns the recorded configuration entry; the default instance if there is none. */
    LogEntryProto members() throws IOException {
        LogEntryProto known = members;
        return known == null ? readMembers() : known;
    }

    private synchronized LogEntryProto readMembers() throws IOException {
        byte[] copy = file(MEMBERS + COPY).read();
        LogEntryProto kept = LogEntryProto.parseFrom(copy);
        LogEntryProto ofRatis = LogEntryProto.parseFrom(file(MEMBERS).read());
        boolean isNewer = !isUnverified(ofRatis) && ofRatis.getIndex() > kept.getIndex();
        LogEntryProto recorded = copy.length == 0 || isNewer ? ofRatis : kept;
        members = recorded;
        return recorded;
    }

    private SmallFile file(String name) {
        return new SmallFile(directory.resolve(name), RealDisk.instance()); // Ratis always uses the real file system
    }

    /** Orders votes by term; within a term, a cast vote is newer than none. */
    private static long ageOfVote(byte[] content) throws IOException {
        if (content.length == 0) {
            return -1;
        }
        Properties vote = new Properties();
        vote.load(new StringReader(new String(content, StandardCharsets.UTF_8)));
        return 2 * Long.parseLong(vote.getProperty("term"))
                + (vote.getProperty("votedFor").isEmpty() ? 0 : 1);
    }
}
