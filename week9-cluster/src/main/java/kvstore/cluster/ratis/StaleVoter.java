package kvstore.cluster.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
import org.jspecify.annotations.Nullable;

/**
 * Lets a voter that has missed a membership change vote for a member that the change added. Ratis rejects every
 * candidate outside the voter's own configuration, which can leave a group without a leader although a quorum is up.
 *
 * <p>Raft requires this vote (section 4.1 of Ongaro's dissertation). Elections are safe because each candidate counts a
 * majority of its own configuration, and each voter grants one vote per term, never to an older log. The voter's
 * configuration is not part of that argument. A member whose removal is committed cannot win, because every quorum that
 * it could count includes a newer log. It cannot disrupt a leader either, because a voter that hears from a leader
 * grants no pre-vote (section 4.2.3).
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

    /** Grants a vote that Ratis would wrongly reject, and passes any other request to Ratis. */
    RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RaftRpcRequestProto header = request.getServerRequest();
        RaftServer.Division member = server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
        RaftPeerId candidate = RaftPeerId.valueOf(header.getRequestorId());
        synchronized (member) { // the lock under which Ratis changes the term, the vote and the role
            if (isActiveVoter(member) && !isVoter(candidate, member)) {
                Object state = Objects.requireNonNull(call(member, "getState"));
                if (call(state, "getLastEntry") instanceof TermIndex last && deservesVote(request, member, last)) {
                    if (!request.getPreVote()) {
                        call(member, "changeToFollowerAndPersistMetadata", request.getCandidateTerm(), false, "vote");
                        call(state, "grantVote", candidate);
                        call(state, "persistMetadata");
                    }
                    return granted(header, member, last);
                }
            }
        }
        return server.requestVote(request);
    }

    /** A learner does not vote: it may be a new replica on a node that the candidate knows from a deleted one. */
    private static boolean isActiveVoter(RaftServer.Division member) {
        DivisionInfo info = member.getInfo();
        return info.getLifeCycleState() == LifeCycle.State.RUNNING
                && (info.isFollower() || info.isCandidate())
                && isVoter(member.getId(), member);
    }

    private static boolean isVoter(RaftPeerId id, RaftServer.Division member) {
        return member.getRaftConf().getCurrentPeers().stream()
                .anyMatch(voter -> voter.getId().equals(id));
    }

    /** Only a newer log can contain a missed change. In a newer term, this member cannot have voted yet. */
    private boolean deservesVote(RequestVoteRequestProto request, RaftServer.Division member, TermIndex last) {
        if (TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(last) <= 0) {
            return false;
        }
        return request.getPreVote()
                ? System.nanoTime() - leaderHeardNanos
                        >= member.properties().minRpcTimeout().toLong(TimeUnit.NANOSECONDS)
                : request.getCandidateTerm() > member.getInfo().getCurrentTerm();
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

    /** Invokes a package-private method of Ratis, which has no public way to record a vote. */
    private static @Nullable Object call(Object target, String name, Object... arguments) throws IOException {
        try {
            Method method = Stream.of(target.getClass().getDeclaredMethods())
                    .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                    .findFirst()
                    .orElseThrow(() -> new NoSuchMethodException(name));
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw new IOException("cannot record a vote: " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis is not supported", e);
        }
    }
}
