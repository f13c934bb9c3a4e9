package kvstore.cluster.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;

/** Workarounds for a follower that the current leader has added, which Ratis regards as bootstrapping. */
final class BootstrappingFollower {
    private BootstrappingFollower() {}

    /**
     * Makes Ratis fail a membership change whose new member has stopped responding. Ratis checks that member's progress
     * only after its responses, and while the group is idle. Under load, the change would block all later ones.
     */
    static void abortJoinIfUnresponsive(LogSender sender) {
        if (sender.hasTimedOut() && isJoining(sender)) {
            sender.getLeaderState().onFollowerSuccessAppendEntries(sender.getFollower()); // only schedules that check
        }
    }

    /**
     * Ratis regards a learner as bootstrapping for the whole term in which it was added. Checks on its behalf would keep
     * the leader from being idle, and thus from noticing a lost quorum.
     */
    private static boolean isJoining(LogSender sender) {
        if (!sender.getLeaderState().isFollowerBootstrapping(sender.getFollower())) {
            return false;
        }
        RaftConfiguration members = sender.getServer().getRaftConf();
        return members.getPeer(sender.getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) == null;
    }

    /**
     * Clears the initializing flag for a voter. Ratis keeps setting it for a learner added under this leader, even
     * after promotion. A member that restarted while joining neither votes nor leads until the flag is cleared, leaving
     * the group one voter short.
     */
    static AppendEntriesRequestProto asToFullMember(LogSender sender, AppendEntriesRequestProto request) {
        return request.getInitializing() && sender.votes()
                ? request.toBuilder().setInitializing(false).build()
                : request;
    }
}
