package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.APPEND_TIMEOUT;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.base.MemoryPlan;
import kvstore.cluster.contacts.RetryDelay;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Follower-side guard around Ratis, which ensures that log entries are acknowledged only when they are durable.
 *
 * <p>Ratis immediately acknowledges entries that it has in memory, even if their fsync is still in progress. That
 * happens when a leader resends entries after a lost connection, and when the member was itself the leader. Messages
 * with entries are therefore serialized, and each response is checked against the flush index.
 *
 * <p>Ratis also checks the leader's term only before it appends. In between, the member may vote for a successor that
 * lacks the entries, so they are acknowledged only if the term is unchanged.
 *
 * <p>Entries are declined while the {@link ApplyBacklog} is full, so that a follower that catches up, or whose store hangs,
 * does not run out of heap.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #take} blocks.
 */
final class AppendGuard {

    private static final long POLL_MILLIS = 5;

    private final RaftServer server;
    private final Transport transport;
    private final StaleVoter voter;
    private final Semaphore turn = new Semaphore(1);

    /** The number of vote requests in progress. Ratis inspects the log first and changes the term only afterwards. */
    private final AtomicInteger votes = new AtomicInteger();

    private final ApplyBacklog backlog = new ApplyBacklog();
    private volatile SpacePolicy policy = SpacePolicy.NONE;
    private volatile long heapBytes = MemoryPlan.OF_PROCESS.heapBytes();

    AppendGuard(RaftServer server, Transport transport) {
        this.server = server;
        this.transport = transport;
        this.voter = new StaleVoter(server);
    }

    void setPolicy(SpacePolicy policy) {
        this.policy = policy;
    }

    long pinnedEntries() {
        return policy.pinnedEntries().getAsLong();
    }

    /** Derives the limits from another heap size. For tests. */
    void assumeHeap(long bytes) {
        heapBytes = bytes;
    }

    private boolean declines(RaftServer.Division member) {
        Receiver node = transport.receiver();
        return backlog.isFull(
                        member.getInfo().getLastAppliedIndex(),
                        member.getRaftLog().getLastCommittedIndex(),
                        ApplyBacklog.limitBytes(heapBytes, node.groupCount()))
                || (pinnedEntries() > 0 && node.pinnedEntries() > RetentionLimit.pinnedEntries(heapBytes))
                || policy.declinesEntries().getAsBoolean();
    }

    /** Waits for a short time, because the leader resends declined entries at once. */
    private boolean awaitAdmission(RaftServer.Division member) throws IOException {
        for (long waited = 0; declines(member); waited += POLL_MILLIS) {
            if (waited >= transport.timing().electionTimeout().toMillis() / 4) {
                return false;
            }
            RetryDelay.millis(POLL_MILLIS, "the entries were admitted");
        }
        return true;
    }

    /** Passes an AppendEntries request to Ratis. Completes with a response that is safe to send. */
    CompletableFuture<AppendEntriesReplyProto> take(AppendEntriesRequestProto message) throws IOException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(message.getServerRequest().getRaftGroupId());
        if (message.getEntriesCount() > 0 && !awaitAdmission(server.getDivision(group))) {
            return take(message.toBuilder().clearEntries().build()); // the reply is that to a heartbeat
        }
        AppendEntriesRequestProto request = message.hasPreviousLog() ? message : committingOnlyWhatItHas(message);
        voter.heardFromLeader();
        if (request.getEntriesCount() == 0) {
            return append(request, false);
        }
        boolean hasConfiguration = request.getEntriesList().stream().anyMatch(LogEntryProto::hasConfigurationEntry);
        if (hasConfiguration) {
            LearnerTimer.end(server.getDivision(group));
        }
        awaitTurn();
        CompletableFuture<AppendEntriesReplyProto> taken;
        try {
            taken = append(request, hasConfiguration);
        } catch (IOException | RuntimeException | Error e) {
            turn.release();
            throw e;
        }
        return taken.whenComplete((reply, failure) -> {
                    if (reply != null && reply.getResult() == AppendResult.SUCCESS) {
                        backlog.add(request.getEntriesList());
                    }
                    turn.release();
                })
                .thenApply(reply -> checked(reply, group, request.getLeaderTerm()));
    }

    /** On return, the entries are in the log's memory, but may not be durable. */
    private CompletableFuture<AppendEntriesReplyProto> append(
            AppendEntriesRequestProto request, boolean hasConfiguration) throws IOException {
        try {
            return server.appendEntriesAsync(request);
        } finally {
            transport.configuration().afterAppend(hasConfiguration);
        }
    }

    /**
     * Caps the commit index at the message's last entry. Ratis treats a message without a previous entry as following
     * entry 0, and commits that entry unchecked. If it came from a leader that never had followers, the member would
     * reject the correct entry forever.
     */
    private static AppendEntriesRequestProto committingOnlyWhatItHas(AppendEntriesRequestProto message) {
        int count = message.getEntriesCount();
        long last = count == 0
                ? RaftLog.INVALID_LOG_INDEX
                : message.getEntries(count - 1).getIndex();
        return message.toBuilder()
                .setLeaderCommit(Math.min(message.getLeaderCommit(), last))
                .build();
    }

    /**
     * Passes a snapshot notification to Ratis, after pending appends have finished, because Ratis drops unflushed
     * entries when it installs a snapshot. Ratis also terminates if its log extends past the snapshot, so a member that
     * has the leader's first entry declines it.
     */
    InstallSnapshotReplyProto take(InstallSnapshotRequestProto offer) throws IOException {
        RaftServer.Division member = server.getDivision(
                ProtoUtils.toRaftGroupId(offer.getServerRequest().getRaftGroupId()));
        TermIndex first = TermIndex.valueOf(offer.getNotification().getFirstAvailableTermIndex());
        return betweenAppends(() -> {
            RaftLog log = member.getRaftLog();
            if (log.contains(first) && offer.getLeaderTerm() >= member.getInfo().getCurrentTerm()) {
                // Otherwise the leader retries after a heartbeat, which brings this member into its term.
                boolean mayAcknowledge =
                        log.getFlushIndex() >= first.getIndex() && isStillIn(offer.getLeaderTerm(), member);
                return InstallSnapshotReplyProto.newBuilder()
                        .setTerm(offer.getLeaderTerm())
                        .setResult(
                                mayAcknowledge
                                        ? InstallSnapshotResult.ALREADY_INSTALLED
                                        : InstallSnapshotResult.IN_PROGRESS)
                        .setSnapshotIndex(first.getIndex())
                        .build();
            }
            ConfigurationGuard configuration = transport.configuration();
            try {
                return server.installSnapshot(configuration.takeAnnouncement(offer));
            } finally {
                configuration.enforce();
            }
        });
    }

    private boolean isStillIn(long term, RaftServer.Division member) {
        return votes.get() == 0 && member.getInfo().getCurrentTerm() == term;
    }

    /** Passes a vote request to Ratis. No entries are acknowledged meanwhile, unless it is a pre-vote. */
    RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RaftRpcRequestProto header = request.getServerRequest();
        RaftServer.Division member = server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
        RaftPeerId candidate = RaftPeerId.valueOf(header.getRequestorId());
        long candidateLastIndex = request.getCandidateLastEntry().getIndex();
        if (transport.configuration().abstainsFor(candidateLastIndex)) {
            transport.repairConfigurationFrom(candidate);
        }
        transport.configuration().beforeVote(candidateLastIndex);
        int counted = request.getPreVote() ? 0 : 1;
        votes.addAndGet(counted);
        try {
            return DemotedVoter.spare(member, candidate, voter.vote(request));
        } finally {
            votes.addAndGet(-counted);
        }
    }

    /** Runs an action after any append in progress has finished, and before the next one starts. */
    <T> T betweenAppends(CheckedSupplier<T, IOException> action) throws IOException {
        awaitTurn();
        try {
            return action.get();
        } finally {
            turn.release();
        }
    }

    private void awaitTurn() throws IOException {
        try {
            if (!turn.tryAcquire(transport.timing().get(APPEND_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("this member is still writing earlier entries to its disk");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("this member is stopping", e);
        }
    }

    private AppendEntriesReplyProto checked(AppendEntriesReplyProto reply, RaftGroupId group, long term) {
        try {
            RaftServer.Division member = server.getDivision(group);
            if (reply.getResult() != AppendResult.SUCCESS) {
                return reply;
            }
            if (member.getRaftLog().getFlushIndex() < reply.getMatchIndex()) {
                throw new IOException("entry " + reply.getMatchIndex() + " is not on this member's disk yet");
            }
            if (!isStillIn(term, member)) {
                throw new IOException("this member has since moved to a later term");
            }
            return reply;
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
