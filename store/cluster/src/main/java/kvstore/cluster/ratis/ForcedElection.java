package kvstore.cluster.ratis;

import java.io.IOException;
import org.apache.ratis.server.RaftServer;

/**
 * Limits an election without a pre-vote, as after a leadership transfer, to one round.
 *
 * <p>While a voter is down, Ratis' rounds end in a timeout instead of a defeat, and it repeats them without a pre-vote. A
 * candidate with an older log then raises the term forever, and keeps the member with the newest log from being elected.
 */
final class ForcedElection {

    private ForcedElection() {}

    /**
     * Makes the member a follower if it has begun a second round. Its next election then starts with a pre-vote. Call
     * before each vote request is sent.
     */
    static void endIfRepeated(RaftServer.Division member) throws IOException {
        synchronized (member) { // the lock under which the term and the role change
            Object election = ElectionLock.electionOf(member);
            Object forcedRound = election == null ? null : PrivateField.FORCED_ROUND.of(election);
            long term = member.getInfo().getCurrentTerm();
            if (forcedRound != null && term > (long) PrivateField.ROUND_TERM.of(forcedRound)) {
                PrivateMethod.CHANGE_TO_FOLLOWER_AND_PERSIST_METADATA.call(member, term, true, "no pre-vote");
            }
        }
    }
}
