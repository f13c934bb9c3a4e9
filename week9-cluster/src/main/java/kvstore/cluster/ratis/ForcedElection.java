package kvstore.cluster.ratis;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;

/**
 * Limits an election without a pre-vote, as after a leadership transfer, to one round.
 *
 * <p>While a voter is down, Ratis' rounds end in a timeout instead of a defeat, and it repeats them without a pre-vote. A
 * candidate with an older log then raises the term forever, and keeps the member with the newest log from being elected.
 */
final class ForcedElection {

    private ForcedElection() {}

    /** Call for each vote request that this member sends. */
    static void requirePreVoteNext(RaftServer.Division member, RequestVoteRequestProto request) {
        Object role = PrivateAccess.valueOf(member, "role");
        Object election = ((AtomicReference<?>) PrivateAccess.valueOf(role, "leaderElection")).get();
        // A request of an earlier election has an earlier term, and must not affect the first round of this one.
        if (election != null && request.getCandidateTerm() == member.getInfo().getCurrentTerm()) {
            try {
                PrivateAccess.field(election, "skipPreVote").setBoolean(election, false);
            } catch (IllegalAccessException e) {
                throw new LinkageError("cannot write a field of Ratis", e);
            }
        }
    }
}
