package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.APPEND_TIMEOUT;

import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.contacts.ClusterTiming;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the leader's log to one follower. Entries that arrive while a request is in flight are batched into the
 * next one. Requests to a distant follower are pipelined instead; see {@link AppendWindow}.
 *
 * <p>A follower responds once the entries are durable. Heartbeats continue only while replication can progress: the
 * sender withholds them if entries do not reach the follower, or if the leader's own disk has stalled. A leader that
 * cannot commit thus loses its quorum, and the followers elect another.
 *
 * <p><b>Threads.</b> One thread sends and awaits responses. Other threads wake it ({@link #notifyLogAppender}) or stop
 * it.
 */
final class LogSender extends LogAppenderBase {
    private static final Logger LOG = LoggerFactory.getLogger(LogSender.class);

    private static final long PAUSE_MILLIS = 100;

    /** After this many refusals, retries are ten times less frequent, because each sends {@link Padding}. */
    private static final int MAX_FAST_RETRIES = 50;

    private static final long FEW_ENTRIES = 64;

    /** Exceeds the size of any entry. */
    private static final long MESSAGE_BYTES = 4 << 20;

    /** A small entry takes many times its size on the follower's heap; see {@link ApplyBacklog}. */
    private static final int MESSAGE_ENTRIES = 4_096;

    private final Transport transport;
    private final PreferredFollowers order;
    private final SendSchedule schedule;
    private final ExtraHeartbeats heartbeats;
    private final FsyncLag fsyncLag;
    private final AtomicLong calls = new AtomicLong();

    private volatile @Nullable ReplicationStream connection;
    private volatile AppendWindow window = new AppendWindow(System::nanoTime);
    private volatile boolean away;
    private long refusals;
    private String lastFailure = "";

    /** Whether an established connection has stalled, and no entry has been delivered since. */
    private boolean hasStalled;

    LogSender(
            RaftServer.Division server,
            LeaderState state,
            FollowerInfo follower,
            Transport transport,
            PreferredFollowers order) {
        super(server, state, follower);
        this.transport = transport;
        this.order = order;
        this.schedule = new SendSchedule(this, order);
        this.heartbeats = new ExtraHeartbeats(transport);
        this.fsyncLag = new FsyncLag(transport.timing(), System::nanoTime);
    }

    long matchIndex() {
        return getFollower().getMatchIndex();
    }

    @Override
    public long getCallId() {
        return calls.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Long::compare;
    }

    /**
     * Caps Ratis' heartbeat interval, half of the election timeout, which may exceed a follower's shorter election
     * timeout.
     */
    @Override
    public long getHeartbeatWaitTimeMs() {
        long interval = ClusterTiming.MAX_HEARTBEAT_INTERVAL.toMillis();
        long afterResponse = interval - getFollower().getLastRpcResponseTime().elapsedTimeMs();
        long afterHeartbeat =
                interval / 2 - getFollower().getLastHeartbeatSendTime().elapsedTimeMs();
        return Math.min(super.getHeartbeatWaitTimeMs(), Math.max(afterResponse, afterHeartbeat));
    }

    @Override
    public void notifyLogAppender() {
        schedule.wake();
    }

    @Override
    public void start() {
        if (getFollowerId().equals(getServer().getId())) {
            DuplicateSenders.remove(getLeaderState(), getFollowerId());
        } else {
            super.start();
        }
    }

    @Override
    public void run() throws InterruptedException, IOException {
        order.running().add(this);
        try {
            while (isRunning()) {
                rest();
                try {
                    fsyncLag.update(getRaftLog().getFlushIndex(), matchIndex());
                    if (transport.isResigning()) {
                        LOG.warn(
                                "the disk has stalled; withholding heartbeats from {}, so that another node can lead",
                                getFollowerId());
                        withholdHeartbeats();
                    } else if (shouldSendAppendEntries() || isBehindOnCommits()) {
                        send();
                    }
                } catch (RaftLogIOException | RuntimeException e) {
                    failed(e);
                } catch (ReplicationStream.StalledException e) {
                    stalled(e);
                } catch (IOException e) {
                    lost(e);
                }
                getLeaderState().checkHealth(getFollower());
                BootstrappingFollower.abortJoinIfUnresponsive(this);
            }
        } finally {
            order.running().remove(this);
            order.left(this);
            transport.catchingUp().remove(this);
            disconnect();
        }
    }

    /** Returns whether the follower is a reachable voter that has long been ahead of the leader's disk. */
    boolean waitsForLeadersFsync() {
        return fsyncLag.isExcessive() && !away && votes();
    }

    private void withholdHeartbeats() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(transport.timing().failoverTimeout().toMillis());
    }

    private void rest() throws InterruptedException {
        if (away) {
            TimeUnit.MILLISECONDS.sleep(refusals > MAX_FAST_RETRIES ? 10 * PAUSE_MILLIS : PAUSE_MILLIS);
        } else {
            schedule.awaitNextRequest();
        }
    }

    /**
     * Returns whether new entries may wait for more, because the follower is neither needed for the quorum nor far
     * behind. Never delays a follower with an empty log: it cannot vote, because it is indistinguishable from one that has lost
     * its disk.
     */
    boolean mayWait() {
        if (matchIndex() < RaftLog.LEAST_VALID_LOG_INDEX) {
            return false;
        }
        int needed = getServer().getRaftConf().getCurrentPeers().size() / 2;
        long missing = getRaftLog().getNextIndex() - getFollower().getNextIndex();
        return !(votes() && order.isFirst(this, needed)) && missing < FEW_ENTRIES;
    }

    boolean votes() {
        return getServer().getRaftConf().getPeer(getFollowerId()) != null;
    }

    boolean isBehindOnCommits() {
        return getRaftLog().getLastCommittedIndex() > getFollower().getCommitIndex();
    }

    private void send() throws IOException, InterruptedException {
        TermIndex firstAvailable = hasDataUpToLog() && !away ? null : shouldNotifyToInstallSnapshot();
        if (firstAvailable != null) {
            offerCopy(firstAvailable);
        }
        boolean heartbeat = firstAvailable != null
                || !hasAppendEntries()
                || getHeartbeatWaitTimeMs() <= 0
                || window.needsHeartbeat();
        AppendEntriesRequestProto request = heartbeat
                ? newAppendEntriesRequest(calls.incrementAndGet(), true)
                : nextEntries(getFollower().getNextIndex(), MESSAGE_BYTES);
        if (request == null) {
            TimeUnit.MILLISECONDS.sleep(1); // the log is being purged, or the SendLimit is about to advance
        } else {
            append(request);
        }
    }

    /**
     * Returns null if no entry fits or may be sent yet, or if the entries have just been purged. Ratis' own method would
     * fail after a purge, and on every later call.
     */
    private @Nullable AppendEntriesRequestProto nextEntries(long first, long maxBytes) throws IOException {
        TermIndex previous = getPrevious(first);
        if (previous == null
                && first > RaftLog.LEAST_VALID_LOG_INDEX
                && first != getFollower().getSnapshotIndex() + 1) {
            return null;
        }
        List<LogEntryProto> entries = new ArrayList<>();
        long bytes = 0;
        SendLimit limit = SendLimit.of(this, order.running());
        for (long index = first; index <= limit.lastIndex() && entries.size() < MESSAGE_ENTRIES; index++) {
            LogEntryProto entry = getRaftLog().get(index);
            bytes += entry == null ? 0 : entry.getSerializedSize();
            if (entry == null || bytes > maxBytes || limit.isOutdatedBy(entry)) {
                break;
            }
            entries.add(entry);
            if (bytes >= window.sufficientBytes()) {
                break;
            }
        }
        return entries.isEmpty()
                ? null
                : getLeaderState()
                        .newAppendEntriesRequestProto(getFollower(), entries, previous, calls.incrementAndGet());
    }

    /**
     * Returns whether the follower's snapshot ends exactly where this log starts. Ratis would keep sending snapshot
     * notifications, because the entry before the log's first one has been purged.
     */
    private boolean hasDataUpToLog() {
        long next = getFollower().getNextIndex();
        return getFollower().hasAttemptedToInstallSnapshot()
                && next == getFollower().getSnapshotIndex() + 1
                && next == getRaftLog().getStartIndex();
    }

    /** Sends a request, and returns when it and any requests that were pipelined after it have been answered. */
    private void append(AppendEntriesRequestProto request) throws IOException {
        // Not the request's commit index: Ratis caps that at the request's last entry.
        long committed = getRaftLog().getLastCommittedIndex();
        ReplicationStream used = connection(request.getLeaderTerm());
        transmit(request, used);
        while (!window.isEmpty()) {
            AppendEntriesReplyProto reply = awaitAnswer(used);
            boolean accepted = reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS;
            AppendWindow.Request answered =
                    window.answered(reply.getServerReply().getCallId(), accepted);
            getFollower().updateLastRespondedAppendEntriesSendTime(Timestamp.valueOf(answered.sentNanos()));
            getFollower().updateLastRpcResponseTime();
            back();
            take(reply, answered.firstIndex());
            if (accepted && answered.firstIndex() != RaftLog.INVALID_LOG_INDEX) {
                fsyncLag.followerAppendedIn(System.nanoTime() - answered.sentNanos());
                hasStalled = false;
            }
            if (matchIndex() >= committed) {
                transport.catchingUp().remove(this);
            }
            if (!accepted && !window.isEmpty()) {
                disconnect(); // the later requests would be rejected too
                return;
            }
        }
    }

    private void transmit(AppendEntriesRequestProto request, ReplicationStream used) throws IOException {
        transport.checkContact(getFollowerId());
        resetHeartbeatTrigger();
        getFollower().updateLastRpcSendTime(request.getEntriesCount() == 0);
        window.sent(request);
        used.send(BootstrappingFollower.asToFullMember(this, request));
    }

    /** Sends any new entries that the window allows. Returns whether requests may be pipelined at present. */
    private boolean pipeline(ReplicationStream used) throws IOException {
        if (!window.isOpen() || getFollower().getNextIndex() != matchIndex() + 1) {
            return false;
        }
        AppendEntriesRequestProto more =
                nextEntries(Math.max(window.nextIndex(), matchIndex() + 1), window.freeBytes());
        if (more != null) {
            transmit(more, used);
        }
        return true;
    }

    /** Returns whether requests to this follower are pipelined. */
    boolean isDistant() {
        return window.isDistant();
    }

    private ReplicationStream connection(long term) throws IOException {
        ReplicationStream present = connection;
        if (present == null) {
            present = new ReplicationStream(
                    transport.connect(getFollowerId()), transport.timing(), this::heartbeatAnswered);
            connection = present;
            window = new AppendWindow(System::nanoTime);
            present.start(transport.headerTo(getFollowerId()), term);
        }
        return present;
    }

    /** Waits for the next response. Meanwhile sends heartbeats, and new entries to a distant follower. */
    private AppendEntriesReplyProto awaitAnswer(ReplicationStream used) throws IOException {
        while (isRunning()) {
            // A thread that is blocked on a socket cannot be woken, so pipelining polls for new entries.
            AppendEntriesReplyProto reply =
                    used.poll(pipeline(used) ? 1 : (int) Math.max(PAUSE_MILLIS, getHeartbeatWaitTimeMs()));
            if (reply != null) {
                return reply;
            }
            if (used.isEstablished() && getHeartbeatWaitTimeMs() <= 0) {
                getFollower().updateLastRpcSendTime(true);
                heartbeats.send(newAppendEntriesRequest(calls.incrementAndGet(), true), this::heartbeatAnswered);
            }
        }
        throw new IOException("the sender has stopped");
    }

    private void heartbeatAnswered(AppendEntriesReplyProto reply) {
        getFollower().updateLastRpcResponseTime();
        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
            onFollowerTerm(reply.getTerm());
        }
    }

    private void take(AppendEntriesReplyProto reply, long firstSent) {
        switch (reply.getResult()) {
            case SUCCESS -> {
                getLeaderState().onFollowerCommitIndex(getFollower(), reply.getFollowerCommit());
                getFollower().updateNextIndex(reply.getMatchIndex() + 1);
                if (getFollower().updateMatchIndex(reply.getMatchIndex())) {
                    getLeaderState().onFollowerSuccessAppendEntries(getFollower());
                    if (votes()) {
                        order.answered(this);
                    }
                }
            }
            case INCONSISTENCY -> {
                Rejection rejection = new Rejection(firstSent, reply.getNextIndex());
                long endOfLog = getRaftLog().getNextIndex();
                getFollower().setNextIndex(rejection.nextIndex(matchIndex(), endOfLog));
            }
            case NOT_LEADER -> onFollowerTerm(reply.getTerm());
            default -> throw new IllegalStateException("unknown response type: " + reply);
        }
        getLeaderState().onAppendEntriesReply(this, reply);
    }

    /** Notifies a follower that needs purged entries to fetch a snapshot. Repeated calls poll its progress. */
    private void offerCopy(TermIndex firstAvailable) throws IOException, InterruptedException {
        InstallSnapshotReplyProto reply =
                getServerRpc().installSnapshot(newInstallSnapshotNotificationRequest(firstAvailable));
        getFollower().updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case SUCCESS, SNAPSHOT_UNAVAILABLE -> getFollower().setAttemptedToInstallSnapshot();
            case ALREADY_INSTALLED, SNAPSHOT_INSTALLED -> {
                long index = reply.getSnapshotIndex();
                LOG.info("{} has a snapshot up to entry {}", getFollowerId(), index);
                getFollower().setSnapshotIndex(index);
                getFollower().setAttemptedToInstallSnapshot();
                getLeaderState().onFollowerCommitIndex(getFollower(), index);
                getFollower().updateNextIndex(index + 1);
            }
            case IN_PROGRESS -> {
                transport.catchingUp().add(this);
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            case NOT_LEADER -> onFollowerTerm(reply.getTerm());
            default -> throw new IOException("the follower cannot install a snapshot: " + reply.getResult());
        }
    }

    /** Reconnects at once, which passes a firewall that has forgotten the connection, unless that has not helped. */
    private void stalled(IOException e) throws InterruptedException {
        ReplicationStream used = connection;
        if (used == null || !used.isEstablished()) {
            lost(e);
        } else if (hasStalled && hasAppendEntries()) {
            lost(e);
            withholdHeartbeats();
        } else {
            LOG.info("the connection to {} has stalled; reconnecting", getFollowerId());
            hasStalled = hasAppendEntries();
            disconnect();
        }
    }

    /** Handles an unreachable follower. Logs one line per outage, regardless of the number of retries. */
    private void lost(IOException e) {
        refusals = away && connection != null ? refusals + 1 : 0;
        order.left(this);
        if (isDown(e)) {
            transport.catchingUp().remove(this);
        }
        disconnect();
        if (!away && isRunning()) {
            away = true;
            LOG.warn("{} is unreachable: {}", getFollowerId(), e.getMessage());
        }
    }

    /**
     * Returns whether the follower has stopped or has long been unreachable. A follower that is busy with a snapshot
     * may miss a response timeout; if the leader then purged the entries after that snapshot, the follower would have
     * to fetch another.
     */
    private boolean isDown(IOException failure) {
        return failure instanceof ConnectException || hasTimedOut();
    }

    boolean hasTimedOut() {
        return getFollower().getLastRpcResponseTime().elapsedTimeMs()
                > transport.timing().get(APPEND_TIMEOUT).toMillis();
    }

    /** Keeps this sender running. Ratis would start a replacement, which treats the follower as a new member. */
    private void failed(Exception e) throws InterruptedException {
        if (e instanceof RaftLogIOException) {
            transport.unreadableIndex().set(getFollower().getNextIndex());
        }
        order.left(this);
        disconnect();
        if (isRunning() && !e.toString().equals(lastFailure)) {
            lastFailure = e.toString();
            LOG.warn("cannot replicate the log to {}; will retry", getFollowerId(), e);
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }

    private void back() {
        if (away) {
            away = false;
            LOG.info("{} is reachable again", getFollowerId());
        }
    }

    private void disconnect() {
        ReplicationStream open = connection;
        connection = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                LOG.debug("a connection did not close", e);
            }
        }
    }

    /** Also closes the connection, because a thread blocked on a socket read ignores interrupts. */
    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        CompletableFuture<LifeCycle.State> stopped = super.stopAsync();
        disconnect();
        return stopped;
    }
}
