package kvstore.cluster.search;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BinaryOperator;
import kvstore.cluster.ratis.RaftProxy;
import kvstore.cluster.ratis.RaftProxy.Request;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.Progress;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Checks Raft's invariants at every request, response, applied entry and restart. Thread-safe. */
final class Invariants {

    /** A follower that receives this many committed entries at once is catching up. */
    private static final int CATCH_UP_ENTRIES = 5;

    private final Trace trace;
    private final ConfigurationInvariants configurations;
    private final VoteInvariants votes;
    private final Map<String, Object> facts = new ConcurrentHashMap<>();

    /** For each term, the last entry known to have been committed by then. */
    private final NavigableMap<Long, TermIndex> commits = new ConcurrentSkipListMap<>();

    /** The highest term in which each node has voted or acknowledged entries. */
    private final Map<String, Long> promisedTerms = new ConcurrentHashMap<>();

    @FunctionalInterface
    private interface Check {
        void run() throws IOException;
    }

    Invariants(Trace trace) {
        this.trace = trace;
        this.votes = new VoteInvariants(trace);
        this.configurations = new ConfigurationInvariants(trace);
    }

    /** Runs a check, which cannot complete if the replica stops meanwhile. */
    private void check(Replica replica, Check check) {
        try {
            check.run();
        } catch (IOException | RuntimeException e) {
            if (replica.isUp() && replica.member.isAlive()) {
                trace.violate("a check of " + replica.id + " failed: " + Search.describe(e));
            }
        }
    }

    /** Requires that all observations of a fact agree, and returns whether this is the first. */
    private boolean agree(String fact, Object value) {
        Object earlier = facts.putIfAbsent(fact, value);
        if (earlier != null && !earlier.equals(value)) {
            trace.violate(fact + " is both " + earlier + " and " + value);
        }
        return earlier == null;
    }

    void started(Replica replica) {
        replica.member.whenAdvanced(() -> check(replica, () -> applied(replica)));
        if (replica.member.term() < promisedTerms.getOrDefault(replica.id, 0L)) {
            trace.violate(replica.id + " has forgotten term " + promisedTerms.get(replica.id));
        }
        check(replica, () -> configurations.started(replica));
    }

    /** Runs on the apply thread. */
    private void applied(Replica replica) throws IOException {
        LogEntryProto entry = replica.ratis.getRaftLog().get(replica.member.applied());
        Progress progress = replica.member.use(GroupStore::progress);
        if (!replica.isUp()) {
            return;
        }
        agree("the state at entry " + progress.getIndex(), progress);
        if (entry == null) {
            trace.count(Coverage.CATCH_UP_FROM_A_SNAPSHOT);
            trace.add(replica.id + " installs the snapshot at entry " + progress.getIndex());
            configurations.requireCurrent(replica, "snapshot");
        } else {
            agree("the term of the committed entry " + entry.getIndex(), entry.getTerm());
            commits.merge(
                    replica.member.term(), TermIndex.valueOf(entry), BinaryOperator.maxBy(Comparator.naturalOrder()));
            configurations.committed(entry);
        }
    }

    void sent(Request request, Replica sender) {
        check(sender, () -> {
            if (request.body() instanceof AppendEntriesRequestProto append) {
                if (agree("the leader of term " + append.getLeaderTerm(), sender.id)) {
                    votes.requireVote(sender, append.getLeaderTerm(), sender.id);
                    elected(sender, append.getLeaderTerm());
                }
            } else if (request.isVote()) {
                voted(sender, request);
                configurations.campaigns(sender, request.to());
            }
        });
    }

    private void elected(Replica leader, long term) throws IOException {
        trace.count(Coverage.ELECTION);
        trace.add("elected " + leader);
        for (TermIndex committed : commits.headMap(term).values()) {
            TermIndex own = leader.ratis.getRaftLog().getTermIndex(committed.getIndex());
            boolean isMissing = own == null
                    ? leader.ratis.getRaftLog().getSnapshotIndex() < committed.getIndex()
                    : !own.equals(committed);
            if (isMissing && leader.isUp()) {
                trace.violate(leader.id + " leads without the committed entry " + committed);
            }
        }
        configurations.elected(leader, term);
    }

    private void voted(Replica replica, Request request) throws IOException {
        String voter = replica.id;
        if (request.body() instanceof RequestVoteRequestProto vote && !vote.getPreVote()) {
            votes.requireVote(replica, vote.getCandidateTerm(), request.from());
            promisedTerms.merge(voter, vote.getCandidateTerm(), Math::max);
            if (agree("the vote of " + voter + " in term " + vote.getCandidateTerm(), request.from())) {
                trace.add(voter + " votes for " + request.from() + " in term " + vote.getCandidateTerm());
            }
        }
    }

    /** Delivers a request, and checks the recipient and its response. */
    MessageLite deliver(Request request, Replica recipient, RaftProxy.Link link, boolean isLate) throws IOException {
        AtomicBoolean truncates = new AtomicBoolean();
        check(
                recipient,
                () -> truncates.set(request.entries().stream().anyMatch(entry -> {
                    TermIndex own = recipient.ratis.getRaftLog().getTermIndex(entry.getIndex());
                    return own != null && own.getTerm() != entry.getTerm();
                })));
        MessageLite response = link.call(request);
        if (recipient.isUp()) {
            check(recipient, () -> responded(request, response, recipient, isLate, truncates.get()));
        }
        return response;
    }

    private void responded(Request request, MessageLite response, Replica recipient, boolean isLate, boolean truncates)
            throws IOException {
        String route = request.from() + ">" + request.to() + " ";
        String late = isLate ? "late " : "";
        switch (request.body()) {
            case AppendEntriesRequestProto append ->
                votes.requireTerm(recipient, append.getLeaderTerm(), "responds to an append");
            case InstallSnapshotRequestProto offer ->
                votes.requireTerm(recipient, offer.getLeaderTerm(), "responds to a notification");
            default -> {}
        }
        if (response instanceof AppendEntriesReplyProto reply
                && reply.getResult() == AppendResult.SUCCESS
                && !request.entries().isEmpty()) {
            String kind = truncates ? "truncating append" : late + "append";
            List<String> changes = request.entries().stream()
                    .filter(LogEntryProto::hasConfigurationEntry)
                    .map(entry -> Replica.describe(LogProtoUtils.toRaftConfiguration(entry)))
                    .toList();
            if (isLate || truncates || !changes.isEmpty()) {
                trace.add(route + kind + " " + request.entries().get(0).getIndex() + ".." + reply.getMatchIndex()
                        + (changes.isEmpty() ? "" : " " + changes.getLast()));
            }
            countIf(isLate, Coverage.LATE_APPEND);
            countIf(truncates && !changes.isEmpty(), Coverage.TRUNCATION_WITH_A_CONFIGURATION_ENTRY);
            acknowledged((AppendEntriesRequestProto) request.body(), reply, recipient);
            configurations.requireCurrent(recipient, kind);
        } else if (response instanceof InstallSnapshotReplyProto reply
                && reply.getResult() != InstallSnapshotResult.NOT_LEADER) {
            long offered = ((InstallSnapshotRequestProto) request.body())
                    .getLastRaftConfigurationLogEntryProto()
                    .getIndex();
            trace.add(route + late + "notification #" + offered + ": " + reply.getResult());
            countIf(isLate, Coverage.LATE_NOTIFICATION);
            configurations.requireCurrent(recipient, late + "notification");
        } else if (request.isVote()
                && ((RequestVoteReplyProto) response).getServerReply().getSuccess()) {
            voted(recipient, request);
            countIf(
                    !recipient.member.configuration().members().isVoter(request.from()),
                    Coverage.VOTE_FOR_AN_UNKNOWN_CANDIDATE);
        }
    }

    private void acknowledged(AppendEntriesRequestProto append, AppendEntriesReplyProto reply, Replica follower) {
        promisedTerms.merge(follower.id, append.getLeaderTerm(), Math::max);
        countIf(
                append.getEntriesCount() >= CATCH_UP_ENTRIES
                        && append.getLeaderCommit()
                                >= append.getEntries(CATCH_UP_ENTRIES - 1).getIndex(),
                Coverage.CATCH_UP_FROM_THE_LOG);
        if (follower.ratis.getRaftLog().getFlushIndex() < reply.getMatchIndex()
                && follower.member.term() == append.getLeaderTerm()) {
            trace.violate(follower.id + " acknowledges entry " + reply.getMatchIndex() + " before its fsync");
        }
    }

    private void countIf(boolean isReached, Coverage state) {
        if (isReached) {
            trace.count(state);
        }
    }

    /** Call after the group has recovered, when all commits are known. */
    void finish() {
        configurations.finish();
    }
}
