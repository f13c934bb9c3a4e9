package kvstore.cluster.ratis;

import java.io.IOException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Repeats a failed write of Ratis' file {@code raft-meta}, which Ratis never does. That file replaces a corrupt
 * {@link DurableVote}, so it must not stay outdated. The failure also ends an election, and leaves the member a candidate
 * that never campaigns again.
 *
 * <p>The member does not stop, because the durable record is intact. It rejects requests until the write succeeds.
 */
final class LostVoteWrite {

    private LostVoteWrite() {}

    /** Call before each request of a peer, and periodically. Takes no lock unless the file is outdated. */
    static void repeat(RaftServer.Division member) throws IOException {
        DivisionInfo info = member.getInfo();
        if (!info.isAlive()
                || member.getRaftStorage().getMetadataFile().getMetadata().getTerm() >= info.getCurrentTerm()) {
            return;
        }
        synchronized (member) {
            if (!info.isAlive() || (info.isCandidate() && isCampaigning(member))) {
                return; // the only voter's election has no ElectionLock, and may still be writing
            }
            if (info.isCandidate()) {
                PrivateMethod.CHANGE_TO_FOLLOWER_AND_PERSIST_METADATA.call(
                        member, info.getCurrentTerm(), true, "failed write");
            }
            PrivateMethod.PERSIST_METADATA.call(PrivateField.STATE.of(member));
        }
    }

    private static boolean isCampaigning(RaftServer.Division member) throws IOException {
        Object election = ElectionLock.electionOf(member);
        return election != null
                && PrivateMethod.ELECTION_STATE.call(election) instanceof LifeCycle.State state
                && !state.isClosingOrClosed();
    }
}
