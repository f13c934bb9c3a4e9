package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import kvstore.consensus.LogPosition;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.jspecify.annotations.Nullable;

/**
 * Enforces Raft's membership invariant: a member campaigns and votes with the last configuration in its log or snapshot.
 *
 * <p>Ratis keeps configurations in a separate map, which it updates from the requests that it receives. A request that
 * truncates the log, or that arrives late, leaves that map wrong. This class derives the configuration from the log and
 * the {@linkplain RaftMetadata#members recorded configuration}, and overwrites Ratis' whenever the two differ.
 *
 * <p><b>Snapshots.</b> The recorded configuration stands for the entries that are applied or in a snapshot. It is
 * committed, and may be newer than the end of the log. That is safe: a majority of its voters has its entry, and
 * rejects a candidate that does not.
 *
 * <p><b>Announcements.</b> A snapshot notification announces the leader's latest configuration, which may be
 * uncommitted. While it is the newer one, the member uses it to find the other nodes. It is held only in memory, and is
 * withdrawn before the member requests or grants a vote.
 *
 * <p><b>Threads.</b> Thread-safe. State changes under the member's lock, as Ratis' term and role do.
 */
final class ConfigurationGuard {

    private static final LogEntryProto NONE = LogEntryProto.getDefaultInstance();
    private static final int SCAN_BATCH_ENTRIES = 1_024;

    private final RaftServer.Division member;
    private final RaftMetadata metadata;

    /** The newest announcement received, even if it has been withdrawn. */
    private volatile Announcement announcement = new Announcement(-1, NONE);

    private volatile boolean usesAnnouncement;

    /** Ratis' configuration after the last check. */
    private volatile @Nullable RaftConfiguration checked;

    /** A configuration that the leader of a term has sent. */
    record Announcement(long term, LogEntryProto configuration) {}

    ConfigurationGuard(RaftServer.Division member, RaftMetadata metadata) {
        this.member = member;
        this.metadata = metadata;
    }

    /**
     * Lets the log overrule the recorded configuration at startup. Call after Ratis has read that record, and before it
     * opens the log: it fails to start if the log has another configuration at the same index.
     *
     * @param stored the last entry in the state machine
     */
    void recover(StoppedLog log, LogPosition stored) throws IOException {
        LogEntryProto recorded = metadata.members();
        boolean isMissing = !recorded.hasConfigurationEntry();
        List<LogEntryProto> logged = isMissing || RaftMetadata.isUnverified(recorded)
                ? log.configurations(0, Long.MAX_VALUE)
                : log.configurations(recorded.getIndex(), recorded.getIndex());
        // A log starts with a configuration, which is recorded before it is purged.
        if (isMissing && logged.isEmpty() && log.newestFile().isPresent()) {
            throw metadata.missingMembers();
        }
        if (!logged.isEmpty()) {
            PrivateMethod.TRUNCATE.call(state(), 0L);
        }
        // Newest first, so that a crash cannot leave an older one.
        for (int i = logged.size() - 1; i >= 0; i--) {
            if (logged.get(i).getIndex() <= stored.index()) {
                metadata.keepAppliedMembers(logged.get(i));
            }
        }
    }

    /** Call as soon as Ratis has accepted an AppendEntries request. Costs nothing while the membership is stable. */
    @SuppressWarnings("ReferenceEquality") // Ratis replaces the object with every change
    void afterAppend(boolean hadConfiguration) throws IOException {
        if (hadConfiguration || usesAnnouncement || member.getRaftConf() != checked) {
            enforce();
        }
    }

    /** Takes the configuration out of a snapshot notification, because Ratis would store it as committed. */
    InstallSnapshotRequestProto takeAnnouncement(InstallSnapshotRequestProto offer) {
        LogEntryProto offered = offer.getLastRaftConfigurationLogEntryProto();
        long term = offer.getLeaderTerm();
        synchronized (member) {
            boolean isNewest = term > announcement.term()
                    || (term == announcement.term() && indexOf(offered) >= indexOf(announcement.configuration()));
            if (offered.hasConfigurationEntry()
                    && isNewest
                    && term >= member.getInfo().getCurrentTerm()) {
                announcement = new Announcement(term, offered);
                usesAnnouncement = true;
            }
        }
        return offer.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
    }

    Announcement announcement() {
        return announcement;
    }

    /**
     * Checks the configuration before this member requests or grants a vote. A candidate whose configuration needs a
     * repair abandons its election.
     *
     * @param candidateLastIndex the end of another candidate's log; negative if this member is the candidate
     * @throws IOException if this member {@linkplain #abstainsFor abstains}
     */
    void beforeVote(long candidateLastIndex) throws IOException {
        synchronized (member) {
            usesAnnouncement = false;
            enforce();
            if (abstainsFor(candidateLastIndex)) {
                throw new IOException("this member does not vote until its log has reached its configuration");
            }
        }
    }

    /** Makes Ratis use the derived configuration. A leader needs no check, because it only appends to its own log. */
    void enforce() throws IOException {
        synchronized (member) {
            if (!member.getInfo().isAlive() || member.getInfo().isLeader()) {
                return;
            }
            LogEntryProto own = lastUpTo(Long.MAX_VALUE);
            if (announcement.term() < member.getInfo().getCurrentTerm()
                    || indexOf(announcement.configuration()) <= indexOf(own)) {
                usesAnnouncement = false;
            }
            LogEntryProto wanted = usesAnnouncement ? announcement.configuration() : own;
            if (!isInUse(wanted)) {
                use(wanted);
            }
            DemotedVoter.update(member);
            checked = member.getRaftConf();
        }
    }

    private boolean isInUse(LogEntryProto entry) {
        RaftConfiguration current = member.getRaftConf();
        if (!entry.hasConfigurationEntry()) {
            return current.getLogEntryIndex() == RaftLog.INVALID_LOG_INDEX;
        }
        RaftConfiguration wanted = LogProtoUtils.toRaftConfiguration(entry);
        return current.equals(wanted) // ignores the learners
                && Set.copyOf(current.getCurrentPeers(RaftPeerRole.LISTENER))
                        .equals(Set.copyOf(wanted.getCurrentPeers(RaftPeerRole.LISTENER)));
    }

    private void use(LogEntryProto entry) throws IOException {
        if (member.getInfo().isCandidate()) {
            PrivateMethod.CHANGE_TO_FOLLOWER_AND_PERSIST_METADATA.call(
                    member, member.getInfo().getCurrentTerm(), true, "repair");
        }
        Object state = state();
        synchronized (PrivateField.CONFIGURATION_MANAGER.of(state)) { // readers see both steps or neither
            PrivateMethod.TRUNCATE.call(state, indexOf(entry));
            if (entry.hasConfigurationEntry()) {
                PrivateMethod.SET_RAFT_CONF.call(state, entry);
            }
        }
    }

    private Object state() {
        return PrivateField.STATE.of(member);
    }

    /** Returns the last configuration entry up to an index, or a newer recorded one; empty if there is neither. */
    private LogEntryProto lastUpTo(long index) throws IOException {
        LogEntryProto logged = lastUnappliedUpTo(index);
        return lastOf(logged, metadata.members()); // in this order, because an entry may be applied during the scan
    }

    /** Chooses between the log's last configuration entry and the recorded one. Either may be empty. */
    static LogEntryProto lastOf(LogEntryProto logged, LogEntryProto recorded) {
        boolean logDecides = logged.hasConfigurationEntry()
                && (RaftMetadata.isUnverified(recorded) || logged.getIndex() >= indexOf(recorded));
        return logDecides ? logged : recorded;
    }

    private LogEntryProto lastUnappliedUpTo(long index) throws IOException {
        RaftLog log = member.getRaftLog();
        long first = stateIndex() + 1;
        for (long at = Math.min(index, log.getNextIndex() - 1); at >= first; at -= SCAN_BATCH_ENTRIES) {
            LogEntryHeader[] headers = headers(log, Math.max(first, at - SCAN_BATCH_ENTRIES + 1), at);
            for (int i = headers.length - 1; i >= 0; i--) {
                if (headers[i].getLogEntryBodyCase() == LogEntryProto.LogEntryBodyCase.CONFIGURATIONENTRY) {
                    LogEntryProto entry = log.get(headers[i].getIndex());
                    if (entry != null && entry.hasConfigurationEntry()) { // unless it has just been removed
                        return entry;
                    }
                }
            }
        }
        return NONE;
    }

    /** Headers are always in memory, unlike entries. The lock excludes a purge. */
    @SuppressWarnings("try")
    private static LogEntryHeader[] headers(RaftLog log, long first, long last) {
        try (AutoCloseableLock lock = ((RaftLogBase) log).readLock()) {
            long start = Math.max(first, log.getStartIndex());
            return start > last ? new LogEntryHeader[0] : log.getEntries(start, last + 1);
        }
    }

    /** Returns the last entry that is applied, or in a snapshot that is being installed. */
    private long stateIndex() {
        return Math.max(
                member.getInfo().getLastAppliedIndex(), member.getRaftLog().getSnapshotIndex());
    }

    private static long indexOf(LogEntryProto entry) {
        return entry.hasConfigurationEntry() ? entry.getIndex() : RaftLog.INVALID_LOG_INDEX;
    }

    /**
     * Returns the last committed configuration, for another member.
     *
     * @param index the entry up to which the result must cover the log
     */
    LogEntryProto committedThrough(long index) throws IOException {
        long committed = member.getRaftLog().getLastCommittedIndex();
        LogEntryProto last = lastUpTo(committed);
        if (committed < index || isBeyondState(last)) {
            throw new IOException("this member does not know the configuration at entry " + index);
        }
        return last;
    }

    /** Returns whether the only configuration is an {@linkplain RaftMetadata#isUnverified unverified} record. */
    boolean isUnverified() throws IOException {
        return RaftMetadata.isUnverified(metadata.members()) && RaftMetadata.isUnverified(lastUpTo(Long.MAX_VALUE));
    }

    /**
     * Returns whether the configuration is unknown: unverified and beyond the member's state, so that it may never have been
     * committed. The member still votes for a candidate whose log reaches that entry, because a vote
     * is safe with any configuration.
     */
    boolean abstainsFor(long candidateLastIndex) throws IOException {
        LogEntryProto recorded = metadata.members();
        return isUnverified() && isBeyondState(recorded) && candidateLastIndex < recorded.getIndex();
    }

    private boolean isBeyondState(LogEntryProto entry) {
        return RaftMetadata.isUnverified(entry) && entry.getIndex() > stateIndex();
    }

    /** A peer's {@link #committedThrough}. */
    @FunctionalInterface
    interface Source {
        LogEntryProto committedThrough(long index) throws IOException;
    }

    /**
     * Replaces an unverified configuration with a newer one that a peer has committed. An unknown one may also be replaced
     * by an older one, but only if the peer has committed this member's whole state.
     */
    void repairFrom(Source peer) throws IOException {
        LogEntryProto recorded = metadata.members();
        long stateIndex = Math.max(stateIndex(), metadata.snapshotIndex());
        boolean coversState = isBeyondState(recorded);
        LogEntryProto committed = peer.committedThrough(coversState ? stateIndex : RaftLog.INVALID_LOG_INDEX);
        if (RaftMetadata.isUnverified(recorded)
                && committed.hasConfigurationEntry()
                && (coversState || committed.getIndex() > recorded.getIndex())) {
            boolean isVerified = coversState || committed.getIndex() > stateIndex;
            metadata.replaceMembers(recorded, isVerified ? committed : RaftMetadata.unverified(committed));
        }
    }
}
