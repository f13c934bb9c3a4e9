package kvstore.cluster.ratis;

import java.io.IOException;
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

    /** Fails the membership change that waits for this follower. Ratis waits for as long as it answers heartbeats. */
    static void abortJoin(LogSender sender) throws IOException {
        synchronized (sender.getServer()) {
            Object staging = PrivateField.STAGING_STATE.of(sender.getLeaderState());
            if (staging != null && isJoining(sender)) {
                PrivateMethod.FAIL_STAGING.call(staging, PrivateMethod.FAIL_STAGING.firstConstant());
            }
        }
    }

    /**
     * Ends the bootstrapping of a follower that is a member. Call before another node is added: Ratis would wait for all
     * bootstrapping followers, so that a learner with a hung disk would block the change.
     */
    static void endIfMember(LogSender sender) throws IOException {
        if (!isJoining(sender)) {
            PrivateMethod.CATCH_UP.call(sender.getFollower());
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
