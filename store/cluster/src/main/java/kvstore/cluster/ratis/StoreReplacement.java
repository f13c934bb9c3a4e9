package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.cluster.contacts.Contacts;
import kvstore.consensus.LogPosition;
import kvstore.consensus.Peer;
import kvstore.consensus.StateMachine;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Replaces the store of a member that cannot start without it. The member keeps its log, term and vote, and the
 * snapshot reaches the start of that log, so no acknowledged entry is forgotten. The files are left as after a crash
 * at the end of {@link SnapshotAdmission}, from which the next start recovers.
 */
public final class StoreReplacement {
    private StoreReplacement() {}

    /** Rejects a store that ends before the log starts. A truncated manifest opens without an error, as an older store. */
    static void requireContinuity(Path log, Path store, LogPosition stored) throws IOException {
        long needed = indexBefore(log).orElse(stored.index());
        if (stored.index() < needed) {
            throw new DamagedStoreException(new CorruptionException(
                    store.resolve(FileNames.MANIFEST),
                    0,
                    "tables up to entry " + needed + ", after which the log in " + log + " starts",
                    "tables up to entry " + stored.index()
                            + "; either this file is truncated, or a segment of the log is missing"));
        }
    }

    /** Returns the index before the first entry; empty if the log is empty. */
    private static Optional<Long> indexBefore(Path log) throws IOException {
        return LogSegment.in(log, RealDisk.instance()).stream().findFirst().map(segment -> segment.first() - 1);
    }

    /**
     * Returns the entry that a snapshot must include: the one before the last contiguous run of segments. A power loss during
     * a purge can leave older segments before a gap. Empty if the log is empty.
     */
    static Optional<Long> indexBeforeLastRun(Path log) throws IOException {
        List<LogSegment> segments = LogSegment.in(log, RealDisk.instance());
        int first = segments.size() - 1;
        while (first > 0
                && segments.get(first - 1).last() == segments.get(first).first() - 1) {
            first--;
        }
        return first < 0 ? Optional.empty() : Optional.of(segments.get(first).first() - 1);
    }

    /**
     * Fetches a snapshot with its configuration, and makes both durable.
     *
     * @param directory the group's directory on this node
     * @param machine not open
     */
    public static void run(
            Path directory, GroupSetup setup, StateMachine<?, ?> machine, Peer source, Contacts contacts, Disk disk)
            throws IOException {
        Path log = RatisSettings.logOf(directory, setup.group());
        LogPosition snapshot = machine.fetch(
                source,
                indexBeforeLastRun(log).orElse(Watermark.of(directory, disk).entry()));
        RaftRpcRequestProto header = Transport.header(
                RaftPeerId.valueOf(setup.self().id()),
                RaftPeerId.valueOf(source.id()),
                RaftGroupId.valueOf(setup.group()));
        try (Connection connection = Transport.connect(Transport.address(source.address()), contacts)) {
            LogEntryProto members =
                    Transport.requestConfiguration(connection, header, snapshot.index(), contacts.timing());
            new RaftMetadata(log).keepSnapshotMembers(members, snapshot.index());
        }
        machine.keepFetched();
    }
}
