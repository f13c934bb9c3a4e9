package kvstore.cluster.ratis;

import java.io.IOException;
import java.net.ConnectException;
import java.util.Comparator;
import java.util.Optional;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.contacts.VotingRight;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader's process has died, without waiting for the election timeout.
 *
 * <p>When the leader's connection closes, a follower probes the leader's port. If the connection is refused, the
 * follower sends a pre-vote, which each other voter grants only if its own probe is refused too. A connection that
 * merely flaps, or a firewall in front of one follower, therefore causes no election. All followers do this at once; to
 * avoid a split vote, only the one with the longest log, and then the lowest ID, becomes a candidate.
 *
 * <p>Ratis' own pre-vote cannot be used: followers reject it until their election timeout has passed. The election is
 * started like the one of a leadership transfer, which is safe at any time because reads use no leases. If a step
 * fails, the election timeout still applies.
 *
 * <p><b>Threads.</b> Thread-safe. The methods block on the network.
 */
final class EarlyElection {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyElection.class);

    /** A dying process closes its sockets one by one, so its port may accept a connection for another moment. */
    private static final int PROBES = 3;

    private static final long PROBE_INTERVAL_MILLIS = 10;

    private static final Comparator<Voter> BEST_LAST =
            Comparator.comparing(Voter::lastEntry).thenComparing(Voter::id, Comparator.reverseOrder());

    private final RaftServer server;
    private final Transport transport;
    private final VotingRight votingRight;

    private record Voter(String id, TermIndex lastEntry) {}

    EarlyElection(RaftServer server, Transport transport, VotingRight votingRight) {
        this.server = server;
        this.transport = transport;
        this.votingRight = votingRight;
    }

    /**
     * Becomes a candidate if the leader is down and this member wins the pre-vote.
     *
     * @param fromLeader the header of the last AppendEntries request on the connection that has closed
     */
    void leaderDisconnected(RaftRpcRequestProto fromLeader) throws IOException {
        RaftServer.Division member = server.getDivision(ProtoUtils.toRaftGroupId(fromLeader.getRaftGroupId()));
        RaftPeerId leader = RaftPeerId.valueOf(fromLeader.getRequestorId());
        Optional<TermIndex> lastEntry = lastEntryIfDown(member, leader);
        if (lastEntry.isEmpty() || !winsPreVote(member, leader, lastEntry.get())) {
            return;
        }
        LOG.info("the leader {} is down; starting an election", leader);
        // Ratis declines if this member has reached a later term than that of the entry.
        StartLeaderElectionRequestProto start = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(fromLeader)
                .setLeaderLastEntry(lastEntry.get().toProto())
                .build();
        transport.entries().betweenAppends(() -> server.startLeaderElection(start));
    }

    /** Responds to another follower's pre-vote. A granted pre-vote includes this member's last log entry. */
    RequestVoteReplyProto preVote(RequestVoteRequestProto request) throws IOException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
        RaftServer.Division member = server.getDivision(group);
        RaftPeerId leader = member.getInfo().getLeaderId();
        RequestVoteReplyProto.Builder reply = RequestVoteReplyProto.newBuilder();
        if (leader != null && member.getInfo().getCurrentTerm() == request.getCandidateTerm()) {
            lastEntryIfDown(member, leader)
                    .ifPresent(entry -> reply.setLastEntry(entry.toProto())
                            .setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(true)));
        }
        return reply.setTerm(member.getInfo().getCurrentTerm()).build();
    }

    /** Returns this member's last log entry, if it is a voter that follows this leader and the leader is down. */
    private Optional<TermIndex> lastEntryIfDown(RaftServer.Division member, RaftPeerId leader) throws IOException {
        DivisionInfo info = member.getInfo();
        boolean follows = info.isAlive() && info.isFollower() && leader.equals(info.getLeaderId());
        if (!follows || votingRight.isSuspended() || !refusesConnections(leader)) {
            return Optional.empty();
        }
        return Optional.ofNullable(transport.entries().betweenAppends(member.getRaftLog()::getLastEntryTermIndex));
    }

    private boolean refusesConnections(RaftPeerId leader) throws IOException {
        for (int probe = 1; probe <= PROBES; probe++) {
            try {
                transport.connect(leader).close();
            } catch (ConnectException refused) {
                return true;
            } catch (IOException inconclusive) {
                LOG.debug("cannot probe the leader {}", leader, inconclusive);
            }
            RetryDelay.millis(PROBE_INTERVAL_MILLIS, "the leader was probed");
        }
        return false;
    }

    /** Returns whether a majority finds the leader down, and none of them is a better candidate than this member. */
    private boolean winsPreVote(RaftServer.Division member, RaftPeerId leader, TermIndex lastEntry) {
        RaftConfiguration voters = member.getRaftConf();
        if (!voters.getPreviousPeers().isEmpty() || voters.getPeer(server.getId()) == null) {
            return false; // the membership is changing, or this member has been removed
        }
        Voter self = new Voter(server.getId().toString(), lastEntry);
        int granted = 1;
        for (RaftPeer peer : voters.getCurrentPeers()) {
            if (peer.getId().equals(server.getId()) || peer.getId().equals(leader)) {
                continue;
            }
            RequestVoteReplyProto reply = requestPreVote(peer.getId(), lastEntry.getTerm());
            if (reply.getTerm() > lastEntry.getTerm()) {
                return false; // another election has begun
            }
            if (reply.getServerReply().getSuccess()) {
                Voter other = new Voter(peer.getId().toString(), TermIndex.valueOf(reply.getLastEntry()));
                if (BEST_LAST.compare(other, self) > 0) {
                    return false;
                }
                granted++;
            }
        }
        return granted > voters.getCurrentPeers().size() / 2;
    }

    /** A voter that is unreachable, or too old to know this message, counts as a rejection. */
    private RequestVoteReplyProto requestPreVote(RaftPeerId voter, long term) {
        try {
            return transport.requestEarlyPreVote(RequestVoteRequestProto.newBuilder()
                    .setServerRequest(transport.headerTo(voter))
                    .setCandidateTerm(term)
                    .setPreVote(true)
                    .build());
        } catch (IOException e) {
            LOG.debug("{} did not respond to a pre-vote", voter, e);
            return RequestVoteReplyProto.getDefaultInstance();
        }
    }
}
