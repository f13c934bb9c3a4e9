package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.MAX_LOG_AGE;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.base.MemoryPlan;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.NodeIds;
import kvstore.io.Disk;
import kvstore.io.DiskSpace;
import kvstore.io.RealDisk;
import kvstore.io.internal.OwnerOnly;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Log compaction: purges the segments whose entries the store has flushed to SSTables, except the newest. Usually a
 * full memtable triggers the flush. But some entries, such as rejected writes, take far more space in the log than in
 * the memtable, so a flush is also triggered when the unflushed log is too large, is both large and old, or has so many
 * entries that their index would take too much heap.
 *
 * <p>Segments that an absent or slow member needs are retained up to a {@link RetentionLimit}, so that the member can
 * catch up without a snapshot transfer. Followers retain them too, because any of them may become the leader. They
 * learn every member's commit index from the leader's requests.
 *
 * <p>Not thread-safe.
 */
final class LogRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    /** Maximum size of the unflushed log as a multiple of the memtable size: 128 MB with a node's 16 MB memtable. */
    private static final int MAX_MEMTABLES = 8;

    /** Spans several segments, so that at least one can be purged. */
    private static final long LONG_BYTES = 8 * RatisSettings.SEGMENT_BYTES;

    /** The open segment and the one before it, which current followers may still need. */
    private static final int CACHED_SEGMENTS = 2;

    private static final long UNKNOWN = RaftLog.INVALID_LOG_INDEX;
    private static final Disk DISK = RealDisk.instance(); // Ratis always uses the real file system

    private final Path directory;
    private final RaftServer.Division member;
    private final RatisMachine<?, ?> machine;
    private final StoreOptions options;
    private final Receiver receiver;

    /** Set by the thread that starts the member. */
    private volatile SpacePolicy policy = SpacePolicy.NONE;

    private volatile @Nullable CorruptSegment corrupt;

    /** The warning for each snapshot receiver whose entries were purged, until it has caught up or is down. */
    private final Map<LogSender, String> outpaced = new ConcurrentHashMap<>();

    /** The warning for each snapshot receiver that is far behind, and may be slower than the writes. */
    private final Map<LogSender, String> farBehind = new ConcurrentHashMap<>();

    private long lastFlushedNanos = System.nanoTime();

    private enum Resource {
        DISK("free up disk space on this node"),
        HEAP("give this node a larger heap");

        private final String remedy;

        Resource(String remedy) {
            this.remedy = remedy;
        }
    }

    /** @param directory the directory of the Ratis log */
    LogRetention(
            Path directory,
            RaftServer.Division member,
            RatisMachine<?, ?> machine,
            StoreOptions options,
            Receiver receiver) {
        this.directory = directory;
        this.member = member;
        this.machine = machine;
        this.options = options;
        this.receiver = receiver;
    }

    void setPolicy(SpacePolicy policy) {
        this.policy = policy;
    }

    /** Purges the log if possible, and flushes the store if necessary. Call periodically. */
    void look() throws IOException {
        List<LogSegment> segments = LogSegment.in(directory, DISK);
        outpaced.keySet().retainAll(Transport.of(member).catchingUp());
        farBehind.keySet().retainAll(Transport.of(member).catchingUp());
        purgeCorruptSegment(segments);
        if (segments.size() > CACHED_SEGMENTS && member.getInfo().isLeader()) {
            CacheEviction.evictUpTo(
                    segments.get(segments.size() - 1 - CACHED_SEGMENTS).last(), member);
        }
        if (machine.hasMoreOnDisk()) {
            lastFlushedNanos = System.nanoTime();
        } else if (machine.needsLog() && needsFlush(segments)) {
            machine.flush(); // the next call purges the log
        }
        if (segments.size() > 1 && segments.get(0).last() <= machine.durableIndex()) {
            purge(segments);
        }
        // Ratis creates its files with the default mode. Last, because a file system may refuse the change.
        OwnerOnly.restrictFilesIn(directory);
        OwnerOnly.restrictFilesIn(directory.resolveSibling(""));
    }

    private boolean needsFlush(List<LogSegment> segments) throws IOException {
        long unflushed = machine.durableIndex() + 1;
        long closedEntries = segments.isEmpty() ? 0 : segments.getLast().first() - unflushed;
        return closedEntries > RetentionLimit.entriesPerGroup(MemoryPlan.OF_PROCESS.heapBytes(), receiver.groupCount())
                || isTooLong(
                        bytes(from(unflushed, segments)),
                        MAX_MEMTABLES * options.memtableBytes(),
                        System.nanoTime() - lastFlushedNanos,
                        receiver.contacts().timing());
    }

    /** Returns the corruption in a segment that has not been purged yet. Any thread may call this. */
    Optional<CorruptionException> damage() {
        return Optional.ofNullable(corrupt).map(CorruptSegment::corruption);
    }

    /** Takes one step in each call: finds the segment, flushes its entries, purges it, and forgets it. */
    private void purgeCorruptSegment(List<LogSegment> segments) throws IOException {
        long start = member.getRaftLog().getStartIndex();
        long unreadable = Transport.of(member).unreadableIndex().getAndSet(UNKNOWN);
        CorruptSegment known = corrupt;
        if (known == null || known.last() < start) {
            corrupt = unreadable < Math.max(0, start)
                    ? null
                    : CorruptSegment.from(unreadable, segments, DISK).orElse(null);
        } else if (machine.takeSnapshot() < known.last()) {
            machine.flush();
        } else {
            var _ = member.getRaftLog().purge(known.last());
        }
    }

    /** @param ageNanos the time since the last flush */
    static boolean isTooLong(long bytes, long maxBytes, long ageNanos, ClusterTiming timing) {
        return bytes > LONG_BYTES
                && (bytes > maxBytes || ageNanos > timing.get(MAX_LOG_AGE).toNanos());
    }

    /** Purges the log directly, because a snapshot request would make Ratis purge everything that has been flushed. */
    private void purge(List<LogSegment> segments) throws IOException {
        long durable = machine.takeSnapshot();
        long firstKept = Math.min(durable + 1, segments.getLast().first());
        if (policy.isDiskFull().getAsBoolean()) {
            Transport.of(member).catchingUp().forEach(sender -> outpace(sender, Resource.DISK));
        } else {
            firstKept = Math.min(firstKept, firstRetained(segments, durable));
        }
        if (firstKept > segments.get(0).last()) {
            var _ = member.getRaftLog().purge(firstKept - 1); // Ratis reports a failure to the state machine
        }
    }

    /** Returns the first entry to retain for other members, or {@link Long#MAX_VALUE} if there is none. */
    private long firstRetained(List<LogSegment> segments, long durable) throws IOException {
        Optional<DiskSpace> space = options.disk().space(directory);
        long heapBytes = MemoryPlan.OF_PROCESS.heapBytes();
        long entries = RetentionLimit.entriesPerGroup(heapBytes, receiver.groupCount());
        long first = Long.MAX_VALUE;

        RetentionLimit receiving =
                RetentionLimit.forSnapshotReceiver(space, heapBytes, receiver.groupsWithSnapshotReceivers());
        RetentionLimit lagging = policy.prefersLog().getAsBoolean()
                ? RetentionLimit.forSnapshotReceiver(space, heapBytes, 1).forAbsentMember()
                : RetentionLimit.forLaggingMember(machine.snapshotBytes(), space, entries);
        for (long index : commitIndexes().values()) {
            boolean needsSnapshot =
                    index != UNKNOWN && index + 1 < segments.get(0).first();
            if (!needsSnapshot && fits(from(index, segments), durable, lagging)) {
                first = Math.min(first, index);
            }
        }

        for (LogSender sender : Transport.of(member).catchingUp()) {
            long index = sender.matchIndex();
            List<LogSegment> needed = from(index, segments);
            reportLag(sender, bytes(needed));
            if (fits(needed, durable, receiving)) {
                first = Math.min(first, index);
            } else if (!needed.isEmpty()) {
                outpace(sender, bytes(needed) > receiving.bytes() ? Resource.DISK : Resource.HEAP);
            }
        }
        return first;
    }

    private void reportLag(LogSender sender, long bytes) {
        if (bytes > LONG_BYTES) {
            farBehind.put(
                    sender,
                    nameOf(sender) + " is catching up from a snapshot, and lacks " + (bytes >> 20)
                            + " MiB of later writes; if that does not shrink after the transfer, write less");
        } else {
            farBehind.remove(sender);
        }
    }

    private static String nameOf(LogSender sender) {
        return NodeIds.nameOf(sender.getFollowerId().toString());
    }

    private void outpace(LogSender sender, Resource lacking) {
        String warning = nameOf(sender)
                + " must fetch another snapshot, because this node could not retain all writes during the transfer;"
                + " write less until it has caught up, or " + lacking.remedy;
        if (outpaced.put(sender, warning) == null) {
            LOG.warn(warning);
        }
    }

    /** Returns the warnings for the members that may not catch up from a snapshot. Any thread may call this. */
    List<String> warnings() {
        return Stream.concat(outpaced.values().stream(), farBehind.values().stream())
                .toList();
    }

    /**
     * Returns the last known commit index of each other member. That entry is retained as well, because the next request
     * to the member must name its term.
     */
    private Map<RaftPeerId, Long> commitIndexes() {
        Map<RaftPeerId, Long> indexes = new HashMap<>();
        for (RaftPeerRole role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
            member.getRaftConf().getAllPeers(role).forEach(peer -> indexes.put(peer.getId(), UNKNOWN));
        }
        for (CommitInfoProto info : member.getCommitInfos()) {
            indexes.put(RaftPeerId.valueOf(info.getServer().getId()), info.getCommitIndex());
        }
        indexes.remove(member.getId());
        return indexes;
    }

    private static boolean fits(List<LogSegment> needed, long durable, RetentionLimit limit) throws IOException {
        return !needed.isEmpty()
                && limit.allows(bytes(needed), durable + 1 - needed.get(0).first());
    }

    /** Returns the segments that contain an entry or later ones. */
    private static List<LogSegment> from(long index, List<LogSegment> segments) {
        return segments.stream().filter(segment -> segment.last() >= index).toList();
    }

    private static long bytes(List<LogSegment> segments) throws IOException {
        long bytes = 0;
        for (LogSegment segment : segments) {
            bytes += segment.bytes(DISK);
        }
        return bytes;
    }
}
