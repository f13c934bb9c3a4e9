package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.consensus.LogPosition;
import kvstore.consensus.StateMachine;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Fetches a snapshot together with its configuration, and checks both before a restart could install the snapshot.
 *
 * <p>The source sends its state of any time after the notification, so the configuration in the notification may be
 * older than the snapshot. The member therefore requests the committed configuration after the transfer.
 */
final class SnapshotAdmission {

    private static final long RETRY_MILLIS = 50;

    private final RaftServer.Division member;
    private final RaftMetadata metadata;
    private final Transport transport;
    private final ConfigurationGuard configuration;

    SnapshotAdmission(RaftServer.Division member, RaftMetadata metadata) throws IOException {
        this.member = member;
        this.metadata = metadata;
        this.transport = Transport.of(member);
        this.configuration = transport.configuration();
    }

    /** Returns the position of the snapshot, which is durable but not installed yet. */
    LogPosition fetch(StateMachine<?, ?> machine, TermIndex firstInLog) throws IOException {
        RaftConfiguration announced =
                LogProtoUtils.toRaftConfiguration(configuration.announcement().configuration());
        RaftPeer source = announced.getPeer(member.getInfo().getLeaderId());
        if (source == null) {
            throw new IOException("the leader has changed");
        }
        transport.addRaftPeers(List.of(source));
        LogPosition snapshot = machine.fetch(
                RatisPeers.peer(source), Math.max(firstInLog.getIndex() - 1, indexAfterRemoval(announced)));
        LogEntryProto members = configurationOf(snapshot, source.getId());
        requireNewerThanLog(snapshot);
        metadata.keepSnapshotMembers(members, snapshot.index());
        machine.keepFetched();
        dropOverruled(snapshot);
        return snapshot;
    }

    /**
     * Returns an index that does not precede the removal of this node's deleted replica, or 0 if the node is a voter.
     * From an older snapshot, as of a leader that has just restarted, this member would replay configurations in which
     * it is a voter, and vote without the entries that the deleted replica acknowledged.
     */
    private long indexAfterRemoval(RaftConfiguration announced) {
        return metadata.isRecreated() && announced.getPeer(member.getId()) == null ? announced.getLogEntryIndex() : 0;
    }

    /** Retries for a while, because a failure discards the transfer. */
    private LogEntryProto configurationOf(LogPosition snapshot, RaftPeerId source) throws IOException {
        long started = System.nanoTime();
        while (true) {
            try {
                // Any member that has committed the snapshot's entries can respond, and the source may have failed.
                RaftPeerId leader = Objects.requireNonNullElse(member.getInfo().getLeaderId(), source);
                return transport.requestConfiguration(leader, snapshot.index());
            } catch (IOException e) {
                if (!member.getInfo().isAlive()
                        || System.nanoTime() - started
                                > transport.timing().failoverTimeout().toNanos()) {
                    throw new IOException(source + " did not send the snapshot's configuration: " + e.getMessage(), e);
                }
            }
            RetryDelay.millis(RETRY_MILLIS, "the snapshot's configuration had arrived");
        }
    }

    /** Ratis would discard the entries after the snapshot, which this member may have acknowledged. */
    private void requireNewerThanLog(LogPosition snapshot) throws IOException {
        RaftLog log = member.getRaftLog();
        if (snapshot.index() <= log.getLastCommittedIndex()
                || log.contains(TermIndex.valueOf(snapshot.term(), snapshot.index()))) {
            throw new IOException("the snapshot ends at entry " + snapshot.index() + ", which this member already has");
        }
    }

    /**
     * Truncates a log that conflicts with a snapshot. If the log extends past the snapshot, Ratis keeps the earlier
     * entries, even conflicting ones, and as leader the member would replicate them as committed. A log that ends
     * before the snapshot is discarded entirely.
     */
    private void dropOverruled(LogPosition snapshot) {
        if (member.getRaftLog().getTermIndex(snapshot.index()) != null) {
            var _ = member.getRaftLog().truncate(snapshot.index()).join();
        }
    }
}
