package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/**
 * Lets a member vote although it has missed a membership change, or the end of one. Ratis grants a vote only if both the
 * member and the candidate are voters in the member's own configuration, which can leave a group without a leader
 * although a quorum is up. A learner is asked for its vote only by a candidate that counts it as a voter.
 *
 * <p>Raft requires this vote (section 4.1 of Ongaro's dissertation). Elections are safe because each candidate counts a
 * majority of its own configuration, and each voter grants one vote per term, never to an older log. The voter's
 * configuration is not part of that argument. A member whose removal is committed cannot win, because every quorum that
 * it could count includes a newer log. It cannot disrupt a leader either, because a voter that hears from a leader
 * grants no pre-vote (section 4.2.3).
 *
 * <p>The argument assumes that a candidate's configuration matches its log, which {@link ConfigurationGuard} enforces.
 * It also assumes that no voter forgets its log, but a replica that returns to a node has the ID of the deleted one.
 * It keeps that replica's term and vote ({@link RaftMetadata}), and abstains until it has a snapshot from after the
 * removal ({@link SnapshotAdmission}).
 *
 * <p>Thread-safe.
 */
final class StaleVoter {
    private final RaftServer server;
    private volatile long leaderHeardNanos = System.nanoTime();

    StaleVoter(RaftServer server) {
        this.server = server;
    }

    void heardFromLeader() {
        leaderHeardNanos = System.nanoTime();
    }

    /**
     * Grants a vote that Ratis would wrongly reject, and passes any other request to Ratis.
     *
     * @throws IOException also if this member is still joining, or is a learner and does not grant the vote
     */
    RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RaftRpcRequestProto header = request.getServerRequest();
        RaftServer.Division member = server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
        RaftPeerId candidate = RaftPeerId.valueOf(header.getRequestorId());
        synchronized (member) { // the lock under which the term, the vote and the role change
            if (mayVote(member) && !(isActiveVoter(member) && isVoter(candidate, member))) {
                Object state = PrivateField.STATE.of(member);
                if (PrivateMethod.GET_LAST_ENTRY.call(state) instanceof TermIndex last) {
                    int lead =
                            TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(last);
                    // Only a newer log can contain a missed change that added the candidate.
                    if ((lead > 0 || (lead == 0 && isVoter(candidate, member))) && isFreeToVote(request, member)) {
                        if (!request.getPreVote()) {
                            PrivateMethod.CHANGE_TO_FOLLOWER_AND_PERSIST_METADATA.call(
                                    member, request.getCandidateTerm(), true, "vote");
                            PrivateMethod.GRANT_VOTE.call(state, candidate);
                            PrivateMethod.PERSIST_METADATA.call(state);
                        }
                        return granted(header, member, last);
                    }
                    if (lead < 0 && isVoter(member.getId(), member)) {
                        completePromotion(member);
                    }
                } else if (!isVoter(member.getId(), member)) {
                    // After a restart, Ratis no longer treats a joining member as a learner, and could grant the vote.
                    throw new IOException("this member has not joined yet");
                }
            }
            if (member.getInfo().isListener()) {
                // A negative vote would keep the only voter from being elected while this member becomes the second.
                throw new IOException("this member has no vote");
            }
        }
        return server.requestVote(request);
    }

    /** A member that restarts while it is joining or leaving stays in the state STARTING until a leader contacts it. */
    private static boolean mayVote(RaftServer.Division member) {
        DivisionInfo info = member.getInfo();
        return LifeCycle.States.STARTING_OR_RUNNING.contains(info.getLifeCycleState()) && !info.isLeader();
    }

    private static boolean isActiveVoter(RaftServer.Division member) {
        DivisionInfo info = member.getInfo();
        return info.getLifeCycleState() == LifeCycle.State.RUNNING
                && !info.isListener()
                && isVoter(member.getId(), member);
    }

    private static boolean isVoter(RaftPeerId id, RaftServer.Division member) {
        return member.getRaftConf().getCurrentPeers().stream()
                .anyMatch(voter -> voter.getId().equals(id));
    }

    /** In a newer term, this member cannot have voted yet. */
    private boolean isFreeToVote(RequestVoteRequestProto request, RaftServer.Division member) {
        return request.getPreVote()
                ? System.nanoTime() - leaderHeardNanos
                        >= member.properties().minRpcTimeout().toLong(TimeUnit.NANOSECONDS)
                : request.getCandidateTerm() > member.getInfo().getCurrentTerm();
    }

    /**
     * Starts the election timer of a new voter, which Ratis does only after joint consensus has ended. With the newest
     * log, this member may be the only one that can be elected.
     */
    private static void completePromotion(RaftServer.Division member) throws IOException {
        DivisionInfo info = member.getInfo();
        if (info.getLifeCycleState() == LifeCycle.State.STARTING) {
            PrivateMethod.START_AS_PEER.call(member, RaftPeerRole.FOLLOWER);
        } else if (info.isListener()) {
            PrivateMethod.SET_ROLE.call(member, RaftPeerRole.FOLLOWER, "promotion");
            PrivateMethod.CHANGE_TO_FOLLOWER.call(
                    member, info.getCurrentTerm(), true, false, "promotion", new AtomicBoolean());
        }
    }

    private static RequestVoteReplyProto granted(
            RaftRpcRequestProto header, RaftServer.Division member, TermIndex last) {
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(header.getRequestorId())
                        .setReplyId(member.getId().toByteString())
                        .setRaftGroupId(header.getRaftGroupId())
                        .setCallId(header.getCallId())
                        .setSuccess(true))
                .setTerm(member.getInfo().getCurrentTerm())
                .setLastEntry(last.toProto())
                .build();
    }
}
