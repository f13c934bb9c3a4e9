package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.cluster.state.MirroredFile;
import kvstore.cluster.state.SmallFile;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Durable storage of a member's Raft metadata: its term and vote, and the group's configuration. A member that forgot
 * its vote could vote twice and cause split brain.
 *
 * <p>Ratis replaces these files without an fsync, and with empty ones if the disk is full. This class therefore keeps
 * an fsynced copy of each, and a vote counts only once it is in {@linkplain DurableVote that copy}.
 *
 * <p><b>Corruption.</b> The copies have checksums. Ratis writes a vote before any peer learns of it, so its file can replace a corrupt copy.
 * Its configuration cannot, because it lacks those of snapshots; that copy is therefore {@linkplain MirroredFile mirrored}.
 *
 * <p>Thread-safe.
 */
public final class RaftMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMetadata.class);
    private static final String COPY = ".forced";
    private static final String VOTE = "raft-meta";
    private static final String MEMBERS = "raft-meta.conf";

    /** Stands for a lost vote. No candidate has this ID, so the member grants no second vote in that term. */
    private static final String UNKNOWN_CANDIDATE = "?";

    private final Path directory;
    private final DurableVote durableVote;

    // Guarded by this.
    private boolean recreated;
    private long snapshotIndex = -1;

    /** The recorded configuration, once it has been read. Written under this object's lock. */
    private volatile @Nullable LogEntryProto members;

    /** @param directory the directory of the member's Ratis files, which does not exist before the first start */
    public RaftMetadata(Path directory) {
        this.directory = directory;
        this.durableVote = new DurableVote(file(VOTE + COPY));
    }

    /** Returns the fsynced copy of the term and the vote. Call {@link #restore()} first. */
    DurableVote vote() {
        return durableVote;
    }

    /** Returns whether a term or a vote is being written. Ratis deletes its temporary file after a failure or a crash. */
    boolean isWritingVote() throws IOException {
        return durableVote.isWriting()
                || RealDisk.instance().exists(directory.resolve(VOTE + AtomicFileOutputStream.TMP_EXTENSION));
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
        keptMembers().write(entry);
        members = entry;
    }

    /** Returns the file that preserves a member's vote after its directory is deleted. */
    static Path leftBy(Path member) {
        return member.resolveSibling(member.getFileName() + ".vote");
    }

    /**
     * Preserves the vote outside the directory. A member recreated in term 0 would follow a deposed leader.
     *
     * @param groupTerm replaces a term that is lost
     */
    synchronized void leaveVote(Path left, long groupTerm) throws IOException {
        StoredVote vote = StoredVote.NONE;
        try {
            vote = leftVote(left).read().orElse(vote);
            vote = vote.orNewer(readVote());
        } catch (CorruptionException e) {
            vote = vote.orNewer(intactVote(VOTE + COPY)).orNewer(new StoredVote(groupTerm, UNKNOWN_CANDIDATE));
            LOG.warn("{} is corrupt, so a recreated replica starts in term {}", e.file(), vote.term());
        }
        if (vote.term() > 0 || !vote.votedFor().isEmpty()) {
            leftVote(left).write(vote);
        }
    }

    /** Like {@link #restore()}, but also adopts a newer vote left by a deleted replica. */
    synchronized void restore(Path left) throws IOException {
        Optional<StoredVote> earlier = leftVote(left).read();
        recreated = earlier.isPresent();
        if (earlier.isPresent()) {
            leftVote(left).repair(earlier.get());
        }
        restoreWith(readVote().orNewer(earlier.orElse(StoredVote.NONE)));
    }

    /** Returns whether {@link #restore(Path)} has found the vote of a deleted replica. */
    synchronized boolean isRecreated() {
        return recreated;
    }

    /**
     * Repairs the metadata files that are outdated, corrupt or missing. Call before the member starts.
     *
     * @throws CorruptionException if the vote or the configuration has no intact copy
     */
    public synchronized void restore() throws IOException {
        restoreWith(readVote());
    }

    private void restoreWith(StoredVote vote) throws IOException {
        LogEntryProto recorded = members();
        if (!vote.equals(StoredVote.NONE)) {
            for (String name : List.of(VOTE, VOTE + COPY)) {
                if (file(name).exists() && intactVote(name).equals(StoredVote.NONE)) {
                    LOG.warn(
                            "repairing the corrupt or missing file {}; check the disk",
                            file(name).path());
                }
            }
            byte[] keptVote = vote.encode();
            if (!vote.equals(intactVote(VOTE))) {
                file(VOTE).write(keptVote);
            }
            durableVote.restore(vote);
        }
        if (!recorded.equals(LogEntryProto.getDefaultInstance())) {
            file(MEMBERS).update(recorded.toByteArray());
            keptMembers().repair(recorded);
        }
    }

    /** Throws the {@link CorruptionException} that {@link #restore()} would throw. Writes nothing. */
    synchronized void verify() throws IOException {
        var unusedVote = readVote();
        var unusedMembers = members();
    }

    /**
     * Returns the newer vote. Ratis' file has no checksum, but a corruption that makes it newer is harmless: a member may
     * always skip terms, or withhold its vote.
     */
    private StoredVote readVote() throws IOException {
        StoredVote vote = intactVote(VOTE + COPY).orNewer(intactVote(VOTE));
        if (vote.equals(StoredVote.NONE) && hasStarted()) {
            throw new CorruptionException(
                    directory.resolve(VOTE),
                    0,
                    "a term and a vote",
                    "that the node has no intact copy, so it does not know its vote",
                    "replace the node, for instance with 'kv cluster replace'");
        }
        return vote;
    }

    /** The vote is the first file that a member creates. */
    private boolean hasStarted() throws IOException {
        Disk disk = RealDisk.instance();
        return disk.isDirectory(directory) && !disk.list(directory).stream().allMatch(name -> name.endsWith(".tmp"));
    }

    private StoredVote intactVote(String name) throws IOException {
        try {
            return StoredVote.decode(file(name).path(), file(name).read());
        } catch (CorruptionException e) {
            return StoredVote.NONE;
        }
    }

    /** Returns the recorded configuration entry; the default instance if there is none. */
    LogEntryProto members() throws IOException {
        LogEntryProto known = members;
        return known == null ? readMembers() : known;
    }

    private synchronized LogEntryProto readMembers() throws IOException {
        LogEntryProto recorded = keptMembers().read().orElse(null);
        byte[] ofRatis = file(MEMBERS).read();
        if (recorded == null) {
            recorded = ofRatis.length == 0
                    ? LogEntryProto.getDefaultInstance()
                    : StoredMembers.decode(file(MEMBERS).path(), ofRatis);
        } else if (!file(MEMBERS + COPY).holds(StoredMembers.encode(recorded))) {
            // An earlier release may have run last, and left the copies outdated.
            long keptIndex = recorded.getIndex();
            recorded = StoredMembers.parse(ofRatis)
                    .filter(entry -> !isUnverified(entry) && entry.getIndex() > keptIndex)
                    .orElse(recorded);
        }
        members = recorded;
        return recorded;
    }

    CorruptionException missingMembers() {
        return new CorruptionException(
                directory.resolve(MEMBERS + COPY), 0, "the members of the group", "none", LogRecovery.REPLACE);
    }

    private MirroredFile<LogEntryProto> keptMembers() {
        return new MirroredFile<>(
                directory.resolve(MEMBERS + COPY), RealDisk.instance(), StoredMembers::encode, StoredMembers::decode);
    }

    private static MirroredFile<StoredVote> leftVote(Path left) {
        return new MirroredFile<>(left, RealDisk.instance(), StoredVote::encode, StoredVote::decode);
    }

    private SmallFile file(String name) {
        return new SmallFile(directory.resolve(name), RealDisk.instance()); // Ratis always uses the real file system
    }
}
