package kvstore.cluster.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Lets a leader start during a promotion or demotion. The joint configuration lists that member as both a voter and a
 * learner. Ratis creates a sender for each role, fails on the duplicate, and remains a leader that replicates nothing. If
 * the promoted member is itself elected, Ratis creates a sender to the leader.
 */
final class DuplicateSenders {
    private DuplicateSenders() {}

    /**
     * Call before a sender is created. Removes an earlier one, or the leader's record as its own follower, which would count
     * as an unreachable voter. Ratis caches those records as soon as any sender runs.
     */
    static void prepare(LeaderState leader, RaftPeerId self, RaftPeerId follower) {
        remove(leader, follower);
        if (follower.equals(self)) {
            ((Map<?, ?>) PrivateField.FOLLOWERS_BY_ID.of(PrivateField.FOLLOWER_INFO_MAP.of(leader))).remove(self);
        }
    }

    /** Stops and removes the leader's sender to a member, if there is one. */
    static void remove(LeaderState leader, RaftPeerId member) {
        Predicate<LogAppender> matches = sender -> sender.getFollowerId().equals(member);
        try {
            PrivateMethod.STOP_AND_REMOVE_SENDERS.call(leader, matches);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
