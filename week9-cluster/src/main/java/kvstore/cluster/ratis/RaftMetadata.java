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

    /** Persists a configuration entry. Call before the entry is purged from the log. */
    public synchronized void keepMembers(LogEntryProto entry) throws IOException {
        keep(MEMBERS, entry.toByteArray());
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
        byte[] keptMembers = file(MEMBERS + COPY).read();
        if (ageOfMembers(keptMembers) > ageOfMembers(file(MEMBERS).read())) {
            file(MEMBERS).write(keptMembers);
        }
    }

    /**
     * Returns the configuration entry that {@link #restore()} would leave in place; the default instance if there is
     * none.
     */
    synchronized LogEntryProto members() throws IOException {
        byte[] kept = file(MEMBERS + COPY).read();
        byte[] noted = file(MEMBERS).read();
        return LogEntryProto.parseFrom(ageOfMembers(kept) > ageOfMembers(noted) ? kept : noted);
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

    private static long ageOfMembers(byte[] content) throws IOException {
        return content.length == 0 ? -1 : LogEntryProto.parseFrom(content).getIndex();
    }
}
